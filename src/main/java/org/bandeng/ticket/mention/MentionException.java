package org.bandeng.ticket.mention;

/** Thrown when a text for a resident mentions a colleague with an @. */
public final class MentionException extends RuntimeException {
    public MentionException() {
        super("A text for residents must not mention colleagues with an @");
    }
}
