package org.bandeng.inbox.ticket.web;

import java.util.Objects;
import org.bandeng.ticket.MergeOrder;
import org.bandeng.ticket.Ticket;

/** A merge that staff are about to make. */
record Merge(Ticket ticket, Ticket into) {

    /** Returns the ticket that stays. */
    public Ticket kept() {
        return MergeOrder.KEPT_FIRST.compare(ticket, into) < 0 ? ticket : into;
    }

    /** Returns whether it needs no warning: category and place are the same, and the chosen ticket stays. */
    public boolean isAlike() {
        return kept().equals(into)
                && ticket.category().equals(into.category())
                && Objects.equals(ticket.place(), into.place());
    }
}
