package org.bandeng.conversation.state;

import java.time.Instant;
import java.util.List;
import org.bandeng.interpreter.KnownTicket;

/**
 * What the next reply needs to know of the last one.
 *
 * @param text its hash code; 0 if it is not kept
 * @param noted whether it only said that the words were noted
 * @param phones the offices' telephone numbers that this conversation has given
 */
public record StoredReply(int text, Instant at, boolean noted, List<String> phones) {

    /** A conversation begins with it. */
    public static final StoredReply NONE = new StoredReply(0, Instant.EPOCH, false, List.of());

    public StoredReply {
        phones = List.copyOf(phones);
    }

    boolean isRecent(Instant now) {
        return at.plus(KnownTicket.ONE_TALK).isAfter(now);
    }
}
