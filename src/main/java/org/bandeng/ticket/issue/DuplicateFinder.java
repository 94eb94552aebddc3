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
import org.bandeng.dialog.HomeRepair;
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
            select t.id, t.issue_id, t.words, t.summary from ticket t
            where (t.issue_id is not null or t.id = any(:decided::bigint[]))
              and t.id <> :id and t.category = :category and t.status <> 'withdrawn'
              and not t.words_forgotten and t.opened_at between :since and :until and %s
            order by t.opened_at desc limit :limit""";

    /** Leaves out a ticket that was corrected or erased meanwhile. One that is being changed waits for the next run, so nothing deadlocks. */
    private static final String ASSIGN = """
            with unchanged as (
                select t.id, given.issue
                from unnest($1::bigint[], $2::bigint[], $3::text[], $4::bigint[]) given (id, issue, category, place)
                join ticket t on t.id = given.id and t.category = given.category and coalesce(t.place_id, 0) = given.place
                where t.issue_id is null and not t.words_forgotten
                for no key update of t skip locked)
            update ticket t set issue_id = unchanged.issue from unchanged where t.id = unchanged.id returning t.id""";

    private static final Write<TicketId> UNCLUSTER = Write.change(
            TicketId.class, "update ticket set issue_id = null from given where id = value and issue_id is not null");

    private final Sql sql;
    private final PlaceRepository places;
    private final Comparison comparison;
    private final TicketVectors vectors;
    private final TurnAdmission turns;
    private final TransactionalOperator transaction;

    /** @param spareIssue an unused id, in case the ticket is a problem of its own */
    private record UnclusteredTicket(
            long id,
            long spareIssue,
            String category,
            @Nullable PlaceId place,
            Instant openedAt,
            ComparedWords words) {}

    private record Candidate(long id, @Nullable Long issue, ComparedWords words) {}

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
        return places.directory()
                .flatMap(directory -> findUnclustered()
                        .collectList()
                        .flatMap(batch -> batch.isEmpty() ? Mono.just(0L) : clusterInTransaction(batch, directory)));
    }

    private Flux<UnclusteredTicket> findUnclustered() {
        return sql.query(
                UnclusteredTicket.class,
                "select t.id, nextval('issue_serial') as spare_issue, t.category, t.place_id, t.opened_at, t.words, t.summary from ticket t where t.issue_id is null and not t.words_forgotten order by t.id desc limit $1",
                BATCH_SIZE);
    }

    /** If the batch fails, its tickets are tried one by one, so that one of them does not block the others. */
    private Mono<Long> clusterInTransaction(List<UnclusteredTicket> batch, PlaceDirectory directory) {
        return transaction
                .transactional(tryLock().filter(mine -> mine).flatMap(mine -> cluster(batch, directory)))
                .defaultIfEmpty(0L)
                .onErrorResume(problem -> batch.size() == 1
                        ? leaveAlone(batch.get(0), problem)
                        : Flux.fromIterable(batch)
                                .concatMap(ticket -> clusterInTransaction(List.of(ticket), directory))
                                .reduce(0L, Long::sum));
    }

    private Mono<Long> leaveAlone(UnclusteredTicket ticket, Throwable problem) {
        log.warn("Ticket {} is taken for a problem of its own", ticket.id(), problem);
        PendingIssues pending = new PendingIssues();
        pending.add(ticket.id(), List.of(ticket.spareIssue()));
        return store(List.of(ticket), pending);
    }

    private Mono<Boolean> tryLock() {
        return sql.queryFirst(Boolean.class, "select pg_try_advisory_xact_lock($1)", LOCK);
    }

    /** Decides in memory and writes once. That saves round trips, and no ticket is locked during the comparisons. */
    private Mono<Long> cluster(List<UnclusteredTicket> batch, PlaceDirectory directory) {
        PendingIssues pending = new PendingIssues();
        return Flux.fromIterable(batch)
                .concatMap(ticket -> candidates(ticket, directory, pending)
                        .collectList()
                        // Comparing takes milliseconds and must not block the event loop.
                        .publishOn(Schedulers.boundedElastic())
                        .doOnNext(candidates -> pending.add(ticket.id(), issues(ticket, candidates, pending))))
                .then(Mono.defer(() -> store(batch, pending)));
    }

    private List<Long> issues(UnclusteredTicket ticket, List<Candidate> candidates, PendingIssues pending) {
        TextVector vector = vectors.of(ticket.words()).vector();
        List<IncrementalClustering.Member> members = candidates.stream()
                .map(each -> new IncrementalClustering.Member(
                        pending.currentIssue(each.id(), each.issue()),
                        vectors.of(each.words()).vector()))
                .toList();
        List<Long> issues = IncrementalClustering.assign(vector, members).groups();
        return issues.isEmpty() ? List.of(ticket.spareIssue()) : issues;
    }

    /**
     * Returns tickets of the same category that are close in place and time. Tickets without a place are compared only with
     * each other, and with nothing where they may be in different estates. A repair in a flat is a problem of its own.
     */
    private Flux<Candidate> candidates(UnclusteredTicket ticket, PlaceDirectory directory, PendingIssues pending) {
        Place place =
                ticket.place() == null ? null : directory.place(ticket.place()).orElse(null);
        if (HomeRepair.is(ticket.category()) || (place == null && directory.hasSeveralEstates())) {
            return Flux.empty();
        }
        boolean spreads = comparison.affectsCompound(
                ticket.category(), vectors.of(ticket.words()).text());
        SqlParameters parameters = SqlParameters.of(ticket)
                .with("since", ticket.openedAt().minus(COMPARISON_WINDOW))
                .with("until", ticket.openedAt().plus(COMPARISON_WINDOW))
                .with("decided", pending.tickets())
                .with("limit", MAX_CANDIDATES);
        return place == null
                ? sql.query(Candidate.class, CANDIDATES.formatted("t.place_id is null"), parameters)
                : sql.query(
                        Candidate.class,
                        CANDIDATES.formatted("t.place_id = any(:places::bigint[])"),
                        parameters.with("places", NearbyPlaces.of(place, directory, spreads)));
    }

    private Mono<Long> store(List<UnclusteredTicket> batch, PendingIssues pending) {
        return sql.query(
                        Long.class,
                        ASSIGN,
                        batch.stream().map(UnclusteredTicket::id).toList(),
                        batch.stream()
                                .map(ticket -> pending.chosenFor(ticket.id()))
                                .toList(),
                        batch.stream().map(UnclusteredTicket::category).toList(),
                        batch.stream()
                                .map(ticket -> ticket.place() == null
                                        ? 0L
                                        : ticket.place().value())
                                .toList())
                .collectList()
                .delayUntil(
                        stored -> Flux.fromIterable(pending.mergesBy(stored)).concatMap(this::merge))
                .map(stored -> (long) stored.size());
    }

    private Mono<Void> merge(List<Long> issues) {
        return sql.execute(
                "update ticket set issue_id = $1 where issue_id = any($2::bigint[])",
                issues.get(0),
                issues.subList(1, issues.size()));
    }
}
