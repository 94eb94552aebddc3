package org.bandeng.ticket.staff;

import org.bandeng.data.ValidationException;

/** Thrown when a text for a resident mentions a colleague with an @. */
public final class MentionException extends ValidationException {
    public MentionException() {
        super("mention", "A text for residents must not mention colleagues with an @", null);
    }
}
