package org.bandeng.ticket;

import org.bandeng.data.ValidationException;

/** Thrown when somebody else has changed the ticket since the caller read it. */
public final class TicketChangedException extends ValidationException {
    TicketChangedException(TicketNumber number) {
        super("changed", "Ticket %s was changed by somebody else meanwhile".formatted(number), null);
    }
}
