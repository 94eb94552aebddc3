package org.bandeng.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.data.Batcher;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.data.StatusCount;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.json.JsonMapper;

/** Stores outgoing messages and their delivery status. */
@Repository
@RequiredArgsConstructor
public class Outbox {

    /** How long an unasked notice waits for a contact, unless it has a date of its own. */
    private static final Duration UNASKED_LIFETIME = Duration.ofDays(30);

    /** The SQL condition for deliveries that wait for an open route. */
    public static final String HELD =
            "(status = 'held' or status = 'pending' and channel is not null and template_id is null)";

    /**
     * Inserts the bot's replies to running webhook calls. Format it with a source of rows that have {@code resident}, {@code
     * message} (the one answered), {@code reply}, {@code kind}, {@code choices} and {@code at}. Such a reply gets a
     * delivery only if the call times out and {@link #pushNow} sends it.
     */
    public static final String PASSIVE_REPLIES = """
            replied as (
                insert into message (resident_id, direction, author, kind, content, choices, reply_to, created_at)
                select resident, 'out', 'bot', kind, reply, choices, message, at from %s where reply is not null
                returning id, reply_to)""";

    private final AccountChannels account;
    private final Sql sql;
    private final JsonMapper json;
    private final Clock clock;
    private final Batcher<Long, Long, Boolean> passiveReplies = new Batcher<>(id -> id, this::takeAsPassiveReplies);
    private final Sinks.Many<Priority> wakeUps = Sinks.many().unicast().onBackpressureBuffer();

    /**
     * Adds a message to the transcript and the outbox. Call it in the transaction of the change that it announces.
     *
     * @return the message's id; empty if the resident has been erased
     */
    public Mono<Long> put(OutgoingMessage message) {
        OutgoingMessage.Options options = message.options();
        StaffId staff = message.staff();
        Instant now = Instant.now(clock);
        return sql.queryFirst(
                        Long.class,
                        """
                        with known as (select id from resident where id = :resident and erased_at is null for key share),
                        written as (
                            insert into message (resident_id, direction, author, staff_id, kind, content, choices, notice, facts, ai_made,
                                media_id, ticket_id, event_id, reply_to, created_at)
                            select id, 'out', :author, :staff, :kind, :text, :choices, :notice, :facts::jsonb, :aiMade, :media, :ticket,
                                :event, :replyTo, :now from known
                            returning id, resident_id)
                        insert into delivery (message_id, resident_id, status, due_at, important, reserve, urgent)
                        select id, resident_id, 'pending', :due, :important, :reserve, :urgent from written
                        returning message_id""",
                        new SqlParameters()
                                .with("resident", message.resident())
                                .with("author", message.author())
                                .with("staff", staff)
                                .with("kind", message.kind())
                                .with("text", message.text())
                                .with("choices", message.storedChoices())
                                .with("notice", options.notice())
                                .with("facts", json.writeValueAsString(options.facts()))
                                .with("aiMade", options.aiMade())
                                .with("media", options.media())
                                .with("ticket", options.ticketId())
                                .with("event", options.eventId())
                                .with("replyTo", options.replyTo())
                                .with("important", options.important())
                                .with("reserve", message.priority().reserve())
                                .with("urgent", message.priority() == Priority.URGENT)
                                .with("now", now)
                                .with("due", now.plus(message.delay())))
                .flatMap(id ->
                        message.delay().isZero() ? wakeRelay(message.priority()).thenReturn(id) : Mono.just(id));
    }

    /**
     * Adds a notification for each resident who has WeChat, in one statement. Call it in the transaction of the change that it
     * announces.
     *
     * @param bystanders whether the residents get it only because they live at a place
     */
    Mono<Void> putAll(List<ResidentId> residents, Notification notification, boolean bystanders) {
        Notice notice = notification.notice();
        boolean unasked = Invitations.isUnasked(notice, bystanders);
        Instant expires =
                Objects.requireNonNullElse(notice.expiresAt(), clock.instant().plus(UNASKED_LIFETIME));
        ChatQuestion question = notice.question();
        String kind = notification.choices().isEmpty() ? "text" : "menu";
        return sql.update(
                        """
                        with known as (select id from resident where id = any(:residents) and %s for key share),
                        written as (
                            insert into message (resident_id, direction, author, kind, content, choices, notice, facts, created_at,
                            question, question_until)
                            select id, 'out', 'system', :kind, :text, :choices, :notice, :facts::jsonb, :now,
                            :question::jsonb, case when :question::text is not null then :until end from known
                            returning id, resident_id)
                        insert into delivery (message_id, resident_id, status, due_at, reserve, urgent, unasked, expires_at)
                        select id, resident_id, 'pending', :now, :reserve, :urgent, :unasked, :expires from written""".formatted(ResidentRepository.IN_WECHAT),
                        new SqlParameters()
                                .with(
                                        "residents",
                                        residents.stream()
                                                .map(ResidentId::value)
                                                .toArray(Long[]::new))
                                .with("kind", notice.confidential() ? "sealed" : kind)
                                .with("question", question == null ? null : json.writeValueAsString(question))
                                .with(
                                        "until",
                                        clock.instant().plus(question == null ? Duration.ZERO : question.lifetime()))
                                .with("reserve", notice.reserve())
                                .with("urgent", notice.priority() == Priority.URGENT)
                                .with("text", notification.text())
                                .with("choices", OutgoingMessage.serializeChoices(notification.choices()))
                                .with("notice", notice.name())
                                .with("facts", json.writeValueAsString(notice.facts()))
                                .with("unasked", unasked)
                                .with("expires", unasked ? expires : notice.expiresAt())
                                .with("now", clock.instant()))
                .filter(rows -> rows > 0)
                .flatMap(rows -> wakeRelay(notice.priority()));
    }

    /**
     * Claims a message as the response to a webhook call.
     *
     * @return true if it has not been pushed; a repeated call may claim it again
     */
    public Mono<Boolean> takeAsPassiveReply(long messageId) {
        return passiveReplies.add(messageId).defaultIfEmpty(false);
    }

    private Mono<Map<Long, Boolean>> takeAsPassiveReplies(List<Long> messages) {
        return sql.query(Long.class, """
                        with taken as (
                            update delivery set status = 'sent', channel = 'passive', sent_at = $1
                            where message_id = any($2) and (status = 'pending' and channel is null or channel = 'passive')
                            returning message_id)
                        select message_id from taken
                        union all select id from message where id = any($2) and not exists (select 1 from delivery where message_id = id)""", clock.instant(), messages.toArray(Long[]::new))
                .collectMap(id -> id, id -> true);
    }

    /** Pushes a reply whose webhook call has timed out. */
    public Mono<Void> pushNow(long messageId) {
        return sql.update("""
                        insert into delivery as d (message_id, resident_id, status, due_at)
                        select id, resident_id, 'pending', $1 from message where id = $2
                        on conflict (message_id) do update set status = 'pending', channel = null, sent_at = null, due_at = $1
                        where d.status = 'pending' and d.channel is null or d.channel = 'passive'""", clock.instant(), messageId)
                .filter(rows -> rows > 0)
                .flatMap(rows -> wakeRelay(Priority.URGENT));
    }

    /** Returns whether an earlier reply to the resident is about to be pushed. One that has failed before does not count. */
    public Mono<Boolean> isBehindPushedReply(ResidentId resident, long messageId) {
        return sql.queryFirst(Boolean.class, """
                select exists (select 1 from delivery d join message m on m.id = d.message_id
                    where d.resident_id = $1 and d.message_id < $2 and m.reply_to is not null
                      and d.status in ('pending', 'sending') and d.problem is null and d.due_at <= $3)""", resident, messageId, clock.instant());
    }

    /**
     * Releases a resident's held messages after a route has opened. Drops those that are out of date. If the account may only
     * reply, they stay held for the reply to carry them.
     */
    public Mono<Void> releaseHeld(ResidentId resident) {
        return sql.execute("""
                        with expired as (
                            delete from delivery where resident_id = $1 and status = 'held' and expires_at < $2 returning message_id)
                        update message set kind = 'sealed', question = null, question_until = null
                        where id in (select message_id from expired)""", resident, clock.instant())
                .then(
                        account.onlyReplies()
                                ? Mono.empty()
                                : makePending("resident_id = :id and " + HELD, resident.value()));
    }

    /** Releases the held messages of all who can be written to now, after the account has got the right to do so. */
    public Mono<Void> releaseForOpenWindows() {
        return sql.execute("""
                        update delivery set status = 'pending', due_at = $1, attempts = 0 where status = 'held' and not unasked
                            and resident_id in (select resident_id from service_window where until > $1 and remaining > 0)""", clock.instant()).then(wakeRelay(Priority.URGENT));
    }

    /** Resends a failed, unconfirmed or held message at the request of staff. */
    public Mono<Void> sendAgain(ResidentId resident, long messageId) {
        return makePending(
                "message_id = :id and resident_id = %d and status in ('failed', 'unconfirmed', 'held')"
                        .formatted(resident.value()),
                messageId);
    }

    /** Makes all scheduled retries due now, after an outage has ended. */
    public Mono<Void> retryNow() {
        return sql.execute(
                        "update delivery set due_at = $1 where status = 'pending' and channel is not null",
                        clock.instant())
                .then(wakeRelay(Priority.URGENT));
    }

    private Mono<Void> makePending(String which, long id) {
        return sql.update(
                        "update delivery set status = 'pending', due_at = :now, attempts = 0, template_id = null, template_since = null where "
                                + which,
                        new SqlParameters().with("now", clock.instant()).with("id", id))
                .filter(rows -> rows > 0)
                .flatMap(rows -> wakeRelay(Priority.URGENT));
    }

    /** Wakes the relay after the commit, or at once if there is no transaction. */
    private Mono<Void> wakeRelay(Priority priority) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> transaction.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public Mono<Void> afterCommit() {
                        return Mono.fromRunnable(() -> wake(priority));
                    }
                }))
                .then()
                .onErrorResume(NoTransactionException.class, none -> Mono.fromRunnable(() -> wake(priority)));
    }

    /** Makes the relay look for due messages of this priority and below. */
    void wake(Priority priority) {
        wakeUps.emitNext(priority, Sinks.EmitFailureHandler.busyLooping(Duration.ofSeconds(1)));
    }

    /** Emits the highest priority that may have become due in this instance. Allows only one subscriber. */
    Flux<Priority> wakeUps() {
        return wakeUps.asFlux();
    }

    /** Holds a message that WeChat accepted but then reported as undelivered. */
    Mono<Void> markUndelivered(long messageId, String problem) {
        return sql.execute("""
                        update delivery set status = 'held', problem = $1
                        where message_id = $2 and status in ('sent', 'unconfirmed')""", problem, messageId);
    }

    /** Counts the messages that have not arrived, by status. An invitation that waits for a contact is no fault. */
    public Flux<StatusCount> countUnsent() {
        return sql.query(
                StatusCount.class,
                "select status, count(*) from delivery where status <> 'sent' and not (unasked and status = 'held') group by status");
    }
}
