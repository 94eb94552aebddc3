package org.bandeng.api.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.ExternalNumberRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketPanel;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Shows on a ticket's page what other systems call it, so that staff can quote the hotline's number. */
@Component
@RequiredArgsConstructor
class ExternalNumberPanel implements TicketPanel {

    private final ExternalNumberRepository numbers;

    @Override
    public Mono<Section> of(Ticket ticket) {
        return numbers.of(List.of(ticket.id()))
                .mapNotNull(all -> all.get(ticket.id()))
                .map(found -> new Section("api/parts", found));
    }
}
