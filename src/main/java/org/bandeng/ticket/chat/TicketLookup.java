package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.issue.SimilarTickets;
import org.bandeng.ticket.notification.EmergencyAlerts;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds a resident's tickets and similar ones, and gives their script variables. */
@Component
@RequiredArgsConstructor
class TicketLookup {

    static final int TICKETS_SHOWN = 8;

    private final TicketRepository tickets;
    private final SimilarTickets similarTickets;
    private final EmergencyAlerts alerts;
    private final StaffRepository staff;
    private final TicketFormatter formatter;
    private final Clock clock;

    Mono<Input.Outcome> find(MessageContext context) {
        return tickets.reportedOrFollowedBy(context.resident().id(), TICKETS_SHOWN)
                .map(ticket -> ticket.asSeenBy(context.resident().id(), context.directory()))
                .collectList()
                .map(found -> outcome(found, context));
    }

    private Input.Outcome outcome(List<Ticket> found, MessageContext context) {
        List<Candidate> offered = context.isEnglish()
                ? formatter.inEnglish(context.directory()).candidates(found)
                : forResident(context).candidates(found, context.release().notices());
        long open = found.stream().filter(ticket -> ticket.status().isOpen()).count();
        Map<String, String> values = Map.of(
                "tickets.count", String.valueOf(found.size()),
                "tickets.open", String.valueOf(open),
                "tickets",
                        String.join("\n", offered.stream().map(Candidate::name).toList()));
        return new Input.Outcome(values, offered);
    }

    Mono<Map<String, String>> findOne(DialogAction.FindTicket one, MessageContext context) {
        return findReportedOrFollowed(one.ticket(), context)
                .flatMap(ticket -> withTold(ticket, context))
                .defaultIfEmpty(Map.of());
    }

    /** Finds a ticket that the resident reported or follows. */
    Mono<Ticket> findReportedOrFollowed(String number, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .flatMap(this::followMerges)
                .filterWhen(ticket ->
                        tickets.isReporterOrFollower(ticket, context.resident().id()));
    }

    /** Follows merges to the surviving ticket. */
    private Mono<Ticket> followMerges(Ticket ticket) {
        TicketId into = ticket.mergedInto();
        return into == null ? Mono.just(ticket) : tickets.find(into).flatMap(this::followMerges);
    }

    Mono<Map<String, String>> similar(DialogAction.FindSimilar similar, MessageContext context) {
        return Mono.justOrEmpty(place(similar.place(), context))
                .flatMap(place -> similarTickets.find(
                        context.resident().id(),
                        similar.category(),
                        place,
                        context.directory(),
                        similar.words(),
                        context.reader().understanding().analyses()))
                .map(ticket -> Map.of(
                        "similar.number",
                        ticket.number().toString(),
                        "similar.line",
                        context.isEnglish()
                                ? scriptVariables(ticket, context).getOrDefault("ticket.line", "")
                                : formatter
                                        .forResidents()
                                        .lineForNeighbour(
                                                ticket,
                                                placeOf(ticket, context)
                                                        .map(Place::fullName)
                                                        .orElse(""),
                                                context.release())))
                .defaultIfEmpty(Map.of("similar.number", "", "similar.line", ""));
    }

    private static Optional<Place> placeOf(Ticket ticket, MessageContext context) {
        return Optional.ofNullable(ticket.place()).flatMap(context.directory()::place);
    }

    static Optional<Place> place(String id, MessageContext context) {
        return id.isEmpty() ? Optional.empty() : context.directory().place(new PlaceId(Long.parseLong(id)));
    }

    /** Returns the ticket's script variables. */
    Map<String, String> scriptVariables(Ticket ticket, MessageContext context) {
        Ticket seen = ticket.asSeenBy(context.resident().id(), context.directory());
        Map<String, String> values = forResident(context)
                .scriptVariables(
                        seen, context.release().notices(), context.owners().organisations());
        return context.isEnglish() ? formatter.inEnglish(context.directory()).translate(values, seen) : values;
    }

    private TicketFormatter forResident(MessageContext context) {
        return formatter.forResidents().withNameMask(context.reader()::mask);
    }

    Mono<Map<String, String>> withTold(Ticket ticket, MessageContext context) {
        return (ticket.urgent() ? alerts.reachesStaff(ticket) : Mono.just(false))
                .map(told -> with(scriptVariables(ticket, context), "ticket.told", String.valueOf(told)));
    }

    /** Completes a ticket's script variables with those that need a query. Other values pass unchanged. */
    Mono<Map<String, String>> withStanding(Map<String, String> values) {
        return Mono.justOrEmpty(TicketNumber.parse(values.getOrDefault("ticket.number", "")))
                .flatMap(number -> tickets.standing(number, clock.instant()))
                .flatMap(standing -> Mono.justOrEmpty(standing.assignee())
                        .flatMap(staff::find)
                        .map(member -> with(values, "ticket.assignee", member.name()))
                        .defaultIfEmpty(values)
                        .map(named -> with(named, "ticket.late", String.valueOf(standing.late()))))
                .defaultIfEmpty(values);
    }

    static Map<String, String> with(Map<String, String> facts, String name, String value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(name, value);
        return more;
    }
}
