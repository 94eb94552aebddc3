package org.bandeng.ticket;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.bandeng.ticket.routing.RoutingRules;
import org.bandeng.ticket.staff.MentionException;
import org.bandeng.ticket.survey.ResolutionFeedback;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Performs all ticket changes. Validates the action and determines the new assignment. Then stores the ticket and its event and
 * calls the {@link TicketListener}s, all in one transaction.
 */
@Service
@RequiredArgsConstructor
public class TicketService {

    private final TicketRepository tickets;
    private final TicketStore store;
    private final ResidentRepository residents;
    private final StaffRepository colleagues;
    private final RoutingRules rules;
    private final ObjectProvider<ResolutionPhotos> resolutionPhotos;
    private final Reassignments reassignments;
    private final Complaints complaints;
    private final RepairChecks repairChecks;
    private final PriceRepository prices;
    private final ObjectProvider<SharedTickets> shared;
    private final List<TicketListener> listeners;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** Opens a ticket and dispatches it by the routing rules. If no rule matches, it goes to the community's dispatchers. */
    public Mono<Ticket> open(NewTicket ticket, Actor actor) {
        return marked(ticket).flatMap(marked -> open(marked, actor, AssignmentPolicy::byRule));
    }

    /** Opens a ticket at the office of its rule, and calls nobody. The office would be asked about a matter for today, so it is not one. */
    Mono<Ticket> openUnassigned(NewTicket ticket, Actor actor) {
        return marked(ticket.forAnyDay())
                .flatMap(marked -> open(marked, actor, (policy, criteria) -> {
                    Assignment usual = policy.byRule(criteria)
                            .map(AssignmentPolicy.RoutingDecision::assignment)
                            .orElseGet(() -> policy.atDispatchers(criteria));
                    return Optional.of(
                            new AssignmentPolicy.RoutingDecision(usual.withAssignee(null), ChangeReason.ROUTED));
                }));
    }

    private Mono<NewTicket> marked(NewTicket ticket) {
        return reassignments
                .loadAssignmentPolicy()
                .map(policy -> ticket.asComplaint(complaints.isComplaint(ticket, policy)));
    }

    Mono<Ticket> open(
            NewTicket ticket,
            Actor actor,
            BiFunction<AssignmentPolicy, RoutingCriteria, Optional<AssignmentPolicy.RoutingDecision>> routing) {
        RoutingCriteria criteria = new RoutingCriteria(
                ticket.category(),
                ticket.place(),
                ticket.urgent(),
                ticket.today(),
                ticket.summary(),
                ticket.resident(),
                ticket.aboutCompany());
        return reassignments.loadAssignmentPolicy().flatMap(assignmentPolicy -> {
            AssignmentPolicy.@Nullable RoutingDecision given =
                    routing.apply(assignmentPolicy, criteria).orElse(null);
            Assignment first = assignmentPolicy.atDispatchers(criteria);
            TicketCommand open = TicketCommand.of(TicketAction.OPEN, actor, ticket.summary());
            if (given == null) {
                return transaction.transactional(store.insert(ticket, first, false, assignmentPolicy.now())
                        .delayUntil(opened -> recordEvent(opened, open.because(ChangeReason.NO_RULE))));
            }
            TicketCommand dispatch = TicketCommand.of(
                            TicketAction.DISPATCH,
                            Actor.SYSTEM,
                            given.assignment().office())
                    .because(given.cause());
            return transaction.transactional(assignmentPolicy
                    .roles()
                    .workload()
                    .whileOpening(
                            given.assignment().assignee(),
                            store.insert(ticket, given.assignment(), true, assignmentPolicy.now()))
                    .delayUntil(dispatched -> recordEvent(dispatched.beforeDispatch(first), open))
                    .delayUntil(dispatched -> recordEvent(dispatched, dispatch)));
        });
    }

    /**
     * Applies a command if the ticket's version is unchanged.
     *
     * @param version the version that the caller saw
     * @return the updated ticket, or empty if it does not exist; fails with {@link TicketChangedException} if the version
     *     differs, {@link IllegalTicketActionException} if the action is not allowed, or {@link MentionException} if residents
     *     would read a mention
     */
    public Mono<Ticket> change(TicketNumber number, int version, TicketCommand ticketCommand) {
        return changeIfVersionMatches(number, version, ticket -> execute(ticket, ticketCommand));
    }

    /** Applies a command to the current version of a ticket. */
    public Mono<Ticket> change(TicketNumber number, TicketCommand ticketCommand) {
        return transaction.transactional(lockAndLoad(number).flatMap(ticket -> execute(ticket, ticketCommand)));
    }

    /**
     * Gives a ticket that a low rating reopened back to its resolver, as resolved. Call it once the rating is corrected.
     *
     * @return the ticket; empty if it was reopened for another reason, the remaining ratings still deny the fix, or another report
     *     has joined it since
     */
    public Mono<Ticket> undoReopening(TicketNumber number, ResolutionFeedback.Tally tally) {
        return transaction.transactional(lockAndLoad(number)
                .filter(ticket -> ticket.allows(TicketAction.UNDO_REOPEN)
                        && !tally.refutes(rules.routing().after().share()))
                .flatMap(ticket -> tickets.history(ticket)
                        .buffer(2, 1)
                        .filter(pair -> pair.size() == 2 && pair.get(1).action() == TicketAction.REOPEN)
                        .takeLast(1)
                        .next()
                        .filter(pair -> pair.get(1).cause() == ChangeReason.LOW_MARK)
                        .filterWhen(pair -> tickets.history(ticket)
                                .skip(pair.get(1).version())
                                .all(later -> later.action() != TicketAction.JOIN && !TicketRelations.isMerge(later)))
                        .flatMap(pair -> write(ticket, undoCommand(pair.get(0).ticket())))));
    }

    private static TicketCommand undoCommand(Ticket resolved) {
        return TicketCommand.of(TicketAction.UNDO_REOPEN, Actor.SYSTEM, "")
                .because(ChangeReason.MARK_CORRECTED)
                .withAssignment(resolved.assignment())
                .withOutcome(resolved.outcome());
    }

    /**
     * Changes the time of the visit, for {@link AppointmentService}. An assignee who names or agrees to a time thereby accepts the
     * ticket.
     *
     * @return empty if the rule finds nothing to change
     */
    public Mono<AppointmentService.Result> schedule(
            TicketNumber number, TicketCommand command, Function<Ticket, Optional<AppointmentChange>> rule) {
        return transaction.transactional(lockAndLoad(number)
                .flatMap(ticket -> Mono.justOrEmpty(rule.apply(ticket))
                        .flatMap(change -> acceptForVisit(ticket, command.actor(), change)
                                .flatMap(taken -> execute(taken.with(change), command.because(change.cause())))
                                .flatMap(changed -> command.actor().kind() == Actor.Kind.RESIDENT
                                        ? resumeIfWaitingForResident(changed)
                                        : Mono.just(changed))
                                .map(changed -> new AppointmentService.Result(
                                        changed, change.cause(), !Objects.equals(ticket.dueAt(), changed.dueAt()))))));
    }

    /** The acceptance is private, because the message about the visit tells the resident who comes. */
    private Mono<Ticket> acceptForVisit(Ticket ticket, Actor actor, AppointmentChange change) {
        boolean accepts = (change.cause() == ChangeReason.VISIT_PROPOSED || change.cause() == ChangeReason.VISIT_AGREED)
                && ticket.allows(TicketAction.ACCEPT, actor)
                && Objects.equals(actor.staff(), ticket.assignee());
        return accepts
                ? apply(ticket, TicketCommand.of(TicketAction.ACCEPT, actor, "").inPrivate())
                : Mono.just(ticket);
    }

    /** Takes a resolution back. Fails like {@link #change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> undoResolution(TicketNumber number, int version, StaffId staff) {
        return changeIfVersionMatches(
                number, version, ticket -> takeBack(ticket, TicketAction.REOPEN, Actor.staff(staff)));
    }

    /**
     * Returns an ended ticket to the status, assignee, deadlines and visit that it had last. It is dispatched anew if that deadline has
     * passed, or its assignee can no longer work on it.
     */
    Mono<Ticket> takeBack(Ticket ended, TicketAction action, Actor actor) {
        return takeBack(
                ended,
                TicketCommand.of(action, actor, "")
                        .because(actor.equals(Actor.SYSTEM) ? ChangeReason.CARRIED_ON : ChangeReason.UNDONE));
    }

    private Mono<Ticket> takeBack(Ticket ended, TicketCommand undo) {
        if (!ended.allows(undo.action())) {
            return Mono.error(new IllegalTicketActionException(ended, undo.action(), undo.actor()));
        }
        Ticket unmerged = ended.withMergedInto(null);
        return tickets.lastOpenState(ended)
                .filter(before -> !before.isOverdue(now()))
                .filterWhen(before -> reassignments
                        .loadAssignmentPolicy()
                        .map(policy -> !policy.holders().isMisplaced(before)))
                .filterWhen(before -> Mono.justOrEmpty(before.assignee())
                        .flatMap(colleagues::isAvailable)
                        .defaultIfEmpty(true))
                .flatMap(before -> save(
                        unmerged.nextVersion(before.status(), before.assignment(), null, before.waiting(), now())
                                .withAppointment(before.appointment())
                                .withProposal(before.proposal()),
                        undo))
                .switchIfEmpty(Mono.defer(() -> withLastVisit(unmerged)
                        .flatMap(ticket -> reassignments
                                .loadAssignmentPolicy()
                                .flatMap(policy ->
                                        apply(ticket, undo.withAssignment(policy.redispatch(ticket, Set.of())))))));
    }

    private Mono<Ticket> withLastVisit(Ticket ended) {
        return tickets.lastOpenState(ended)
                .map(open -> ended.withAppointment(open.appointment()).withProposal(open.proposal()))
                .defaultIfEmpty(ended);
    }

    /** Lets a neighbour follow a ticket; empty if it is no longer open. */
    public Mono<Ticket> join(TicketNumber number, ResidentId neighbour, String note) {
        return transaction.transactional(lockAndLoad(number)
                .filter(ticket -> ticket.allows(TicketAction.JOIN))
                .flatMap(ticket -> tickets.followersOf(ticket.id())
                        .hasElement(neighbour)
                        .flatMap(follows -> follows
                                ? Mono.just(ticket)
                                : store.follow(ticket.id(), neighbour, Markup.strip(note), now())
                                        .then(apply(
                                                ticket, TicketCommand.of(TicketAction.JOIN, Actor.NEIGHBOUR, note))))));
    }

    /** Reassigns the tickets that a staff member may no longer handle. Those that cannot be reassigned are escalated at their deadline. */
    public Flux<Ticket> reassignAllOf(StaffId former, Predicate<Ticket> lost, ChangeReason reason) {
        return tickets.assignedTo(former)
                .filter(lost)
                .collectList()
                .flatMapMany(Flux::fromIterable)
                .concatMap(held -> lockAndLoad(held.number())
                        .filter(ticket -> former.equals(ticket.assignee()) && lost.test(ticket))
                        .flatMap(ticket -> ticket.status() == TicketStatus.WAITING
                                ? execute(
                                        ticket,
                                        TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, "")
                                                .inPrivate())
                                : Mono.just(ticket))
                        .filter(ticket -> ticket.allows(TicketAction.DECLINE))
                        .flatMap(ticket ->
                                reassignments.passOn(ticket, reason).flatMap(command -> apply(ticket, command))))
                .collectList()
                .delayUntil(passed -> Flux.fromIterable(listeners).concatMap(listener -> listener.onReassigned(passed)))
                .as(transaction::transactional)
                .flatMapIterable(passed -> passed);
    }

    /** Returns the next higher office and the possible assignees under the current rules. */
    public Mono<Outlook> outlook(Ticket ticket) {
        return reassignments
                .loadAssignmentPolicy()
                .map(assignmentPolicy -> new Outlook(
                        ticket,
                        assignmentPolicy.above(ticket).map(Assignment::office).orElse(""),
                        assignmentPolicy.aboveByHand(ticket).isPresent(),
                        assignmentPolicy.candidates(ticket),
                        assignmentPolicy.now()));
    }

    /** Returns who is responsible for what at this moment. */
    public Mono<AssignmentPolicy> assignmentPolicy() {
        return reassignments.loadAssignmentPolicy();
    }

    /**
     * The options for escalating or reassigning a ticket.
     *
     * @param officeAbove the office that gets the ticket if it stalls; empty at the highest level that has people
     * @param escalatable whether a person can pass it up
     * @param people the possible assignees for its place, nearest first
     */
    public record Outlook(
            Ticket ticket, String officeAbove, boolean escalatable, List<StaffMember> people, Instant now) {
        public Outlook {
            people = List.copyOf(people);
        }
    }

    Mono<Ticket> changeIfVersionMatches(TicketNumber number, int version, Function<Ticket, Mono<Ticket>> change) {
        return transaction.transactional(lockAndLoad(number)
                .flatMap(ticket -> ticket.version() == version
                        ? change.apply(ticket)
                        : Mono.error(new TicketChangedException(number))));
    }

    /** Locks the ticket's resident and reloads the ticket. A unit of work takes that lock when it stores its changes. */
    public Mono<Ticket> lockAndLoad(TicketNumber number) {
        return tickets.load(number)
                .flatMap(read -> LoadedTickets.current()
                        .flatMap(collecting -> store.requireUnchanged(read).thenReturn(read.ticket()))
                        .switchIfEmpty(Mono.defer(
                                () -> residents.lock(read.ticket().resident()).then(tickets.byNumber(number)))));
    }

    /** Validates and executes a command. Illegal actions are refused before any assignee is looked up. */
    Mono<Ticket> execute(Ticket ticket, TicketCommand ticketCommand) {
        boolean tooLate = ticketCommand.action() == TicketAction.RESTORE
                && ticketCommand.actor().kind() == Actor.Kind.RESIDENT
                && !ticket.isRestorableByReporter(now());
        if (tooLate || !ticket.allows(ticketCommand.action(), ticketCommand.actor())) {
            return Mono.error(new IllegalTicketActionException(ticket, ticketCommand.action(), ticketCommand.actor()));
        }
        if (ticketCommand.mentionsToResidents()) {
            return Mono.error(new MentionException());
        }
        return switch (ticketCommand.action()) {
            case DISPATCH -> checkAssignable(ticketCommand.assignee()).then(reassign(ticket, ticketCommand));
            case DECLINE, ESCALATE, REOPEN -> reassign(ticket, ticketCommand);
            case RESTORE -> restore(ticket, ticketCommand);
            case RESOLVE -> checkResolvable(ticket, ticketCommand).then(Mono.defer(() -> apply(ticket, ticketCommand)));
            case WITHDRAW ->
                reassignments
                        .requireOwn(ticket, ticketCommand.actor())
                        .then(reassignments.requireNoSilence(ticketCommand))
                        .then(shared.getObject().prepareWithdrawal(ticket, ticketCommand))
                        .flatMap(own -> apply(own, ticketCommand));
            case ADD ->
                apply(withAddition(ticket, ticketCommand), ticketCommand).flatMap(this::resumeIfWaitingForResident);
            default -> apply(ticket, ticketCommand);
        };
    }

    /** The reporter was not told that their ticket was discarded, so it comes back as it was, and as quietly. */
    private Mono<Ticket> restore(Ticket ticket, TicketCommand command) {
        return tickets.load(ticket.number())
                .filter(stored -> command.actor().staff() != null
                        && stored.lastEvent()
                                .filter(last -> last.cause() == ChangeReason.DISCARDED)
                                .isPresent())
                .flatMap(discarded -> takeBack(ticket, command.inPrivate()))
                .switchIfEmpty(
                        Mono.defer(() -> withLastVisit(ticket).flatMap(withdrawn -> reassign(withdrawn, command))));
    }

    private Mono<Ticket> reassign(Ticket ticket, TicketCommand command) {
        return Mono.defer(reassignments::loadAssignmentPolicy)
                .flatMap(policy -> reassignments.resolveAssignment(ticket, command, policy))
                .flatMap(complete -> apply(ticket, complete));
    }

    private Mono<Void> checkAssignable(@Nullable StaffId assignee) {
        return Mono.justOrEmpty(assignee)
                .flatMap(colleagues::isAssignable)
                .flatMap(assignable ->
                        assignable ? Mono.empty() : Mono.error(new ValidationException("assignee", "assignee")));
    }

    /**
     * Appends the reporter's additions (不对 是4楼, 钥匙在门卫) to the summary until the ticket is accepted, so the assignee sees them
     * together.
     */
    private static Ticket withAddition(Ticket ticket, TicketCommand ticketCommand) {
        boolean accepted = ticket.status() != TicketStatus.OPENED && ticket.status() != TicketStatus.DISPATCHED;
        return accepted || ticketCommand.actor().kind() != Actor.Kind.RESIDENT
                ? ticket
                : ticket.appendToSummary(ticketCommand.note());
    }

    /** Fails if a subtask is open or a required photo is missing. */
    public Mono<Void> checkResolvable(Ticket ticket, TicketCommand ticketCommand) {
        return store.countOpenSubtasks(ticket.id())
                .flatMap(open -> open > 0 ? Mono.error(new TasksOpenException(ticket.number(), open)) : Mono.just(open))
                .filter(_ -> ticketCommand.outcome() != Resolution.EXPLAINED)
                .flatMap(_ -> lacksPhoto(ticket))
                .flatMap(lacks -> lacks ? Mono.error(new PhotoMissingException(ticket.number())) : Mono.empty());
    }

    /** Returns whether the ticket needs a photo of the work before it can count as fixed. */
    public Mono<Boolean> lacksPhoto(Ticket ticket) {
        return rules.routing().photo().contains(ticket.category())
                ? resolutionPhotos.getObject().hasPhoto(ticket).map(shown -> !shown)
                : Mono.just(false);
    }

    /** Resumes the ticket if it was on hold for the resident. Words are no answer to a quote. */
    Mono<Ticket> resumeIfWaitingForResident(Ticket ticket) {
        OnHold onHold = ticket.waiting();
        return onHold != null && onHold.what() == OnHold.Reason.RESIDENT
                ? prices.isAwaited(ticket)
                        .flatMap(quoted -> quoted
                                ? Mono.just(ticket)
                                : apply(
                                        ticket,
                                        TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, "")
                                                .because(ChangeReason.ANSWERED)))
                : Mono.just(ticket);
    }

    /**
     * Closes the ticket if enough reporters confirm the fix, or reopens it if enough deny it.
     *
     * @return the updated ticket; empty if nothing changes yet
     */
    public Mono<Ticket> applyFeedback(TicketNumber number, ResolutionFeedback.Tally tally) {
        int share = rules.routing().after().share();
        return transaction.transactional(lockAndLoad(number).flatMap(ticket -> {
            if (tally.refutes(share) && ticket.allows(TicketAction.REOPEN)) {
                return execute(
                        ticket,
                        TicketCommand.of(TicketAction.REOPEN, Actor.SYSTEM, "").because(ChangeReason.LOW_MARK));
            }
            return tally.confirms(share) && ticket.allows(TicketAction.CLOSE)
                    ? execute(
                            ticket,
                            TicketCommand.of(TicketAction.CLOSE, Actor.SYSTEM, "")
                                    .because(ChangeReason.CONFIRMED))
                    : Mono.empty();
        }));
    }

    /** Executes a command in the caller's transaction, using the command's assignment if it has one. */
    Mono<Ticket> applyDecided(Ticket ticket, TicketCommand ticketCommand) {
        return ticketCommand.assignment() == null ? execute(ticket, ticketCommand) : apply(ticket, ticketCommand);
    }

    Mono<Ticket> openPlanned(NewTicket ticket, Actor actor, StaffId assignee, Instant due) {
        return reassignments
                .loadAssignmentPolicy()
                .map(policy -> policy.atCommunity(ticket.place(), assignee).plannedFor(due, now()))
                .flatMap(planned -> store.insert(ticket, planned, false, now())
                        .delayUntil(opened -> store.plan(opened.id(), due))
                        .delayUntil(opened ->
                                recordEvent(opened, TicketCommand.of(TicketAction.OPEN, actor, ticket.summary())))
                        .flatMap(opened -> write(
                                opened,
                                TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, planned.office())
                                        .withAssignment(planned))))
                .as(transaction::transactional);
    }

    /** Applies and stores a command. A planned ticket keeps its due date when it is reassigned, unless it is for today. */
    Mono<Ticket> apply(Ticket ticket, TicketCommand ticketCommand) {
        Assignment assignment = ticketCommand.assignment();
        return assignment == null || ticket.version() == 1 || ticket.isForToday()
                ? write(ticket, ticketCommand)
                : store.plannedFor(ticket.id())
                        .filter(now()::isBefore)
                        .map(due -> ticketCommand.withAssignment(assignment.plannedFor(due, now())))
                        .defaultIfEmpty(ticketCommand)
                        .flatMap(command -> write(ticket, command));
    }

    private Mono<Ticket> write(Ticket ticket, TicketCommand ticketCommand) {
        return reassignments
                .deadlinesFor(ticket)
                .map(deadlines -> new Lifecycle(deadlines).apply(ticket, ticketCommand, now()))
                .map(repairChecks::withoutPointlessCheck)
                .flatMap(next -> save(next, ticketCommand));
    }

    private Mono<Ticket> save(Ticket next, TicketCommand ticketCommand) {
        return store.withHolderNoted(next)
                .delayUntil(noted -> store.update(noted, ticketCommand.action()))
                .delayUntil(noted -> recordEvent(noted, ticketCommand));
    }

    Mono<Void> recordEvent(Ticket ticket, TicketCommand command) {
        TicketEvent event = new TicketEvent(
                0, command.action(), command.actor(), ticket, command.cause(), command.note(), command.isPrivate());
        return store.append(event)
                .thenMany(Flux.fromIterable(listeners).concatMap(listener -> listener.onEvent(ticket, event)))
                .then();
    }

    /** Returns the time at PostgreSQL's precision, so returned values equal those read back later. */
    Instant now() {
        return Instant.now(clock).truncatedTo(ChronoUnit.MICROS);
    }
}
