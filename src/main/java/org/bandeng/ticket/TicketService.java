package org.bandeng.ticket;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bandeng.community.AreaRoles;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.mention.MentionException;
import org.bandeng.ticket.mention.Mentions;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.AssignmentPolicy.Matter;
import org.bandeng.ticket.routing.Deadlines;
import org.bandeng.ticket.routing.RoutingRules;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The only place where tickets change: checks the move, finds who answers from then on, writes row and event in one transaction
 * and tells the {@link TicketListener}s in it.
 */
@Service
public class TicketService {

    private final TicketRepository tickets;
    private final TicketStore store;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final AreaRoles areaRoles;
    private final RoutingRules rules;
    private final ObjectProvider<ResolutionPhotos> proof;
    private final CommunityProperties community;
    private final List<TicketListener> listeners;
    private final TransactionalOperator transaction;
    private final Clock clock;

    TicketService(
            TicketRepository tickets,
            TicketStore store,
            ResidentRepository residents,
            PlaceRepository places,
            AreaRoles areaRoles,
            RoutingRules rules,
            ObjectProvider<ResolutionPhotos> proof,
            CommunityProperties community,
            List<TicketListener> listeners,
            TransactionalOperator transaction,
            Clock clock) {
        this.tickets = tickets;
        this.store = store;
        this.residents = residents;
        this.places = places;
        this.areaRoles = areaRoles;
        this.rules = rules;
        this.proof = proof;
        this.community = community;
        this.listeners = List.copyOf(listeners);
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Opens a ticket and dispatches it by the rules; if none fits, the dispatchers of the community have it. */
    public Mono<Ticket> open(NewTicket ticket, Actor actor) {
        Matter matter = new Matter(ticket.category(), ticket.place(), ticket.urgent());
        return dispatching().flatMap(assignmentPolicy -> {
            AssignmentPolicy.@Nullable Given given =
                    assignmentPolicy.byRule(matter).orElse(null);
            return transaction.transactional(store.insert(
                            ticket, assignmentPolicy.atDispatchers(matter), assignmentPolicy.now())
                    .flatMap(opened -> note(
                                    opened,
                                    TicketCommand.of(TicketAction.OPEN, actor, ticket.summary())
                                            .because(given == null ? ChangeReason.NO_RULE : null))
                            .then(Mono.defer(() -> given == null
                                    ? Mono.just(opened)
                                    : apply(
                                            opened,
                                            TicketCommand.of(
                                                            TicketAction.DISPATCH,
                                                            Actor.SYSTEM,
                                                            given.promise().office())
                                                    .because(given.cause())
                                                    .promising(given.promise()))))));
        });
    }

    /**
     * Does something to a ticket as somebody saw it.
     *
     * @param version the version they saw
     * @return the ticket after it; {@link TicketChangedException} if it has changed since,
     *     {@link IllegalTicketActionException} if it cannot be done, {@link MentionException} if residents would read a mention,
     *     empty if there is no such ticket
     */
    public Mono<Ticket> change(TicketNumber number, int version, TicketCommand ticketCommand) {
        return changed(number, version, ticket -> carryOut(ticket, ticketCommand));
    }

    /** Does something to a ticket as it is now. */
    public Mono<Ticket> change(TicketNumber number, TicketCommand ticketCommand) {
        return transaction.transactional(locked(number).flatMap(ticket -> carryOut(ticket, ticketCommand)));
    }

    /**
     * Puts a ticket, as somebody of the staff saw it, under another category. Whoever the rules
     * name for that category is asked.
     *
     * @param version the version they saw
     * @param title the category for people
     * @return as {@link #change(TicketNumber, int, Command)}
     */
    public Mono<Ticket> recategorize(TicketNumber number, int version, String category, String title, StaffId staff) {
        return changed(
                number,
                version,
                ticket -> correct(
                        ticket,
                        ticket.under(category, title),
                        TicketCommand.of(
                                TicketAction.RECATEGORIZE, Actor.staff(staff), ticket.title() + " → " + title)));
    }

    /**
     * Puts a ticket, as somebody of the staff saw it, at another place; if somebody else answers for that, they have it then.
     *
     * @param version the version they saw
     * @return as {@link #change(TicketNumber, int, Command)}
     */
    public Mono<Ticket> relocate(
            TicketNumber number, int version, @Nullable PlaceId place, String text, StaffId staff) {
        return Mentions.isIn(text)
                ? Mono.error(new MentionException())
                : changed(
                        number,
                        version,
                        ticket -> correct(
                                ticket,
                                ticket.located(place, text),
                                TicketCommand.of(TicketAction.RELOCATE, Actor.staff(staff), "→ " + text)));
    }

    /**
     * Notes where a ticket is, of which its resident had not said so before.
     *
     * @param place null when the directory does not know it
     * @return the ticket; empty if there is none, or nobody works on it any more
     */
    public Mono<Ticket> locate(TicketNumber number, @Nullable PlaceId place, String placeText) {
        return transaction.transactional(locked(number)
                .filter(ticket -> ticket.allows(TicketAction.RELOCATE))
                .flatMap(ticket -> correct(
                        ticket,
                        (ticket.placeText().isEmpty() ? ticket : ticket.saying("更正：" + placeText))
                                .located(place, placeText),
                        TicketCommand.of(TicketAction.RELOCATE, Actor.RESIDENT, placeText))));
    }

    /** Lets a neighbour follow a ticket; empty if it is no longer open. */
    public Mono<Ticket> join(TicketNumber number, ResidentId neighbour, String note) {
        return transaction.transactional(locked(number)
                .filter(ticket -> ticket.allows(TicketAction.JOIN))
                .flatMap(ticket -> store.follow(ticket.id(), neighbour, now())
                        .flatMap(joined -> joined
                                ? apply(ticket, TicketCommand.of(TicketAction.JOIN, Actor.NEIGHBOUR, note))
                                : Mono.just(ticket))));
    }

    /** Asks the next in line to take what somebody had who works here no longer; what cannot be passed on climbs when it is due. */
    public Flux<Ticket> passOn(StaffId left) {
        return tickets.heldBy(left)
                .collectList()
                .flatMapMany(Flux::fromIterable)
                .concatMap(held -> transaction.transactional(locked(held.number())
                        .filter(ticket -> left.equals(ticket.assignee()))
                        .flatMap(ticket -> ticket.status() == TicketStatus.WAITING
                                ? carryOut(ticket, TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, ""))
                                : Mono.just(ticket))
                        .filter(ticket -> ticket.allows(TicketAction.DECLINE))
                        .flatMap(ticket -> carryOut(
                                ticket,
                                TicketCommand.of(TicketAction.DECLINE, Actor.SYSTEM, "")
                                        .because(ChangeReason.LEFT)))));
    }

    /** What the rules say of a ticket now: who is next, and what it promises. */
    public Mono<Outlook> outlook(Ticket ticket) {
        return dispatching()
                .map(assignmentPolicy -> new Outlook(
                        ticket,
                        assignmentPolicy.officeAbove(ticket).orElse(""),
                        assignmentPolicy.people(ticket),
                        assignmentPolicy.now()));
    }

    /**
     * What is ahead of a ticket.
     *
     * @param officeAbove who has it next if it stalls; empty: nobody is above
     * @param people who look after its place and could be asked, the nearest first
     */
    public record Outlook(Ticket ticket, String officeAbove, List<StaffMember> people, Instant now) {
        public Outlook {
            people = List.copyOf(people);
        }
    }

    Mono<Ticket> changed(TicketNumber number, int version, Function<Ticket, Mono<Ticket>> change) {
        return transaction.transactional(locked(number)
                .flatMap(ticket -> ticket.version() == version
                        ? change.apply(ticket)
                        : Mono.error(new TicketChangedException(number))));
    }

    /** The ticket as it is once nobody else changes anything of its resident's. */
    Mono<Ticket> locked(TicketNumber number) {
        return tickets.byNumber(number)
                .flatMap(ticket -> residents.lock(ticket.resident()))
                .then(Mono.defer(() -> tickets.byNumber(number)));
    }

    /** Checks first, so that what is not possible is refused whoever could have it then. */
    Mono<Ticket> carryOut(Ticket ticket, TicketCommand ticketCommand) {
        if (!ticket.allows(ticketCommand.action(), ticketCommand.actor())) {
            return Mono.error(new IllegalTicketActionException(ticket, ticketCommand.action(), ticketCommand.actor()));
        }
        if (ticketCommand.mentionsToResidents()) {
            return Mono.error(new MentionException());
        }
        return switch (ticketCommand.action()) {
            case DISPATCH, DECLINE, ESCALATE, REOPEN ->
                dispatching()
                        .flatMap(assignmentPolicy -> given(ticket, ticketCommand, assignmentPolicy))
                        .flatMap(complete -> apply(ticket, complete));
            case RESOLVE -> mayBeResolved(ticket, ticketCommand).then(Mono.defer(() -> apply(ticket, ticketCommand)));
            case ADD -> apply(added(ticket, ticketCommand), ticketCommand).flatMap(this::answered);
            default -> apply(ticket, ticketCommand);
        };
    }

    /** Whoever accepts a ticket reads in one place all that its resident has said until then: 不对 是4楼, 钥匙在门卫. */
    private static Ticket added(Ticket ticket, TicketCommand ticketCommand) {
        boolean accepted = ticket.status() != TicketStatus.OPENED && ticket.status() != TicketStatus.DISPATCHED;
        return accepted || ticketCommand.actor().kind() != Actor.Kind.RESIDENT
                ? ticket
                : ticket.saying(ticketCommand.note());
    }

    /** Fails if something is still missing. */
    private Mono<Void> mayBeResolved(Ticket ticket, TicketCommand ticketCommand) {
        boolean needsPhoto = ticketCommand.outcome() != Resolution.EXPLAINED
                && rules.routing().photo().contains(ticket.category());
        return store.openParts(ticket.id())
                .flatMap(open -> open > 0 ? Mono.error(new TasksOpenException(ticket.number(), open)) : Mono.just(open))
                .flatMap(none -> needsPhoto ? proof.getObject().isShown(ticket) : Mono.just(true))
                .flatMap(shown -> shown ? Mono.empty() : Mono.error(new PhotoMissingException(ticket.number())));
    }

    /** Whoever it waited for has answered. */
    private Mono<Ticket> answered(Ticket ticket) {
        OnHold onHold = ticket.waiting();
        return onHold != null && onHold.what() == OnHold.For.RESIDENT
                ? apply(
                        ticket,
                        TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, "").because(ChangeReason.ANSWERED))
                : Mono.just(ticket);
    }

    private Mono<TicketCommand> given(Ticket ticket, TicketCommand ticketCommand, AssignmentPolicy assignmentPolicy) {
        return switch (ticketCommand.action()) {
            case DISPATCH ->
                Mono.just(ticketCommand.promising(
                        assignmentPolicy.byHand(ticket, ticketCommand.level(), ticketCommand.assignee())));
            case DECLINE -> nextInLine(ticket, ticketCommand, assignmentPolicy);
            case ESCALATE ->
                Mono.justOrEmpty(assignmentPolicy.above(ticket))
                        .map(ticketCommand::promising)
                        .switchIfEmpty(Mono.error(() -> new IllegalTicketActionException(
                                ticket, ticketCommand.action(), ticketCommand.actor())));
            default -> reopened(ticket, ticketCommand, assignmentPolicy).map(ticketCommand::promising);
        };
    }

    /** Residents are heard one level up; who reopens what they had has it again; else whoever is there is asked. */
    private Mono<Assignment> reopened(Ticket ticket, TicketCommand ticketCommand, AssignmentPolicy assignmentPolicy) {
        StaffId staff = ticketCommand.actor().staff();
        if (staff != null && staff.equals(ticket.assignee())) {
            return Mono.just(assignmentPolicy.byHand(ticket, null, staff));
        }
        boolean higher = ticketCommand.actor().kind() != Actor.Kind.STAFF;
        return store.declinedBy(ticket).map(declined -> Optional.of(ticket)
                .filter(each -> higher)
                .flatMap(each -> assignmentPolicy.above(each, declined))
                .orElseGet(() -> assignmentPolicy.hereAgain(ticket, declined)));
    }

    /** What becomes of a ticket that stalled: the next in line, else the next level, else they are told that it is overdue. */
    Mono<TicketCommand> escalateOrReassign(Ticket ticket, ChangeReason changeReason) {
        return Mono.zip(dispatching(), store.askedAt(ticket)).map(both -> {
            AssignmentPolicy assignmentPolicy = both.getT1();
            // Nobody is asked in the place of one who has accepted: then it climbs.
            Optional<Assignment> next = ticket.status() == TicketStatus.DISPATCHED
                    ? assignmentPolicy.next(ticket, both.getT2())
                    : Optional.empty();
            return next.map(assignment -> escalateOrReassign(TicketAction.DISPATCH, assignment))
                    .or(() -> assignmentPolicy
                            .above(ticket)
                            .map(assignment -> escalateOrReassign(TicketAction.ESCALATE, assignment)))
                    .orElseGet(() -> escalateOrReassign(TicketAction.OVERDUE, assignmentPolicy.again(ticket)))
                    .because(changeReason);
        });
    }

    private static TicketCommand escalateOrReassign(TicketAction action, Assignment assignment) {
        return TicketCommand.of(action, Actor.SYSTEM, assignment.office()).promising(assignment);
    }

    /**
     * Does what an answer of those who reported a ticket leads to: enough of them confirm it, or enough say that it is not so.
     *
     * @return the ticket after it; empty if it leads to nothing yet
     */
    public Mono<Ticket> applyFeedback(TicketNumber number, ResolutionFeedback.Tally tally) {
        int share = rules.routing().after().share();
        return transaction.transactional(locked(number).flatMap(ticket -> {
            if (tally.refutes(share) && ticket.allows(TicketAction.REOPEN)) {
                return carryOut(
                        ticket,
                        TicketCommand.of(TicketAction.REOPEN, Actor.SYSTEM, "").because(ChangeReason.LOW_MARK));
            }
            return tally.confirms(share) && ticket.allows(TicketAction.CLOSE)
                    ? carryOut(
                            ticket,
                            TicketCommand.of(TicketAction.CLOSE, Actor.SYSTEM, "")
                                    .because(ChangeReason.CONFIRMED))
                    : Mono.empty();
        }));
    }

    /** Carries out what is decided already, in the transaction of who decided it. */
    Mono<Ticket> applyDecided(Ticket ticket, TicketCommand ticketCommand) {
        return ticketCommand.assignment() == null ? carryOut(ticket, ticketCommand) : apply(ticket, ticketCommand);
    }

    /** Whoever was asked does not take it: the next of the same level is asked, else the next level, else its dispatchers. */
    private Mono<TicketCommand> nextInLine(Ticket ticket, TicketCommand declined, AssignmentPolicy assignmentPolicy) {
        TicketCommand because = declined.because(declined.cause() == null ? ChangeReason.DECLINED : declined.cause());
        return store.askedAt(ticket).map(asked -> assignmentPolicy
                .next(ticket, asked)
                .map(because::promising)
                .or(() -> assignmentPolicy.above(ticket).map(assignment -> because.climbing()
                        .promising(assignment)))
                .orElseGet(() -> because.promising(assignmentPolicy.byHand(ticket, null, null))));
    }

    private Mono<Ticket> correct(Ticket before, Ticket corrected, TicketCommand command) {
        return reassignment(before, corrected, command.action())
                .map(command::promising)
                .defaultIfEmpty(command)
                .flatMap(complete -> apply(corrected, complete));
    }

    /** Returns who would have a ticket after a correction, and until when; empty if that stays as it is. */
    public Mono<Assignment> preview(Ticket ticket, String category, @Nullable PlaceId place) {
        return reassignment(
                ticket,
                ticket.under(category, "").located(place, ""),
                category.equals(ticket.category()) ? TicketAction.RELOCATE : TicketAction.RECATEGORIZE);
    }

    /** A corrected ticket is dispatched anew. Whoever has accepted it keeps it if their office stays, or if it has climbed to them. */
    private Mono<Assignment> reassignment(Ticket before, Ticket corrected, TicketAction action) {
        return dispatching().filter(policy -> before.status().isOpen()).mapNotNull(policy -> {
            Function<Ticket, Assignment> rule = ticket -> policy.byRule(Matter.of(ticket))
                    .map(AssignmentPolicy.Given::promise)
                    .orElseGet(() -> policy.atDispatchers(Matter.of(ticket)));
            Assignment assignment = rule.apply(corrected);
            Assignment former = rule.apply(before);
            boolean others = !assignment.office().equals(before.office());
            boolean climbed = before.level().compareTo(former.level()) > 0
                    && before.level().compareTo(assignment.level()) > 0;
            boolean anew = before.allows(TicketAction.ACCEPT)
                    ? others || action == TicketAction.RELOCATE || !assignment.equals(former)
                    : others && !climbed && !assignment.equals(former);
            return anew ? assignment : null;
        });
    }

    /** Changes the summary. The history keeps the first one. Fails like {@link #change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> edit(TicketNumber number, int version, String summary, StaffId staff) {
        return Mentions.isIn(summary)
                ? Mono.error(new MentionException())
                : changed(
                        number,
                        version,
                        ticket -> apply(
                                ticket.summarized(summary),
                                TicketCommand.of(TicketAction.EDIT, Actor.staff(staff), "")
                                        .inPrivate()));
    }

    Mono<AssignmentPolicy> dispatching() {
        return Mono.zip(places.directory(), areaRoles.crew())
                .map(all -> new AssignmentPolicy(
                        new Deadlines(rules.routing(), rules.calendar(), clock.getZone()),
                        all.getT1(),
                        all.getT2(),
                        community.office(),
                        now()));
    }

    Mono<Ticket> openPlanned(NewTicket ticket, Actor actor, StaffId assignee, Instant due) {
        Assignment planned =
                new Assignment(Level.COMMUNITY, community.office(), assignee, null, null, null).plannedFor(due, now());
        return transaction.transactional(store.insert(ticket, planned, now())
                .delayUntil(opened -> store.plan(opened.id(), due))
                .delayUntil(opened -> note(opened, TicketCommand.of(TicketAction.OPEN, actor, ticket.summary())))
                .flatMap(opened -> write(
                        opened,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, planned.office())
                                .promising(planned))));
    }

    /** A planned ticket keeps its day when somebody else gets it. */
    Mono<Ticket> apply(Ticket ticket, TicketCommand ticketCommand) {
        Assignment assignment = ticketCommand.assignment();
        return assignment == null || ticket.version() == 1
                ? write(ticket, ticketCommand)
                : store.plannedFor(ticket.id())
                        .filter(now()::isBefore)
                        .map(due -> ticketCommand.promising(assignment.plannedFor(due, now())))
                        .defaultIfEmpty(ticketCommand)
                        .flatMap(command -> write(ticket, command));
    }

    private Mono<Ticket> write(Ticket ticket, TicketCommand ticketCommand) {
        return Mono.fromCallable(() -> lifecycle().after(ticket, ticketCommand, now()))
                .flatMap(next -> store.update(next)
                        .switchIfEmpty(Mono.error(() -> new TicketChangedException(next.number())))
                        .flatMap(written -> note(written, ticketCommand).thenReturn(written)));
    }

    private Lifecycle lifecycle() {
        return new Lifecycle(new Deadlines(rules.routing(), rules.calendar(), clock.getZone()));
    }

    private Mono<Void> note(Ticket ticket, TicketCommand ticketCommand) {
        return store.append(new TicketEvent(
                        0,
                        ticketCommand.action(),
                        ticketCommand.actor(),
                        ticket,
                        ticketCommand.cause(),
                        ticketCommand.note(),
                        ticketCommand.isPrivate()))
                .flatMap(event -> Flux.fromIterable(listeners)
                        .concatMap(listener -> listener.onEvent(ticket, event))
                        .then());
    }

    /** As fine as PostgreSQL keeps it, so that what is returned equals what is read later. */
    Instant now() {
        return Instant.now(clock).truncatedTo(ChronoUnit.MICROS);
    }
}
