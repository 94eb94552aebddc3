package org.bandeng.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.data.Batcher;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.data.StatusCount;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.data.UnitOfWork;
import org.bandeng.data.Write;
import org.bandeng.notification.broadcast.Invitations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.json.JsonMapper;

/** Stores outgoing messages and their delivery status. */
@Repository
public class Outbox {

    /** How long an unasked notice waits for a contact, unless it has a date of its own. */
    private static final Duration UNASKED_LIFETIME = Duration.ofDays(30);

    /** The SQL condition for deliveries that wait for an open route. */
    public static final String HELD =
            "(status = 'held' or status = 'pending' and channel is not null and template_id is null)";

    /** The SQL condition for a delivery {@code d} that its recipient may have read. WeChat shows a message before it answers us. */
    public static final String ARRIVED =
            "(d.status in ('sent', 'unconfirmed') or d.status = 'sending' and d.channel is not null)";

    /**
     * The SQL expression for the time when a message {@code m} with the delivery {@code d} reached its recipient. Without WeChat's
     * answer it is the start of our call, because a held message may have been written long before.
     */
    public static final String ARRIVED_AT = """
            coalesce(d.sent_at, (select max(started_at) from delivery_attempt
                where message_id = d.message_id and d.status in ('sending', 'unconfirmed')), m.created_at)""";

    /** The problem of a message that was dropped, because it was no longer true. */
    public static final String OUTDATED = "it was outdated before it could be sent";

    /**
     * Inserts the bot's replies to running webhook calls. Format it with a source of rows that have {@code resident}, {@code
     * message} (the one answered), {@code reply}, {@code kind}, {@code choices} and {@code at}. Such a reply gets a
     * delivery only if the call times out or WeChat repeats it.
     */
    public static final String PASSIVE_REPLIES = """
            replied as (
                insert into message (resident_id, direction, author, kind, content, choices, reply_to, created_at)
                select resident, 'out', 'bot', kind, reply, choices, message, at from %s where reply is not null
                returning id, reply_to)""";

    static final Write<Row> PUT = Write.change(Row.class, """
            with known as (
                select given.*, nextval('message_id_seq') as id from given join resident r on r.id = given.resident
                where r.erased_at is null for key share of r),
            written as (
                insert into message (id, resident_id, direction, author, staff_id, kind, content, choices, notice, facts, ai_made,
                                     media_id, ticket_id, event_id, reply_to, created_at) overriding system value
                select id, resident, 'out', author, staff, kind, text, choices, notice, facts::jsonb, ai_made, media, ticket,
                       (select e.id from ticket_event e where e.ticket_id = ticket and e.version = known.version),
                       reply_to, at from known)
            insert into delivery (message_id, resident_id, status, due_at, important, reserve, urgent)
            select id, resident, 'pending', due, important, reserve, urgent from known""");

    private static final Write<Release> RELEASE = Write.change(Release.class, """
            with expired as (
                delete from delivery using given where resident_id = resident and status = 'held' and expires_at < at
                returning message_id),
            sealed as (
                update message set kind = 'sealed', question = null, question_until = null
                where id in (select message_id from expired))
            update delivery set status = 'pending', due_at = at, attempts = 0, template_id = null, template_since = null
            from given where resident_id = resident and pushes and message_id not in (select message_id from expired) and\s""" + HELD);

    private final AccountChannels account;
    private final Sql sql;
    private final JsonMapper json;
    private final Clock clock;
    private final Batcher<Long, Long, Boolean> passiveReplies;

    /** Keeps its signals while the relay is stopped. */
    private final Sinks.Many<Priority> wakeUps =
            Sinks.many().multicast().onBackpressureBuffer(Integer.MAX_VALUE, false);

    Outbox(AccountChannels account, Sql sql, JsonMapper json, StoreTimeouts timeouts, Clock clock) {
        this.account = account;
        this.sql = sql;
        this.json = json;
        this.clock = clock;
        this.passiveReplies = new Batcher<>(timeouts.batch(), id -> id, this::takeAsPassiveReplies);
    }

    /** A message and its delivery, as they are stored. */
    record Row(
            ResidentId resident,
            OutgoingMessage.Author author,
            @Nullable StaffId staff,
            String kind,
            String text,
            @Nullable String choices,
            String notice,
            String facts,
            boolean aiMade,
            @Nullable Long media,
            @Nullable Long ticket,
            @Nullable Integer version,
            @Nullable Long replyTo,
            boolean important,
            int reserve,
            boolean urgent,
            Instant at,
            Instant due) {}

    private record Release(ResidentId resident, boolean pushes, Instant at) {}

    /**
     * Adds a message to the transcript and the outbox, unless the resident has been erased. Call it in the transaction of the change
     * that it announces.
     */
    public Mono<Void> put(OutgoingMessage message) {
        OutgoingMessage.Options options = message.options();
        Instant now = Instant.now(clock);
        Row row = new Row(
                message.resident(),
                message.author(),
                message.staff(),
                message.kind(),
                message.text(),
                message.storedChoices(),
                options.notice(),
                json.writeValueAsString(options.facts()),
                options.aiMade(),
                options.media(),
                options.ticketId(),
                options.version(),
                options.replyTo(),
                options.important(),
                message.priority().reserve(),
                message.priority() == Priority.URGENT,
                now,
                now.plus(message.delay()));
        return sql.write(PUT, row).then(message.delay().isZero() ? wakeRelay(message.priority()) : Mono.empty());
    }

    /**
     * Adds a notification for each resident who has WeChat, in one statement. Call it in the transaction of the change that it
     * announces.
     *
     * @param bystanders whether the residents get it only because they live at a place
     */
    public Mono<Void> putAll(List<ResidentId> residents, Notification notification, boolean bystanders) {
        Notice notice = notification.notice();
        boolean unasked = Invitations.isUnasked(notice, bystanders);
        Instant expires =
                Objects.requireNonNullElse(notice.expiresAt(), clock.instant().plus(UNASKED_LIFETIME));
        ChatQuestion question = notice.question();
        String kind = notification.choices().isEmpty() ? "text" : "menu";
        return sql.update(
                        """
                        with known as (select id from resident where id = any(:residents) and %s and not (:local and moved_away)
                    and not (:unasked and exists (select 1 from opt_out where resident_id = resident.id)) for key share),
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
                                .with("local", bystanders || unasked)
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
                        insert into delivery as d (message_id, resident_id, status, channel, due_at, sent_at)
                        select m.id, r.id, 'sent', 'passive', $1, $1 from message m join resident r on r.id = m.resident_id
                        where m.id = any($2) and r.erased_at is null for key share of r
                        on conflict (message_id) do update set status = 'sent', channel = 'passive', sent_at = $1
                        where d.status = 'pending' and d.channel is null or d.channel = 'passive'
                        returning message_id""", clock.instant(), messages.toArray(Long[]::new))
                .collectMap(id -> id, id -> true);
    }

    /**
     * Pushes a reply whose webhook call has timed out.
     *
     * @param urgent whether the resident is in danger
     * @param claimed whether it was this call that {@link #takeAsPassiveReply claimed} it. If another has, that one delivers it
     */
    public Mono<Void> pushNow(long messageId, boolean urgent, boolean claimed) {
        return sql.update("""
                        insert into delivery as d (message_id, resident_id, status, due_at, urgent)
                        select id, resident_id, 'pending', $1, $3 from message where id = $2
                        on conflict (message_id) do update set status = 'pending', channel = null, sent_at = null, due_at = $1,
                            urgent = d.urgent or $3
                        where d.status = 'pending' and d.channel is null or $4 and d.channel = 'passive'""", clock.instant(), messageId, urgent, claimed)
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
     * Releases a resident's held messages after a route has opened. Drops those that are out of date. If nothing can be
     * pushed, they stay held for the reply to carry them.
     */
    public Mono<Void> releaseHeld(ResidentId resident) {
        return release(resident, !account.carriesInReplies());
    }

    /** Releases what a reply has not carried, so that it is pushed once WeChat accepts messages again. */
    public Mono<Void> releaseUncarried(ResidentId resident) {
        return account.onlyReplies() ? Mono.empty() : release(resident, true);
    }

    private Mono<Void> release(ResidentId resident, boolean pushes) {
        return sql.write(RELEASE, new Release(resident, pushes, clock.instant()))
                .then(pushes ? wakeRelay(Priority.URGENT) : Mono.empty());
    }

    /** Releases the held messages of all who can be written to now, after the account has got the right to do so. */
    public Mono<Void> releaseForOpenWindows() {
        return sql.execute("""
                        update delivery set status = 'pending', due_at = $1, attempts = 0 where status = 'held' and not unasked
                            and resident_id in (select resident_id from service_window where until > $1 and remaining > 0)""", clock.instant()).then(wakeRelay(Priority.URGENT));
    }

    /** Resends a failed, unconfirmed or held message at the request of staff. */
    public Mono<Void> sendAgain(ResidentId resident, long messageId) {
        return sql.execute("""
                update delivery set status = 'pending', due_at = $3, attempts = 0, template_id = null, template_since = null
                where message_id = $2 and resident_id = $1 and status in ('failed', 'unconfirmed', 'held')""", resident, messageId, clock.instant()).then(wakeRelay(Priority.URGENT));
    }

    /** Makes all scheduled retries due now, after an outage has ended. */
    public Mono<Void> retryNow() {
        return sql.execute(
                        "update delivery set due_at = $1 where status = 'pending' and channel is not null",
                        clock.instant())
                .then(wakeRelay(Priority.URGENT));
    }

    /** Records the due messages of invented people as sent, without sending them. */
    public Mono<Void> markSent(String openIdPrefix) {
        return sql.execute("""
                update delivery d set status = 'sent', channel = 'service', attempts = 1, sent_at = $2 from resident r
                where r.id = d.resident_id and d.status = 'pending' and d.due_at <= $2 and starts_with(r.open_id, $1)""", openIdPrefix, clock.instant());
    }

    /** Wakes the relay after the commit, or at once if there is no transaction. */
    private Mono<Void> wakeRelay(Priority priority) {
        return UnitOfWork.afterCommit(() -> wake(priority));
    }

    /** Makes the relay look for due messages of this priority and below. */
    void wake(Priority priority) {
        wakeUps.emitNext(priority, Sinks.EmitFailureHandler.busyLooping(Duration.ofSeconds(1)));
    }

    /** Emits the highest priority that may have become due in this instance. */
    Flux<Priority> wakeUps() {
        return wakeUps.asFlux();
    }

    /** Holds a message that WeChat accepted but then reported as undelivered. */
    Mono<Void> markUndelivered(long messageId, String problem) {
        return sql.execute("""
                        with unseen as (update message set facts = facts - 'card' where id = $2)
                        update delivery set status = 'held', problem = $1
                        where message_id = $2 and status in ('sent', 'unconfirmed')""", problem, messageId);
    }

    /** Counts the messages that have not arrived, by status. An invitation that waits for a contact is no fault, nor is an outdated notice. */
    public Flux<StatusCount> countUnsent() {
        return sql.query(StatusCount.class, """
                select status, count(*) from delivery
                where status <> 'sent' and not (unasked and status = 'held') and problem is distinct from $1 group by status""", OUTDATED);
    }
}
