package org.bandeng.ticket.notification;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends the messages that {@link TicketChange} chooses for an event: first about the ticket, then about its visit. */
@Component
@RequiredArgsConstructor
class TicketNotifier implements TicketListener {

    private final TicketRepository tickets;
    private final TicketNotifications reporters;
    private final AssigneeNotifications staff;
    private final CompanyNotifications company;
    private final AppointmentNotifications visits;
    private final PriceNotifications prices;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        return (TicketChange.opensTicket(event) ? Mono.<TicketEvent>empty() : tickets.eventBefore(ticket))
                .defaultIfEmpty(event)
                .map(previous -> new TicketChange(previous, event))
                .delayUntil(reporters::send)
                .delayUntil(staff::send)
                .delayUntil(company::send)
                .delayUntil(prices::send)
                .flatMap(change -> visits.send(new VisitChange(change)));
    }

    @Override
    public Mono<Void> onReassigned(List<Ticket> passed) {
        return Flux.fromIterable(passed)
                .concatMap(ticket -> tickets.history(ticket)
                        .filter(event -> event.version() <= ticket.version())
                        .takeLast(2)
                        .collectList())
                .map(events -> new TicketChange(events.get(0), events.get(1)))
                .filter(change -> TicketChange.isSummarized(change.event()))
                .collectList()
                .flatMap(staff::sendTogether);
    }
}
