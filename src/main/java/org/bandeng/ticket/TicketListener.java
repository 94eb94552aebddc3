package org.bandeng.ticket;

import java.util.List;
import reactor.core.publisher.Mono;

/** Receives every ticket change. */
public interface TicketListener {

    /**
     * Handles an event. Called once, in the transaction that stores the event, so the listener's writes commit or roll back
     * with it.
     *
     * @param ticket the ticket after the event
     */
    Mono<Void> onEvent(Ticket ticket, TicketEvent event);

    /** Called after the events, in their transaction, when a colleague's tickets have been passed on together. */
    default Mono<Void> onReassigned(List<Ticket> tickets) {
        return Mono.empty();
    }
}
