package org.bandeng.ticket;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentRepository;
import org.bandeng.data.DueJob;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.routing.DeadlineRescheduler;
import org.bandeng.ticket.routing.RoutingRules;
import org.bandeng.ticket.survey.ResolutionFeedback;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Handles ticket deadlines: sends reminders, reassigns, escalates, and closes tickets that get no feedback. Deadlines are
 * stored in the ticket's row, so they survive a restart. Each ticket is handled in one transaction under a lock, so only one
 * instance acts on it.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class SlaJobs {

    private static final int BATCH_SIZE = 50;

    /** Tickets that failed recently. They are skipped for a minute so that they do not block the others. */
    private final Cache<TicketNumber, Boolean> failed =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final Reassignments reassignments;
    private final ResidentRepository residents;
    private final RoutingRules rules;
    private final DeadlineRescheduler rescheduler;
    private final ResolutionFeedback resolutionFeedback;
    private final RepairChecks repairChecks;
    private final PriceRepository prices;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;

    /** Processes the tickets whose reminder or deadline is due. A changed calendar comes first, or a holiday would escalate them. */
    @DueJob
    public Mono<Void> run() {
        return rescheduler
                .run()
                .doOnError(problem -> log.warn("The deadlines could not follow the calendar, trying again", problem))
                .onErrorComplete()
                .then(processDue());
    }

    private Mono<Void> processDue() {
        return Mono.defer(() -> tickets.findDue(
                        ticketService.now(), failed.asMap().keySet(), BATCH_SIZE)
                .concatMap(number -> process(number).onErrorResume(problem -> {
                    log.warn("What is due for ticket {} could not be done, trying again", number, problem);
                    failed.put(number, true);
                    return Mono.empty();
                }))
                .then());
    }

    private Mono<Ticket> process(TicketNumber number) {
        return transaction
                .transactional(tickets.byNumber(number)
                        .flatMap(ticket -> residents.tryLock(ticket.resident()))
                        // Reload, because the previous lock holder may have handled it.
                        .flatMap(locked -> tickets.byNumber(number))
                        .flatMap(this::due)
                        .filterWhen(due -> reassignments.lockNewAssignee(due.ticket(), due.command()))
                        .flatMap(due -> ticketService.applyDecided(due.ticket(), due.command())))
                .flatMap(ticket -> live.publish(ticket.resident()).thenReturn(ticket));
    }

    /**
     * Passes on an emergency whose alert reached nobody. It stays if that would alert nobody new, because a late alert to its
     * assignee is better than none.
     *
     * @param dispatchersHear whether office staff are alerted when a ticket loses its assignee
     * @param then runs afterwards, in the same transaction and under the ticket's lock
     * @return the ticket; empty if it no longer has that version
     */
    public Mono<Ticket> passOnUnreached(
            TicketNumber number, int version, boolean dispatchersHear, Function<Ticket, Mono<Void>> then) {
        return transaction
                .transactional(tickets.byNumber(number)
                        .flatMap(ticket -> residents.tryLock(ticket.resident()))
                        .flatMap(locked -> tickets.byNumber(number))
                        .filter(ticket -> ticket.version() == version)
                        .flatMap(ticket -> nextAfterUnreached(ticket)
                                .filter(command -> alertsSomebodyNew(ticket, command, dispatchersHear))
                                .switchIfEmpty(lastResort(ticket))
                                .flatMap(command -> ticketService.applyDecided(ticket, command))
                                .defaultIfEmpty(ticket))
                        .delayUntil(then))
                .delayUntil(ticket -> live.publish(ticket.resident()));
    }

    /** The check refreshes the staff. The second choice stands without one, because an emergency cannot wait for a lock. */
    private Mono<TicketCommand> nextAfterUnreached(Ticket ticket) {
        Mono<TicketCommand> choice = Mono.defer(() -> reassignments.escalateOrReassign(ticket, ChangeReason.UNREACHED));
        return choice.filterWhen(command -> reassignments.lockNewAssignee(ticket, command))
                .switchIfEmpty(choice);
    }

    /** If nobody is on duty and the office does not act, somebody's day off is the lesser harm. */
    private Mono<TicketCommand> lastResort(Ticket ticket) {
        return Mono.just(ticket)
                .filter(each -> each.assignee() == null)
                .flatMap(tickets::allAssigneesOf)
                .flatMap(asked -> reassignments.askOffDuty(ticket, asked));
    }

    private static boolean alertsSomebodyNew(Ticket ticket, TicketCommand command, boolean dispatchersHear) {
        Assignment next = command.assignment();
        return command.action() != TicketAction.OVERDUE
                && next != null
                && (next.assignee() != null || dispatchersHear && ticket.assignee() != null);
    }

    private record Due(Ticket ticket, TicketCommand command) {}

    private Mono<Due> due(Ticket ticket) {
        Instant now = ticketService.now();
        Instant due = ticket.dueAt();
        if (due != null && !due.isAfter(now)) {
            return overdue(ticket).map(ticketCommand -> new Due(ticket, ticketCommand));
        }
        Instant remind = ticket.assignment().remindAt();
        return remind != null && !remind.isAfter(now)
                ? tickets.lastNote(ticket, TicketAction.WAIT)
                        .filter(waitsFor -> ticket.waiting() != null)
                        .defaultIfEmpty("")
                        .zipWhen(
                                _ -> prices.isAwaited(ticket),
                                (note, quoted) -> reminder(ticket, note).because(quoted ? ChangeReason.QUOTED : null))
                        .map(reminder -> new Due(ticket, reminder))
                : Mono.empty();
    }

    /** Earlier releases planned a check for any ticket. A private reminder clears it and tells nobody. */
    private TicketCommand reminder(Ticket ticket, String note) {
        TicketCommand remind = TicketCommand.of(TicketAction.REMIND, Actor.SYSTEM, note);
        return repairChecks.skips(ticket) ? remind.inPrivate() : remind;
    }

    private Mono<TicketCommand> overdue(Ticket ticket) {
        return switch (ticket.status()) {
            case OPENED, DISPATCHED -> notAccepted(ticket);
            case ACCEPTED, IN_PROGRESS -> reassignments.escalateOrReassign(ticket, ChangeReason.NOT_RESOLVED);
            case WAITING ->
                prices.isAwaited(ticket)
                        .map(quoted -> system(
                                TicketAction.RESUME,
                                quoted ? ChangeReason.QUOTE_UNANSWERED : ChangeReason.WAITED_LONG_ENOUGH));
            case RESOLVED ->
                resolutionFeedback
                        .tally(ticket)
                        .flatMap(tally -> closeUnasked(ticket, tally).defaultIfEmpty(closeOrReopen(ticket, tally)));
            case CLOSED, WITHDRAWN, MERGED -> Mono.empty();
        };
    }

    /** A push that was delivered to a dispatcher on holiday must not keep an emergency from the repairer. */
    private Mono<TicketCommand> notAccepted(Ticket ticket) {
        return reassignments
                .escalateOrReassign(ticket, ChangeReason.NOT_ACCEPTED)
                .flatMap(usual -> {
                    if (!ticket.urgent() || alertsSomebodyNew(ticket, usual, false)) {
                        return Mono.just(usual);
                    }
                    return lastResort(ticket)
                            .map(command -> command.because(ChangeReason.NOT_ACCEPTED))
                            .defaultIfEmpty(usual);
                });
    }

    /** Nobody is asked about a colleague's own find, so no answer is missing. An erased reporter might have given one. */
    private Mono<TicketCommand> closeUnasked(Ticket ticket, ResolutionFeedback.Tally tally) {
        return Mono.just(ticket.resident())
                .filter(any -> tally.asked() == 0)
                .flatMap(residents::find)
                .filter(reporter -> !reporter.isErased())
                .map(reporter -> system(TicketAction.CLOSE, null));
    }

    /** Closes or reopens the ticket at the end of the feedback period. A fix that got no answers is closed as unconfirmed. */
    private TicketCommand closeOrReopen(Ticket ticket, ResolutionFeedback.Tally tally) {
        return switch (tally.finalVerdict(rules.routing().after().share())) {
            case FIXED -> system(TicketAction.CLOSE, ChangeReason.CONFIRMED);
            case NOT_FIXED -> system(TicketAction.REOPEN, ChangeReason.NOT_FIXED);
            case SILENCE ->
                system(TicketAction.CLOSE, ChangeReason.NO_ANSWER)
                        .withOutcome(ticket.outcome() == Resolution.FIXED ? Resolution.UNCONFIRMED : ticket.outcome());
        };
    }

    private static TicketCommand system(TicketAction action, @Nullable ChangeReason changeReason) {
        return TicketCommand.of(action, Actor.SYSTEM, "").because(changeReason);
    }
}
