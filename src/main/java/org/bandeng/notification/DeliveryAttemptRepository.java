package org.bandeng.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.notification.staff.StaffMessages;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores every delivery attempt and its outcome. */
@Repository
@RequiredArgsConstructor
public class DeliveryAttemptRepository {

    private static final Duration REPORT_RETRY_DELAY = Duration.ofMillis(500);

    private final Sql sql;
    private final Outbox outbox;
    private final DeliveryQueue queue;
    private final MessageQuota messageQuota;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /**
     * A delivery attempt.
     *
     * @param outcome the name of a {@link Delivery.Outcome}, or {@code arrived}; null if the attempt is running or the
     *     application stopped during it
     */
    public record Attempt(
            Channel channel, Instant startedAt, @Nullable String outcome, String problem) {}

    /** Returns the attempts for a resident's message, in order. */
    public Flux<Attempt> findByMessage(ResidentId resident, long messageId) {
        return sql.query(Attempt.class, """
                        select a.channel, a.started_at, a.outcome, a.problem
                        from delivery_attempt a join delivery d on d.message_id = a.message_id
                        where a.message_id = $1 and d.resident_id = $2 order by a.id""", messageId, resident);
    }

    /**
     * Atomically consumes one message of the route's quota and records the start of an attempt.
     *
     * @param leavesLast whether the last customer-service message is kept for an alarm
     * @return the attempt's id; empty if the quota is used up
     */
    Mono<Long> begin(PendingMessage message, DeliveryRoute route, boolean leavesLast) {
        Mono<Long> attempt = (leavesLast ? messageQuota.hasExactly(1, message.resident()) : Mono.just(false))
                .filter(last -> !last)
                .flatMap(any -> messageQuota.consume(message.resident(), route))
                .filter(taken -> taken)
                .flatMap(taken -> queue.beginAttempt(message, route));
        boolean hasQuota = route.channel() == Channel.SERVICE || route.channel() == Channel.SUBSCRIBE;
        return hasQuota ? transaction.transactional(attempt) : attempt;
    }

    Mono<Void> end(long attempt, Delivery.Outcome outcome) {
        String platformId = outcome instanceof Delivery.Outcome.Sent sent
                        && !sent.platformId().isEmpty()
                ? sent.platformId()
                : null;
        return sql.execute("""
                        update delivery_attempt set ended_at = $1, outcome = $2, problem = $3,
                            platform_id = $4
                        where id = $5""", clock.instant(), storedName(outcome), outcome.problem(), platformId, attempt);
    }

    private static String storedName(Delivery.Outcome outcome) {
        if (outcome instanceof Delivery.Outcome.MenuRefused) {
            return "failed";
        }
        return outcome instanceof Delivery.Outcome.InReview
                ? "unconfirmed"
                : outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /**
     * Applies WeChat's delivery report for a message that it had accepted.
     *
     * @param problem empty if the message arrived
     * @param refused whether the resident refuses messages with that template
     */
    public Mono<Void> applyReport(ResidentId resident, String platformId, String problem, boolean refused) {
        // The report may arrive before the response to the send call is stored.
        return storeReport(resident, platformId, problem)
                .switchIfEmpty(Flux.defer(
                        () -> Mono.delay(REPORT_RETRY_DELAY).thenMany(storeReport(resident, platformId, problem))))
                .filter(each -> !problem.isEmpty())
                .concatMap(each -> outbox.markUndelivered(each.messageId, problem)
                        .then(createHomeVisitIfImportant(each.messageId))
                        .then(refused ? messageQuota.recordConsent(resident, each.templateId, false) : Mono.empty()))
                .then();
    }

    private Flux<Reported> storeReport(ResidentId resident, String platformId, String problem) {
        return sql.query(Reported.class, """
                        update delivery_attempt a set outcome = case when $1 = '' then 'arrived' else 'failed' end,
                            problem = $1
                        from delivery d where d.message_id = a.message_id and d.resident_id = $2
                            and a.platform_id = $3
                        returning a.message_id, a.template_id""", problem, resident, platformId);
    }

    private Mono<Void> createHomeVisitIfImportant(long messageId) {
        return sql.execute("""
                        insert into home_visit_task (message_id, resident_id, created_at)
                        select message_id, resident_id, $1 from delivery
                        where message_id = $2 and important and status = 'held'
                        on conflict (message_id) do update set done_at = null where home_visit_task.staff_id is null""", clock.instant(), messageId);
    }

    private record Reported(long messageId, String templateId) {}

    /** Returns the problem of the latest attempt through 企业微信, if it was made since a time and concerns everybody. */
    public Mono<String> lastRefusalOfWeCom(Instant since) {
        return sql.queryFirst(String.class, """
                select problem from (
                    select * from delivery_attempt where channel = 'wecom' and outcome is not null order by id desc limit 1) latest
                where outcome = 'unavailable' and started_at > $1""", since);
    }

    /** An attempt through 企业微信. The problem is empty if there was none. */
    public record AppMessage(StaffId staff, Instant startedAt, String problem) {}

    /** Returns the latest finished attempts through 企业微信, newest first. */
    public Flux<AppMessage> latestAppMessages(int limit) {
        return sql.query(AppMessage.class, """
                select (m.facts ->> $1)::bigint as staff_id, a.started_at, a.problem
                from delivery_attempt a join message m on m.id = a.message_id
                where a.channel = 'wecom' and a.outcome is not null and m.facts ->> $1 is not null order by a.id desc limit $2""", StaffMessages.RECIPIENT, limit);
    }
}
