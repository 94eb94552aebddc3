package org.bandeng.ticket;

/** Thrown when somebody else has changed the ticket since the caller read it. */
public final class TicketChangedException extends RuntimeException {
    TicketChangedException(TicketNumber number) {
        super("Ticket %s was changed by somebody else meanwhile".formatted(number));
    }
}
