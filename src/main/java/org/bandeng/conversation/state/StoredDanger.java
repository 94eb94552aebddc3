package org.bandeng.conversation.state;

import java.time.Instant;
import java.util.Set;
import org.bandeng.interpreter.KnownTicket;

/**
 * What the question about danger has covered, so that a story in pieces gets it once.
 *
 * @param kinds the kinds of emergency that the doubtful words have named
 * @param at when the latest of those words came
 */
public record StoredDanger(Set<String> kinds, Instant at) {

    public StoredDanger {
        kinds = Set.copyOf(kinds);
    }

    boolean isRecent(Instant now) {
        return !at.plus(KnownTicket.ONE_TALK).isBefore(now);
    }
}
