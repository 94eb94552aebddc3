package org.bandeng.ticket;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a ticket's history, with a snapshot of the resulting state. The last event always matches the current ticket.
 *
 * @param id 0 unless it was read from the history
 * @param id 0 if not stored yet
 * @param ticket the ticket after the event
 * @param cause null if no reason is needed
 * @param note accompanying text, such as the result, the office or the rating
 * @param isPrivate whether only staff may read it
 */
public record TicketEvent(
        long id,
        TicketAction action,
        Actor actor,
        Ticket ticket,
        @Nullable ChangeReason cause,
        String note,
        boolean isPrivate) {

    /** Returns the ticket's version after this event. */
    public int version() {
        return ticket.version();
    }

    public Instant at() {
        return ticket.updatedAt();
    }

    /** Returns a copy for one reader, with another note. */
    public TicketEvent withNote(String words) {
        return new TicketEvent(id, action, actor, ticket, cause, words, isPrivate);
    }

    /** The name in message keys. */
    public String type() {
        return action.code();
    }

    /** Returns whether it reopens the ticket at a higher level, and leaves it with the colleague who had resolved it. */
    public boolean returnsToResolverOf(Ticket before) {
        return action == TicketAction.REOPEN
                && ticket.level().compareTo(before.level()) > 0
                && ticket.assignee() != null
                && ticket.assignee().equals(before.assignee());
    }
}
