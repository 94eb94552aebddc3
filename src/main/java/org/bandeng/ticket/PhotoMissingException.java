package org.bandeng.ticket;

/** Thrown when a ticket is resolved without the photo of the work that its category requires. */
public final class PhotoMissingException extends RuntimeException {
    PhotoMissingException(TicketNumber number) {
        super("Ticket %s needs a picture of what was done".formatted(number));
    }
}
