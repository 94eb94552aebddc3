package org.bandeng.ticket;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.Deadlines;
import org.bandeng.ticket.routing.Holders;
import org.bandeng.ticket.routing.PastOffers;
import org.bandeng.ticket.routing.RoutingRules;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Decides who gets a ticket next when it is dispatched, declined, escalated, reopened or stalled. It stores nothing. */
@Service
@RequiredArgsConstructor
public class Reassignments {

    private final TicketStore store;
    private final TicketRepository tickets;
    private final PlaceRepository places;
    private final StaffRepository colleagues;
    private final AreaRoleRepository areaRoles;
    private final RoutingRules rules;
    private final OfficeSettings community;
    private final Clock clock;

    /** Completes a command with the assignment that it leads to. */
    Mono<TicketCommand> resolveAssignment(
            Ticket ticket, TicketCommand ticketCommand, AssignmentPolicy assignmentPolicy) {
        return switch (ticketCommand.action()) {
            case DISPATCH ->
                Mono.fromSupplier(() -> ticketCommand.withAssignment(byHand(ticket, ticketCommand, assignmentPolicy)));
            case DECLINE -> nextInLine(ticket, ticketCommand, assignmentPolicy);
            case ESCALATE ->
                Mono.justOrEmpty(
                                isDisputeGivenUp(ticket, ticketCommand)
                                        ? Optional.of(assignmentPolicy.manual(ticket, Level.COMMUNITY, null))
                                        : assignmentPolicy.aboveByHand(ticket))
                        .map(ticketCommand::withAssignment)
                        .switchIfEmpty(Mono.error(() -> new IllegalTicketActionException(
                                ticket, ticketCommand.action(), ticketCommand.actor())));
            case RESTORE ->
                store.declinedBy(ticket)
                        .map(declined -> ticketCommand.withAssignment(assignmentPolicy.redispatch(ticket, declined)));
            default ->
                assignmentOnReopen(ticket, ticketCommand, assignmentPolicy).map(ticketCommand::withAssignment);
        };
    }

    /** A company may send its people to a ticket that has gone up, but does not take it back from the community. */
    private static Assignment byHand(Ticket ticket, TicketCommand command, AssignmentPolicy policy) {
        Holders holders = policy.holders();
        ValidationException.require(
                !holders.wouldReachAccused(ticket, command.level(), command.assignee()), "about-company", "");
        return holders.isAboveFirmOf(command.actor().staff(), ticket)
                ? policy.manual(ticket, null, command.assignee())
                : policy.dispatched(ticket, command.level(), command.assignee());
    }

    /** Fails with a {@link ValidationException} if a firm's employee would end a ticket that the community has, or has handed over. */
    Mono<Void> requireOwn(Ticket ticket, Actor actor) {
        return Mono.justOrEmpty(actor.staff())
                .flatMap(staff -> loadAssignmentPolicy()
                        .filter(policy -> policy.holders().isAboveFirmOf(staff, ticket)
                                || (ticket.isHandedOver()
                                        && policy.roles()
                                                .organisations()
                                                .firmOf(staff)
                                                .isPresent())))
                .flatMap(above -> ValidationException.error("with-community"));
    }

    /** Fails with a {@link ValidationException} if a firm's employee would end a ticket without a word, which could bury a complaint. */
    Mono<Void> requireNoSilence(TicketCommand withdrawal) {
        return Mono.justOrEmpty(withdrawal.actor().staff())
                .filter(any -> withdrawal.cause() == ChangeReason.DISCARDED)
                .flatMap(staff -> areaRoles
                        .assignments()
                        .filter(roles -> roles.organisations().firmOf(staff).isPresent()))
                .flatMap(firm -> ValidationException.error("discard-firm"));
    }

    /** A steward who cannot settle a complaint about a neighbour needs the community office, and not a repairer. */
    private static boolean isDisputeGivenUp(Ticket ticket, TicketCommand command) {
        return command.actor().kind() == Actor.Kind.STEWARD
                && ticket.level() == Level.BUILDING
                && Confidentiality.DEFAULT.covers(ticket);
    }

    /**
     * Assigns a reopened ticket. An assignee who reopens it gets it back. Reopening by residents or the system escalates it if
     * possible. Otherwise it is dispatched again at its level.
     */
    private Mono<Assignment> assignmentOnReopen(
            Ticket ticket, TicketCommand ticketCommand, AssignmentPolicy assignmentPolicy) {
        StaffId staff = ticketCommand.actor().staff();
        if (staff != null && staff.equals(ticket.assignee())) {
            return Mono.just(assignmentPolicy.manual(ticket, null, staff));
        }
        boolean higher = ticketCommand.actor().kind() != Actor.Kind.STAFF;
        return store.declinedBy(ticket)
                .map(declined -> Optional.of(ticket)
                        .filter(each -> higher)
                        .flatMap(each -> assignmentPolicy.above(each, declined))
                        .orElseGet(() -> assignmentPolicy.redispatch(ticket, declined)))
                .flatMap(next -> higher ? withResolver(ticket, next, assignmentPolicy) : Mono.just(next));
    }

    /** The first time that a repair has not held, the higher office oversees it, and whoever made it looks again. */
    private Mono<Assignment> withResolver(Ticket ticket, Assignment next, AssignmentPolicy policy) {
        return Mono.justOrEmpty(ticket.assignee())
                .filter(any -> (ticket.outcome() == Resolution.FIXED || ticket.outcome() == Resolution.UNCONFIRMED)
                        && ticket.level() == Level.COMPOUND
                        && !ticket.urgent())
                .filterWhen(any -> tickets.history(ticket)
                        .filter(event -> event.cause() != ChangeReason.UNDONE)
                        .map(TicketEvent::action)
                        .collectList()
                        .map(actions -> Collections.frequency(actions, TicketAction.REOPEN)
                                <= Collections.frequency(actions, TicketAction.UNDO_REOPEN)))
                .filter(resolver -> policy.holders()
                        .mayBeAsked(resolver, Level.COMPOUND, AssignmentPolicy.RoutingCriteria.of(ticket)))
                .filterWhen(colleagues::isAvailable)
                .map(resolver -> policy.returned(ticket, next))
                .defaultIfEmpty(next);
    }

    /** Returns the command for a stalled ticket: ask the next candidate, else escalate, else report it as overdue. */
    Mono<TicketCommand> escalateOrReassign(Ticket ticket, ChangeReason changeReason) {
        return takeFromResolver(ticket, changeReason).switchIfEmpty(Mono.defer(() -> askNext(ticket, changeReason)));
    }

    /** A repairer who does not accept the job that has returned to them leaves it to the office which oversees it. */
    private Mono<TicketCommand> takeFromResolver(Ticket ticket, ChangeReason reason) {
        return Mono.just(ticket)
                .filter(any -> ticket.status() == TicketStatus.DISPATCHED
                        && ticket.assignee() != null
                        && ticket.level() == Level.COMMUNITY)
                .flatMapMany(tickets::history)
                .filter(event -> event.action().hasTargetStatus())
                .takeLast(2)
                .collectList()
                .filter(last -> last.size() == 2
                        && last.get(1).returnsToResolverOf(last.get(0).ticket()))
                .flatMap(any -> loadAssignmentPolicy())
                .map(policy -> TicketCommand.of(TicketAction.DECLINE, Actor.SYSTEM, "")
                        .because(reason)
                        .withAssignment(policy.next(ticket, Set.of(Objects.requireNonNull(ticket.assignee())))
                                .orElseGet(() -> policy.manual(ticket, null, null))));
    }

    private Mono<TicketCommand> askNext(Ticket ticket, ChangeReason changeReason) {
        return loadAssignmentPolicy().zipWith(hadTheirTurn(ticket), (assignmentPolicy, asked) -> {
            // An accepted ticket is escalated, not offered to the next candidate.
            Optional<Assignment> next = ticket.status() == TicketStatus.DISPATCHED
                    ? assignmentPolicy.next(ticket, asked)
                    : Optional.empty();
            return next.map(assignment -> escalateOrReassign(TicketAction.DISPATCH, assignment))
                    .or(() -> assignmentPolicy
                            .above(ticket)
                            .map(assignment -> escalateOrReassign(TicketAction.ESCALATE, assignment)))
                    .orElseGet(
                            () -> escalateOrReassign(TicketAction.OVERDUE, assignmentPolicy.restartDeadlines(ticket)))
                    .because(changeReason);
        });
    }

    private static TicketCommand escalateOrReassign(TicketAction action, Assignment assignment) {
        return TicketCommand.of(action, Actor.SYSTEM, assignment.office()).withAssignment(assignment);
    }

    /** Returns the command that asks somebody who is off duty; empty if all of them have been asked. */
    Mono<TicketCommand> askOffDuty(Ticket ticket, Set<StaffId> asked) {
        return loadAssignmentPolicy()
                .flatMap(policy -> Mono.justOrEmpty(policy.offDuty(ticket, asked)))
                .map(next -> escalateOrReassign(TicketAction.DISPATCH, next).because(ChangeReason.UNREACHED));
    }

    /** Passes a declined ticket to the next candidate at its level, else to the next level, else to its dispatchers. */
    private Mono<TicketCommand> nextInLine(Ticket ticket, TicketCommand declined, AssignmentPolicy assignmentPolicy) {
        TicketCommand because = declined.because(declined.cause() == null ? ChangeReason.DECLINED : declined.cause());
        return hadTheirTurn(ticket)
                .map(asked -> assignmentPolicy
                        .next(ticket, asked)
                        .map(because::withAssignment)
                        .or(() -> assignmentPolicy
                                .above(ticket)
                                .map(assignment -> because.asEscalation().withAssignment(assignment)))
                        .orElseGet(() -> because.withAssignment(assignmentPolicy.manual(ticket, null, null))));
    }

    /** A colleague who lost the ticket only through a change of place or priority is asked again before it climbs. */
    private Mono<Set<StaffId>> hadTheirTurn(Ticket ticket) {
        return store.assigneesAtCurrentLevel(ticket)
                .zipWhen(
                        asked -> tickets.history(ticket).collectList().map(PastOffers::of),
                        (asked, past) -> asked.stream()
                                .filter(each -> past.passed().contains(each) || each.equals(ticket.assignee()))
                                .collect(Collectors.toSet()));
    }

    /** Returns the command that takes a ticket from its assignee. If two choices are no longer available, the office gets it. */
    Mono<TicketCommand> passOn(Ticket ticket, ChangeReason reason) {
        TicketCommand decline =
                TicketCommand.of(TicketAction.DECLINE, Actor.SYSTEM, "").because(reason);
        Mono<TicketCommand> choice = Mono.defer(this::loadAssignmentPolicy)
                .flatMap(policy -> nextInLine(ticket, decline, policy))
                .filterWhen(command -> lockNewAssignee(ticket, command));
        return choice.switchIfEmpty(choice)
                .switchIfEmpty(Mono.defer(this::loadAssignmentPolicy)
                        .map(policy -> decline.withAssignment(policy.manual(ticket, null, null))));
    }

    /** Returns false if a command gives the ticket to somebody who is not {@linkplain AreaRoleRepository#lockIfAvailable available}. */
    Mono<Boolean> lockNewAssignee(Ticket ticket, TicketCommand command) {
        return Mono.justOrEmpty(command.assignment())
                .mapNotNull(Assignment::assignee)
                .filter(next -> !next.equals(ticket.assignee()))
                .flatMap(next -> areaRoles.lockIfAvailable(next, clock.instant()))
                .defaultIfEmpty(true);
    }

    /** Only the deadlines of a matter for today depend on who is on duty. */
    Mono<Deadlines> deadlinesFor(Ticket ticket) {
        return ticket.isForToday()
                ? loadAssignmentPolicy().map(policy -> policy.deadlinesFor(AssignmentPolicy.RoutingCriteria.of(ticket)))
                : areaRoles.assignments().map(this::deadlines);
    }

    private Deadlines deadlines(RoleAssignments roles) {
        return new Deadlines(rules.routing(), rules.calendar(), clock.getZone()).among(roles.organisations());
    }

    public Mono<AssignmentPolicy> loadAssignmentPolicy() {
        return places.directory()
                .zipWith(
                        areaRoles.assignments(),
                        (directory, assignments) -> new AssignmentPolicy(
                                deadlines(assignments),
                                directory,
                                assignments,
                                community.office(),
                                Instant.now(clock).truncatedTo(ChronoUnit.MICROS)));
    }
}
