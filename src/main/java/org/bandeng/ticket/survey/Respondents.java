package org.bandeng.ticket.survey;

import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds who is asked to rate a resolution: its reporters, except a colleague who would rate their own work. */
@Component
@RequiredArgsConstructor
public class Respondents {

    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final StaffRepository staff;

    public Flux<ResidentId> of(Ticket ticket, TicketEvent resolution) {
        return Flux.fromStream(() ->
                        Stream.of(resolution.actor().staff(), ticket.assignee()).filter(Objects::nonNull))
                .concatMap(staff::find)
                .flatMapIterable(resolver -> Stream.of(resolver.weChat(), resolver.weCom())
                        .filter(Objects::nonNull)
                        .toList())
                .concatWith(standIn(ticket, resolution))
                .collectList()
                .flatMapMany(own -> tickets.reportersOf(ticket).filter(reporter -> !own.contains(reporter)));
    }

    /** A colleague without WeChat reports under a placeholder, so only the ticket's first event tells who that was. */
    private Mono<ResidentId> standIn(Ticket ticket, TicketEvent resolution) {
        return residents
                .find(ticket.resident())
                .filter(reporter -> reporter.openId().isInsider())
                .flatMap(insider -> tickets.history(ticket).collectList())
                .mapNotNull(events -> events.get(0).actor().staff())
                .filter(finder -> finder.equals(resolution.actor().staff()) || finder.equals(ticket.assignee()))
                .map(finder -> ticket.resident());
    }
}
