package org.bandeng.ticket.price;

import org.bandeng.chinese.Amount;
import org.bandeng.data.Coded;

/**
 * The price that a repairer asks.
 *
 * @param subject what it is for
 * @param version the ticket's version when it was made, by which an answer names it
 */
public record Quote(Amount amount, String subject, int version, Status status) {

    /** What has become of a quote. */
    public enum Status implements Coded {
        /** The reporter can answer. Silence is no consent, so it stays open when the hold ends. */
        OPEN,
        ACCEPTED,
        /** The reporter has said no, or has withdrawn the ticket instead of answering. */
        DECLINED,
        /** The ticket has ended or changed hands before an answer came. */
        UNANSWERED
    }

    public boolean isOpen() {
        return status == Status.OPEN;
    }
}
