package org.bandeng.topic;

import lombok.RequiredArgsConstructor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Puts a struck action item back on its topic when staff restore its ticket. */
@Component
@RequiredArgsConstructor
class RestoredActionItems implements TicketListener {

    private final TopicRepository topics;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        return event.action() == TicketAction.RESTORE ? topics.strike(ticket.number(), "") : Mono.empty();
    }
}
