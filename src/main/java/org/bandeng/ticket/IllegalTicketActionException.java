package org.bandeng.ticket;

import org.bandeng.data.ValidationException;

/** Thrown when an action is not allowed in the ticket's status or for the actor. */
public final class IllegalTicketActionException extends ValidationException {

    private final TicketStatus status;
    private final TicketAction action;

    IllegalTicketActionException(Ticket ticket, TicketAction action, Actor actor) {
        super(
                "impossible",
                "Ticket %s is %s; it cannot be changed by %s of %s"
                        .formatted(ticket.number(), ticket.status(), action, actor.kind()),
                null);
        this.status = ticket.status();
        this.action = action;
    }

    public TicketStatus status() {
        return status;
    }

    public TicketAction action() {
        return action;
    }
}
