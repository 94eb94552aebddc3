package org.bandeng.ticket.issue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.data.Write;
import org.bandeng.nlu.IncrementalClustering;
import org.bandeng.nlu.TextVector;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketListener;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Assigns each new ticket to an issue, one at a time, soon after it is opened. Compares only nearby tickets of the same
 * category, so the cost does not grow with the total number of tickets.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class DuplicateFinder implements TicketListener {

    /** Tickets opened further apart than this are not compared. */
    private static final Duration COMPARISON_WINDOW = Duration.ofDays(60);

    private static final int MAX_CANDIDATES = 500;
    private static final int BATCH_SIZE = 20;

    /** The PostgreSQL advisory lock key. Without the lock, two instances could each create an issue for the same problem. */
    private static final long LOCK = 0x6261_6e64_656e_6701L;

    private static final String CANDIDATES = """
            select t.issue_id, t.words, t.summary from ticket t
            where t.issue_id is not null and t.id <> :id and t.category = :category and t.status <> 'withdrawn'
              and not t.words_forgotten and t.opened_at between :since and :until and %s
            order by t.opened_at desc limit :limit""";

    private static final Write<TicketId> UNCLUSTER = Write.change(
            TicketId.class, "update ticket set issue_id = null from given where id = value and issue_id is not null");

    private final Sql sql;
    private final PlaceRepository places;
    private final Comparison comparison;
    private final TicketVectors vectors;
    private final TurnAdmission turns;
    private final TransactionalOperator transaction;

    private record UnclusteredTicket(
            long id, String category, @Nullable PlaceId place, Instant openedAt, ComparedWords words) {}

    private record Candidate(long issue, ComparedWords words) {}

    /** Clears the issue of a corrected ticket so that it is clustered again. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        boolean other = event.action() == TicketAction.RECATEGORIZE || event.action() == TicketAction.RELOCATE;
        return other ? sql.write(UNCLUSTER, ticket.id()) : Mono.empty();
    }

    @DueJob
    Mono<Void> find() {
        return Mono.defer(() -> turns.isFull() ? Mono.just(0L) : clusterBatch())
                .repeat()
                .takeUntil(found -> found < BATCH_SIZE || turns.isBusy())
                .then();
    }

    /** Clusters one batch and returns the number of tickets processed. The latest come first, because they matter most. */
    Mono<Long> clusterBatch() {
        return places.directory().flatMap(directory -> findUnclustered()
                .concatMap(ticket -> clusterInTransaction(ticket, directory))
                .count());
    }

    private Flux<UnclusteredTicket> findUnclustered() {
        return sql.query(
                UnclusteredTicket.class,
                "select t.id, t.category, t.place_id, t.opened_at, t.words, t.summary from ticket t where t.issue_id is null and not t.words_forgotten order by t.id desc limit $1",
                BATCH_SIZE);
    }

    /** Clusters one ticket in its own transaction, so a failure does not block the others. */
    private Mono<Long> clusterInTransaction(UnclusteredTicket ticket, PlaceDirectory directory) {
        return transaction
                .transactional(tryLock().filter(mine -> mine).flatMap(mine -> cluster(ticket, directory)))
                .onErrorResume(problem -> {
                    log.warn("Ticket {} is taken for a problem of its own", ticket.id(), problem);
                    return nextIssueId()
                            .flatMap(issue -> assignIssue(ticket, issue))
                            .thenReturn(ticket.id());
                });
    }

    private Mono<Boolean> tryLock() {
        return sql.queryFirst(Boolean.class, "select pg_try_advisory_xact_lock($1)", LOCK);
    }

    private Mono<Long> cluster(UnclusteredTicket ticket, PlaceDirectory directory) {
        return candidates(ticket, directory)
                .collectList()
                // Comparing takes milliseconds and must not block the event loop.
                .publishOn(Schedulers.boundedElastic())
                .map(candidates -> issues(ticket, candidates))
                .flatMap(issues -> write(ticket, issues));
    }

    private List<Long> issues(UnclusteredTicket ticket, List<Candidate> candidates) {
        TextVector vector = vectors.of(ticket.words()).vector();
        List<IncrementalClustering.Member> members = candidates.stream()
                .map(each -> new IncrementalClustering.Member(
                        each.issue(), vectors.of(each.words()).vector()))
                .toList();
        return IncrementalClustering.assign(vector, members).groups();
    }

    /**
     * Returns tickets of the same category that are close in place and time. Tickets without a place are compared only with
     * each other.
     */
    private Flux<Candidate> candidates(UnclusteredTicket ticket, PlaceDirectory directory) {
        Place place =
                ticket.place() == null ? null : directory.place(ticket.place()).orElse(null);
        boolean spreads = comparison.affectsCompound(
                ticket.category(), vectors.of(ticket.words()).text());
        SqlParameters parameters = SqlParameters.of(ticket)
                .with("since", ticket.openedAt().minus(COMPARISON_WINDOW))
                .with("until", ticket.openedAt().plus(COMPARISON_WINDOW))
                .with("limit", MAX_CANDIDATES);
        return place == null
                ? sql.query(Candidate.class, CANDIDATES.formatted("t.place_id is null"), parameters)
                : sql.query(
                        Candidate.class,
                        CANDIDATES.formatted("t.place_id = any(:places::bigint[])"),
                        parameters.with("places", NearbyPlaces.of(place, directory, spreads)));
    }

    private Mono<Long> write(UnclusteredTicket ticket, List<Long> issues) {
        Mono<Long> issue = issues.isEmpty() ? nextIssueId() : Mono.just(issues.get(0));
        return issue.flatMap(found ->
                        assignIssue(ticket, found).filter(still -> still).flatMap(still -> merge(issues, found)))
                .thenReturn(ticket.id());
    }

    private Mono<Long> nextIssueId() {
        return sql.queryFirst(Long.class, "select nextval('issue_serial')");
    }

    /** Stores the issue, unless the ticket was corrected or its text erased in the meantime. */
    private Mono<Boolean> assignIssue(UnclusteredTicket ticket, long issue) {
        return sql.update(
                        """
                        update ticket set issue_id = $1
                        where id = $2 and issue_id is null and category = $3 and not words_forgotten
                          and place_id is not distinct from nullif($4, 0)""",
                        issue,
                        ticket.id(),
                        ticket.category(),
                        ticket.place() == null ? 0L : ticket.place().value())
                .map(rows -> rows == 1);
    }

    private Mono<Void> merge(List<Long> issues, long one) {
        return issues.size() < 2
                ? Mono.empty()
                : sql.execute(
                        "update ticket set issue_id = $1 where issue_id = any($2)", one, issues.toArray(Long[]::new));
    }
}
