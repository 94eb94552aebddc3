package org.bandeng.ticket;

import org.bandeng.data.ValidationException;

/** Thrown when a ticket is resolved without the photo of the work that its category requires. */
public final class PhotoMissingException extends ValidationException {
    PhotoMissingException(TicketNumber number) {
        super("photo", "Ticket %s needs a picture of what was done".formatted(number), null);
    }
}
