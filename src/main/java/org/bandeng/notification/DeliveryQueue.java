package org.bandeng.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The relay's side of the outbox. A sender holds a short lease on its message. The attempt number is the lease's fencing
 * token, so a sender that has lost its lease starts no further call.
 */
@Repository
@RequiredArgsConstructor
class DeliveryQueue {

    /** An interrupted send is noticed after this time. A sender renews the lease while it waits for WeChat. */
    static final Duration LEASE = Duration.ofSeconds(15);

    /** WeChat drops duplicate template messages for 10 minutes ("模板消息 client_msg_id", WeChat docs). */
    private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(8);

    /** A message whose sender fails again and again must not block the resident's later messages for ever. */
    private static final int MOST_RECOVERIES = 20;

    private static final TypeReference<Map<String, String>> FACTS = new TypeReference<>() {};

    private static final String CLAIM = """
            with due as (select d.message_id from delivery d where d.status = 'pending' and d.due_at <= $1 and %s
                limit $2 for update skip locked),
            claimed as (
                update delivery d set status = 'sending', attempts = attempts + 1, claimed_until = $3
                from due where d.message_id = due.message_id returning d.*)
            select c.message_id, c.resident_id, r.open_id, m.notice, m.facts::text as facts, m.content, m.choices, m.media_id,
                m.ai_made, c.important, coalesce(c.template_id, '') as template_id, c.attempts, c.reserve, c.urgent,
                c.unasked, c.problem is not null as waited,
                   c.problem is not null or coalesce(c.expires_at < $1, false) or m.created_at < $4
                       or m.ticket_id is not null and m.created_at < $1 - interval '5 seconds' as late
            from claimed c join resident r on r.id = c.resident_id join message m on m.id = c.message_id
            order by c.message_id""";

    private static final String CLAIM_URGENT = CLAIM.formatted("d.urgent order by d.due_at");

    /**
     * A message that waits for a paused API lets a new one try once, because that one may have another route.
     * One that has waited lets the urgent messages go first.
     */
    private static final String CLAIM_ORDINARY = CLAIM.formatted("""
            not d.urgent and not exists (
                select 1 from delivery earlier where earlier.resident_id = d.resident_id
                    and (earlier.unasked, earlier.message_id) < (d.unasked, d.message_id) and earlier.status in ('pending', 'sending')
                    and not (d.channel is null and earlier.status = 'pending' and earlier.attempts > 0 and coalesce((
                        select outcome = 'unavailable' from delivery_attempt
                        where message_id = earlier.message_id order by id desc limit 1), false)))
            and (d.problem is null or not exists (
                select 1 from delivery alarm where alarm.resident_id = d.resident_id and alarm.urgent
                    and alarm.status in ('pending', 'sending') and alarm.due_at <= $1))
            order by d.unasked, d.due_at""");

    private static final String RECOVER = """
            with lapsed as (
                select d.message_id, case
                    when d.urgent then 'pending'
                    when last.outcome in ('sent', 'arrived') then 'sent'
                    when d.template_id is not null then case when d.template_since > $2 then 'pending' else 'unconfirmed' end
                    when last.id is not null and coalesce(last.outcome, 'unconfirmed') = 'unconfirmed' then 'unconfirmed'
                    when d.attempts < $3 then 'pending' else 'unconfirmed' end as status
                from delivery d left join lateral (
                    select id, outcome from delivery_attempt where message_id = d.message_id order by id desc limit 1) last on true
                where d.status = 'sending' and d.claimed_until < $1
                    or d.status = 'pending' and d.template_since <= $2 and not d.urgent
                for update of d skip locked),
            recovered as (
                update delivery d set status = lapsed.status, due_at = $1, claimed_until = null,
                    sent_at = case when lapsed.status = 'sent' then $1 end,
                    problem = case when lapsed.status <> 'sent' then 'sending was interrupted' end
                from lapsed where d.message_id = lapsed.message_id returning d.*),
            -- The interrupted call may have taken the last message of the quota. If it arrived, WeChat refuses the repeat.
            refunded as (
                update service_window set remaining = 1 where remaining = 0 and until > $1
                    and resident_id in (select resident_id from recovered where urgent and channel = 'service')),
            visits as (
                insert into home_visit_task (message_id, resident_id, created_at)
                select message_id, resident_id, $1 from recovered where important and status = 'unconfirmed'
                on conflict (message_id) do update set done_at = null where home_visit_task.staff_id is null)
            select count(*) from recovered where status = 'unconfirmed'""";

    private final Sql sql;
    private final JsonMapper json;
    private final Clock clock;

    /** Claims due urgent messages, whatever else waits for their recipients. */
    Flux<PendingMessage> claimUrgent(int limit) {
        return claim(CLAIM_URGENT, limit);
    }

    /** Claims other due messages, invitations last. Takes one per resident to preserve their order. */
    Flux<PendingMessage> claimOrdinary(int limit) {
        return claim(CLAIM_ORDINARY, limit);
    }

    private Flux<PendingMessage> claim(String statement, int limit) {
        return Flux.defer(() -> {
                    Instant now = clock.instant();
                    Instant today =
                            LocalDate.now(clock).atStartOfDay(clock.getZone()).toInstant();
                    return sql.query(Row.class, statement, now, limit, now.plus(LEASE), today);
                })
                .map(row -> row.toMessage(json));
    }

    /**
     * Recovers messages whose sender crashed or lost the database. A message is sent again if it is urgent, if no call was
     * under way, or if WeChat still detects duplicates. Staff decide about all others.
     *
     * @return the number of messages left to staff
     */
    Mono<Long> recoverExpiredClaims() {
        return Mono.defer(() -> {
            Instant now = clock.instant();
            return sql.queryFirst(Long.class, RECOVER, now, now.minus(DEDUPLICATION_WINDOW), MOST_RECOVERIES);
        });
    }

    /** Gives a claimed urgent message back as an ordinary one. */
    Mono<Void> makeOrdinary(PendingMessage message) {
        return sql.execute("""
                update delivery set urgent = false, status = 'pending', claimed_until = null
                where message_id = $1 and attempts = $2 and status = 'sending'""", message.messageId(), message.attempt());
    }

    Mono<Void> renewLease(PendingMessage message) {
        return sql.execute(
                "update delivery set claimed_until = $1 where message_id = $2 and attempts = $3 and status = 'sending'",
                clock.instant().plus(LEASE),
                message.messageId(),
                message.attempt());
    }

    /** Records the route that a message is about to use, and returns the id of that attempt. Fails if the sender has lost its lease. */
    Mono<Long> beginAttempt(PendingMessage message, DeliveryRoute route) {
        Instant now = clock.instant();
        return sql.queryFirst(
                        Long.class,
                        """
                with routed as (
                    update delivery set channel = $3, claimed_until = $6, template_id = case when $3 = 'template' then $4 end,
                        template_since = case when $3 = 'template' then coalesce(template_since, $5) end
                    where message_id = $1 and attempts = $2 and status = 'sending' returning message_id)
                insert into delivery_attempt (message_id, channel, template_id, started_at)
                select message_id, $3, $4, $5 from routed returning id""",
                        message.messageId(),
                        message.attempt(),
                        route.channel().code(),
                        route.templateId(),
                        now,
                        now.plus(LEASE))
                .switchIfEmpty(Mono.error(() ->
                        new IllegalStateException("The lease of message %d has ended".formatted(message.messageId()))));
    }

    /** Stores a message's status. A success that is stored late corrects what the recovery had to assume. */
    Mono<Void> recordResult(PendingMessage message, SendResult result) {
        Instant now = clock.instant();
        return sql.execute(
                """
                update delivery set status = :status, problem = nullif(:problem, ''), due_at = :due,
                    template_id = nullif(:template_id, ''),
                    template_since = case when :template_id = '' then null else template_since end,
                    sent_at = case when :status = 'sent' then :now else sent_at end, claimed_until = null
                where message_id = :id and attempts = :attempt
                    and (status = 'sending' or :status = 'sent' and status in ('pending', 'unconfirmed'))""",
                SqlParameters.of(result)
                        .with("due", now.plus(result.after()))
                        .with("now", now)
                        .with("id", message.messageId())
                        .with("attempt", message.attempt()));
    }

    private record Row(
            long message,
            ResidentId resident,
            OpenId openId,
            String notice,
            String facts,
            String content,
            @Nullable String choices,
            @Nullable Long media,
            boolean aiMade,
            boolean important,
            String template,
            int attempts,
            int reserve,
            boolean urgent,
            boolean unasked,
            boolean waited,
            boolean late) {

        PendingMessage toMessage(JsonMapper json) {
            Priority ordinary = reserve > 0 ? Priority.LOW : Priority.NORMAL;
            return new PendingMessage(
                    message,
                    resident,
                    openId,
                    notice,
                    json.readValue(facts, FACTS),
                    content,
                    PendingMessage.choices(choices),
                    media,
                    aiMade,
                    important,
                    template,
                    attempts,
                    urgent ? Priority.URGENT : ordinary,
                    unasked,
                    waited,
                    late);
        }
    }
}
