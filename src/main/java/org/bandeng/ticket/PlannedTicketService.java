package org.bandeng.ticket;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceNames;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.staff.MentionException;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Opens tickets for work with an agreed due date, and resolves tickets that other work has solved. */
@Service
@RequiredArgsConstructor
public class PlannedTicketService {

    private static final LocalTime END_OF_WORK = LocalTime.of(18, 0);

    private final TicketService service;
    private final TicketRepository tickets;
    private final PhoneContacts contacts;
    private final PlaceRepository places;
    private final OrganisationRepository organisations;
    private final Clock clock;

    /**
     * Work that the office plans itself.
     *
     * @param origin where it was decided, such as a forum; shown as the reporter
     * @param title shown in place of the category
     * @param area the ticket has its name. It lies in the first of several estates, so that their community sees it
     */
    public record Plan(String origin, String title, String summary, Area area, StaffId assignee, LocalDate dueOn) {}
    /**
     * Opens a ticket and notifies its assignee. The ticket is not escalated before the evening of its due date, even if it is
     * reassigned.
     */
    public Mono<Ticket> open(Plan plan, Actor actor) {
        Instant due = Collections.max(List.of(
                plan.dueOn.atTime(END_OF_WORK).atZone(clock.getZone()).toInstant(),
                service.now().plus(Duration.ofHours(4))));
        return places.directory()
                .zipWhen(_ -> organisations.current(), PlaceNames::new)
                .flatMap(names -> contacts.addOffice(plan.origin)
                        .map(office -> new NewTicket(
                                office,
                                "other",
                                plan.title,
                                plan.summary,
                                "",
                                Optional.ofNullable(plan.area.enclosingPlace(names.directory()))
                                        .orElse(plan.area.first()),
                                plan.area.places().size() > 1
                                        ? names.of(plan.area)
                                        : names.directory().nameOf(plan.area.first()),
                                false)))
                .flatMap(ticket -> service.openPlanned(ticket, actor, plan.assignee, due));
    }
    /**
     * Resolves the tickets that are still open. Their reporters are asked to confirm. Fails with a {@link ValidationException}
     * if one needs a photo or has open subtasks.
     */
    public Mono<Void> resolve(List<TicketNumber> numbers, StaffId staff, String result) {
        Actor actor = Actor.staff(staff);
        return Flux.fromIterable(numbers)
                .concatMap(tickets::byNumber)
                .filter(ticket -> ticket.status().isOpen())
                .concatMap(ticket -> (ticket.allows(TicketAction.ACCEPT)
                                ? service.change(
                                        ticket.number(),
                                        TicketCommand.of(TicketAction.ACCEPT, actor, "")
                                                .inPrivate())
                                : Mono.empty())
                        .then(service.change(ticket.number(), TicketCommand.fixed(actor, result))))
                .onErrorMap(
                        problem -> problem instanceof PhotoMissingException
                                || problem instanceof TasksOpenException
                                || problem instanceof MentionException,
                        problem -> new ValidationException("unresolvable", "solved"))
                .then();
    }
    /**
     * Finds tickets by the numbers a user entered. Fails with a {@link ValidationException} if one is unknown, an open
     * emergency or outside the scope.
     */
    public Mono<List<Ticket>> findAll(List<Long> numbers, Scope scope) {
        return Flux.fromIterable(numbers)
                .concatMap(number -> Mono.justOrEmpty(TicketNumber.parse(number.toString()))
                        .flatMap(tickets::byNumber)
                        .filter(ticket -> visibilityIn(scope).covers(ticket)
                                && !(ticket.urgent() && ticket.status().isOpen()))
                        .switchIfEmpty(Mono.error(() -> new ValidationException("tickets", "tickets"))))
                .collectList();
    }

    /** Returns those of a topic's or an activity's tickets that somebody with this scope may read. */
    public Flux<Ticket> visibleAmong(Flux<TicketNumber> numbers, Scope scope) {
        return numbers.concatMap(tickets::byNumber).filter(visibilityIn(scope)::covers);
    }

    private static TicketVisibility visibilityIn(Scope scope) {
        return new TicketVisibility(null, StaffMember.Role.HANDLER, scope);
    }

    /** Returns whether {@link #resolve} would not fail for a ticket. */
    public Mono<Boolean> isResolvable(TicketNumber number, StaffId staff) {
        return tickets.byNumber(number)
                .flatMap(ticket -> service.checkResolvable(ticket, TicketCommand.fixed(Actor.staff(staff), "")))
                .thenReturn(true)
                .onErrorReturn(
                        problem -> problem instanceof PhotoMissingException || problem instanceof TasksOpenException,
                        false);
    }
}
