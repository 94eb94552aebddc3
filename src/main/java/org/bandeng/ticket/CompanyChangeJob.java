package org.bandeng.ticket;

import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.Organisations;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Takes open tickets from a firm that may no longer read them: its estate has another company, or a complaint's assignee has turned out
 * to work for it. It is a job, so that it follows a page, an import and another instance alike.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class CompanyChangeJob {
    private final Sql sql;
    private final TicketService service;
    private final Reassignments reassignments;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;

    /** Each change of places or staff makes a new snapshot. */
    private volatile @Nullable Organisations checked;

    @DueJob
    Mono<Void> run() {
        return Mono.defer(reassignments::loadAssignmentPolicy)
                .filter(policy -> !policy.roles().organisations().equals(checked))
                .flatMap(policy -> suspects()
                        .flatMapIterable(all -> all)
                        .filter(policy.holders()::isMisplaced)
                        .concatMap(ticket -> handOver(ticket.number())
                                .thenReturn(true)
                                .doOnError(problem -> log.warn(
                                        "Ticket {} could not be handed over, trying again", ticket.number(), problem))
                                .onErrorReturn(false))
                        .reduce(true, Boolean::logicalAnd)
                        .filter(allDone -> allDone)
                        .doOnNext(allDone -> checked = policy.roles().organisations()))
                .then();
    }

    private Mono<List<Ticket>> suspects() {
        return sql.query(Ticket.class, "select " + TicketRepository.COLUMNS + """
                        from ticket where open and (about_company and assignee_id is not null
                            or company_id is not null and company_id is distinct from organisation_at(place_id))
                        order by urgent desc, id""")
                .collectList();
    }

    private Mono<Void> handOver(TicketNumber number) {
        return service.lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen())
                .flatMap(ticket -> reassignments
                        .loadAssignmentPolicy()
                        .filter(policy -> policy.holders().isMisplaced(ticket))
                        .flatMap(policy -> service.apply(released(ticket), command(released(ticket), policy))))
                .as(transaction::transactional)
                .flatMap(ticket -> live.publish(ticket.resident()));
    }

    /** What the community has handed to one company is about that company, and not its successor's business. */
    private static Ticket released(Ticket ticket) {
        return ticket.isHandedOver() ? ticket.asComplaint(true) : ticket.withCompany(null);
    }

    /** A ticket that has gone up stays there. */
    private static TicketCommand command(Ticket ticket, AssignmentPolicy policy) {
        Assignment next =
                ticket.level().compareTo(Level.COMMUNITY) < 0 ? policy.anew(ticket) : policy.manual(ticket, null, null);
        return TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, next.office())
                .because(ChangeReason.COMPANY_CHANGED)
                .withAssignment(next);
    }
}
