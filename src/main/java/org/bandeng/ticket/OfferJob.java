package org.bandeng.ticket;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Offers the tickets that lie with an office to those who have come on duty. */
@Component
@RequiredArgsConstructor
@Slf4j
public class OfferJob {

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
        return Mono.defer(reassignments::loadAssignmentPolicy).flatMap(policy -> {
            Round round = new Round(policy.now().truncatedTo(ChronoUnit.MINUTES), policy.roles(), turns.isFull());
            Round before = last;
            // Counted from the full minute, the time to accept ends when the resident was told that it would.
            return (before != null && before.covers(round))
                            || round.roles.titles().isEmpty()
                    ? Mono.empty()
                    : offerAll(policy.at(round.minute), round);
        });
    }

    /** An overload may begin while the tickets are read. The remaining ones that can wait are then left to a later round. */
    private Mono<Void> offerAll(AssignmentPolicy policy, Round round) {
        AtomicBoolean onlyForToday = new AtomicBoolean(round.onlyForToday);
        return tickets.unassigned(round.onlyForToday)
                // After a storm at night these are thousands, which would hold up the database's event loop for
                // seconds.
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(ticket -> onlyForToday.compareAndSet(false, turns.isFull()))
                .filter(ticket -> !onlyForToday.get() || ticket.urgent() || ticket.isForToday())
                .filter(ticket -> policy.offer(ticket, PastOffers.NONE).isPresent())
                .map(Ticket::number)
                .collectList()
                .flatMapIterable(numbers -> numbers)
                .concatMap(number -> offer(number, policy)
                        .doOnError(problem -> log.warn("Ticket {} could not be offered, trying again", number, problem))
                        .onErrorComplete())
                .then(Mono.fromRunnable(() -> last = new Round(round.minute, round.roles, onlyForToday.get())));
    }

    private Mono<Ticket> offer(TicketNumber number, AssignmentPolicy policy) {
        return tickets.byNumber(number)
                .flatMap(ticket -> residents.tryLock(ticket.resident()))
                .flatMap(locked -> tickets.byNumber(number))
                .filter(ticket -> ticket.assignee() == null && ticket.allows(TicketAction.ACCEPT))
                .flatMap(ticket -> tickets.history(ticket)
                        .collectList()
                        .flatMap(history -> Mono.justOrEmpty(policy.offer(ticket, PastOffers.of(history))))
                        .flatMap(next -> ticketService.apply(ticket, dispatch(next))))
                .as(transaction::transactional)
                .delayUntil(ticket -> live.publish(ticket.resident()));
    }

    private static TicketCommand dispatch(Assignment next) {
        return TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, next.office())
                .because(ChangeReason.ROUTED)
                .withAssignment(next);
    }
}
