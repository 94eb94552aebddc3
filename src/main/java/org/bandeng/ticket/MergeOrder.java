package org.bandeng.ticket;

import java.time.Instant;
import java.util.Comparator;

/**
 * Decides which of two tickets outlasts their merge. The more pressing one stays as it is, because an alarm is more than a priority:
 * it has its words, its place, its deadline, its reporter's conversation and somebody on the way.
 */
public final class MergeOrder {

    /** Puts the ticket that stays first. Between equals it is the one with a visit, or else the caller chooses. */
    public static final Comparator<Ticket> KEPT_FIRST = Comparator.comparing(
                    (Ticket ticket) -> ticket.status().isOpen())
            .thenComparing(Ticket::urgent)
            .thenComparing(ticket -> ticket.urgent() && PersonalAlarms.tellsOfHarm(ticket))
            .thenComparing(ticket ->
                    ticket.urgent() ? Labels.Priority.TODAY : ticket.labels().priority())
            .thenComparing(ticket -> ticket.countsElapsedTime() && ticket.waiting() == null)
            .thenComparing(ticket -> ticket.countsElapsedTime() && !ticket.allows(TicketAction.ACCEPT))
            .reversed()
            .thenComparing(MergeOrder::pressingDeadline)
            .thenComparing(ticket -> ticket.appointment() == null)
            .thenComparing(ticket -> ticket.proposal() == null);

    private MergeOrder() {}

    private static Instant pressingDeadline(Ticket ticket) {
        Instant due = ticket.dueAt();
        return due != null && ticket.countsElapsedTime() ? due : Instant.MAX;
    }
}
