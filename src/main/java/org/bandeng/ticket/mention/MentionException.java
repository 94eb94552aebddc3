package org.bandeng.ticket.mention;

/** A text that calls a colleague with an @ is never sent to a resident. */
public final class MentionException extends RuntimeException {
    public MentionException() {
        super("A text for residents must not mention colleagues with an @");
    }
}
