package org.bandeng.ticket;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.data.DueJob;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.PastOffers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Offers the tickets that lie with an office to those who have come on duty. */
@Component
@RequiredArgsConstructor
@Slf4j
public class OfferJob {

    /** After a storm at night there are thousands. Reading them at once would hold up the database's event loop for seconds. */
    private static final int PAGE_SIZE = 50;

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final Reassignments reassignments;
    private final ResidentRepository residents;
    private final ChangeFeed live;
    private final TurnAdmission turns;
    private final TransactionalOperator transaction;

    private volatile @Nullable Round last;

    /**
     * Who is on duty changes only with the minute or with the staff.
     *
     * @param onlyForToday whether the other tickets were left out, because the program was overloaded
     */
    private record Round(Instant minute, RoleAssignments roles, boolean onlyForToday) {

        boolean covers(Round other) {
            return minute.equals(other.minute) && roles.equals(other.roles) && (!onlyForToday || other.onlyForToday);
        }
    }

    @DueJob
    public Mono<Void> run() {
        return currentRound()
                .filter(round -> {
                    Round before = last;
                    return (before == null || !before.covers(round))
                            && !round.roles.titles().isEmpty();
                })
                .flatMap(this::offerAll);
    }

    private Mono<Round> currentRound() {
        return currentPolicy().map(policy -> new Round(policy.now(), policy.roles(), turns.isFull()));
    }

    /** Counted from the full minute, the time to accept ends when the resident was told that it would. */
    private Mono<AssignmentPolicy> currentPolicy() {
        return Mono.defer(reassignments::loadAssignmentPolicy)
                .map(policy -> policy.at(policy.now().truncatedTo(ChronoUnit.MINUTES)));
    }

    /** An overload may begin between two pages. The remaining tickets that can wait are then left to a later round. */
    private Mono<Void> offerAll(Round round) {
        AtomicBoolean onlyForToday = new AtomicBoolean(round.onlyForToday);
        AtomicReference<Round> ofEmergencies = new AtomicReference<>(round);
        return pages(tickets.unassignedIds(/* onlyEmergencies= */ false, round.onlyForToday))
                .concatMap(page -> {
                    onlyForToday.compareAndSet(false, turns.isFull());
                    return offerPage(page, onlyForToday.get()).then(offerEmergenciesAgain(ofEmergencies));
                })
                .then(Mono.fromRunnable(() -> last = new Round(round.minute, round.roles, onlyForToday.get())));
    }

    /** Somebody may come on duty during a long round, and an emergency must not wait for its end. */
    private Mono<Void> offerEmergenciesAgain(AtomicReference<Round> latest) {
        return currentRound()
                .filter(now -> !latest.getAndSet(now).covers(now))
                .flatMapMany(now -> pages(tickets.unassignedIds(/* onlyEmergencies= */ true, /* onlyForToday= */ true)))
                .concatMap(page -> offerPage(page, /* onlyForToday= */ true))
                .then();
    }

    /** Reads all ids first, so that their query holds no connection during the offers. */
    private static Flux<List<TicketId>> pages(Flux<TicketId> ids) {
        return ids.buffer(PAGE_SIZE).collectList().flatMapIterable(pages -> pages);
    }

    private Mono<Void> offerPage(List<TicketId> page, boolean onlyForToday) {
        return currentPolicy()
                .flatMap(policy -> tickets.unassigned(page, onlyForToday)
                        .publishOn(Schedulers.boundedElastic())
                        .filter(ticket -> policy.offer(ticket, PastOffers.NONE).isPresent())
                        .collectList())
                .flatMapIterable(offerable -> offerable)
                .concatMap(ticket -> offer(ticket.number())
                        .doOnError(problem ->
                                log.warn("Ticket {} could not be offered, trying again", ticket.number(), problem))
                        .onErrorComplete())
                .flatMap(ticket -> live.publish(ticket.resident()))
                .then();
    }

    private Mono<Ticket> offer(TicketNumber number) {
        return tickets.byNumber(number)
                .flatMap(ticket -> residents.tryLock(ticket.resident()))
                .flatMap(locked -> tickets.byNumber(number))
                .filter(ticket -> ticket.assignee() == null && ticket.allows(TicketAction.ACCEPT))
                .flatMap(ticket -> choose(ticket)
                        .filterWhen(command -> reassignments.lockNewAssignee(ticket, command))
                        .flatMap(command -> ticketService.apply(ticket, command)))
                .as(transaction::transactional);
    }

    private Mono<TicketCommand> choose(Ticket ticket) {
        return tickets.history(ticket)
                .collectList()
                .map(PastOffers::of)
                .flatMap(past -> currentPolicy().flatMap(policy -> Mono.justOrEmpty(policy.offer(ticket, past))))
                .map(OfferJob::dispatch);
    }

    private static TicketCommand dispatch(Assignment next) {
        return TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, next.office())
                .because(ChangeReason.ROUTED)
                .withAssignment(next);
    }
}
