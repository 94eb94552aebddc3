package org.bandeng.notification.broadcast;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Coded;

/**
 * What became of one notice to a resident.
 *
 * @param number that of its subject
 * @param mentions the numbers of the other subjects that it tells of
 * @param at when it was sent, or else written
 */
public record Receipt(ResidentId resident, String notice, long number, List<Long> mentions, Instant at, State state) {

    /** The fact that lists the {@link #mentions}, with commas between them. */
    public static final String MENTIONS = "mentions";

    /** How far a notice has got. */
    public enum State implements Coded {
        WAITING,
        SENDING,
        SENT,
        UNCONFIRMED,
        FAILED,
        /** It was withdrawn, or expired while it waited. */
        DROPPED
    }

    public boolean mayHaveArrived() {
        return state == State.SENDING || state == State.SENT || state == State.UNCONFIRMED;
    }

    public boolean isOnItsWay() {
        return state == State.WAITING || state == State.SENDING;
    }
}
