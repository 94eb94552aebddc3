package org.bandeng.notification;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks a message that has waited, just before it goes out on any route. A notice that has expired or is no longer true is dropped,
 * and any other is brought up to date. What staff have written is neither dropped nor changed.
 */
@Repository
@RequiredArgsConstructor
class LateMessages {

    private static final DateTimeFormatter WRITTEN = DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT);

    private final Sql sql;

    /** Lazy, because the ticket package depends on the outbox. */
    private final ObjectProvider<TicketNoticeReview> tickets;

    private final NoticeSource texts;
    private final TransactionalOperator transaction;
    private final JsonMapper json;
    private final Clock clock;

    /** Returns a claimed message as it may be pushed now; empty if it was dropped. */
    Mono<PendingMessage> check(PendingMessage message) {
        if (!message.late()) {
            return Mono.just(message);
        }
        return find(message.messageId())
                .flatMap(row -> check(row)
                        .map(now -> message.asNotice(now.name(), now.facts())
                                .withText(
                                        isFromEarlierDay(row) && RelativeDays.occurIn(now.text())
                                                ? withTime(now.text(), row.createdAt, false)
                                                : now.text())));
    }

    /** Checks the messages whose delivery {@code d} meets a condition, in the order of a reply, until enough of them have passed. */
    Mono<Void> checkFirst(int enough, String condition, SqlParameters parameters) {
        return find(condition, parameters)
                .concatMap(this::check, 0)
                .take(enough)
                .then();
    }

    /** A person's 明天 is true for the time of writing, so the reader needs that time. */
    String withTime(String text, Instant written, boolean aiMade) {
        String time = LocalDateTime.ofInstant(written, clock.getZone()).format(WRITTEN);
        return texts.notices().render(aiMade ? "held-ai-made" : "held", Map.of("time", time, "text", text));
    }

    private Mono<Row> find(long id) {
        return find("d.message_id = :id", new SqlParameters().with("id", id)).next();
    }

    private Flux<Row> find(String condition, SqlParameters parameters) {
        return sql.query(Row.class, """
                        select m.id, m.resident_id, m.author, m.notice, m.facts::text as facts, m.content, m.ticket_id, m.event_id,
                               m.created_at, d.expires_at, d.important, array(
                                   select n.notice from message n join delivery e on e.message_id = n.id
                                   where n.ticket_id = m.ticket_id and n.resident_id = m.resident_id and n.id > m.id
                                     and n.author = 'system' and n.media_id is null and e.status <> 'failed') as later
                        from delivery d join message m on m.id = d.message_id where %s order by d.urgent desc, d.unasked, m.id""".formatted(condition), parameters)
                .collectList()
                .flatMapIterable(rows -> rows);
    }

    /** An important message has a task for staff, who judge it themselves. */
    private Mono<WaitingNotice> check(Row row) {
        WaitingNotice written = row.toNotice(json);
        if (row.expiresAt != null && row.expiresAt.isBefore(clock.instant())) {
            return expire(row).then(Mono.empty());
        }
        if (!row.author.equals("system") || row.important) {
            return Mono.just(written);
        }
        // The values that the review puts in are worded for today, and all others for the day of writing.
        WaitingNotice dated = isFromEarlierDay(row) ? written.withDates(dayOf(row)) : written;
        return (row.ticketId == null ? Mono.just(dated) : tickets.getObject().review(dated))
                .map(now -> isFromEarlierDay(row) ? now.withDates(LocalDate.now(clock)) : now)
                .delayUntil(now -> now.equals(written) ? Mono.empty() : store(row, now))
                .switchIfEmpty(Mono.defer(() -> drop(row.id).then(Mono.empty())));
    }

    private boolean isFromEarlierDay(Row row) {
        return dayOf(row).isBefore(LocalDate.now(clock));
    }

    private LocalDate dayOf(Row row) {
        return LocalDate.ofInstant(row.createdAt, clock.getZone());
    }

    /** A message that was erased meanwhile stays so. */
    private Mono<Void> store(Row row, WaitingNotice now) {
        return sql.execute(
                "update message set notice = $2, content = $3, facts = $4::jsonb where id = $1 and content = $5",
                row.id,
                now.name(),
                now.text(),
                json.writeValueAsString(now.facts()),
                row.content);
    }

    private Mono<Void> expire(Row row) {
        return sql.execute("""
                with expired as (
                    delete from delivery where message_id = $1 and status in ('pending', 'sending', 'held') returning message_id)
                update message set kind = 'sealed', question = null, question_until = null
                where id in (select message_id from expired)""", row.id);
    }

    /** A template message whose answer was lost may have arrived. */
    private Mono<Void> drop(long id) {
        return sql.update("""
                        update delivery set status = case when template_id is null then 'failed' else 'unconfirmed' end,
                            problem = $2, claimed_until = null
                        where message_id = $1 and status in ('pending', 'sending', 'held')""", id, Outbox.OUTDATED)
                .filter(rows -> rows > 0)
                // Read again, because an earlier notice of the same batch may have been replaced since.
                .flatMap(rows -> find(id))
                .flatMap(row -> tickets.getObject().replace(row.toNotice(json)))
                .as(transaction::transactional);
    }

    private record Row(
            long id,
            ResidentId resident,
            String author,
            String notice,
            String facts,
            String content,
            @Nullable Long ticketId,
            @Nullable Long eventId,
            Instant createdAt,
            @Nullable Instant expiresAt,
            boolean important,
            List<String> later) {

        WaitingNotice toNotice(JsonMapper json) {
            Map<String, String> values = json.readValue(facts, new TypeReference<Map<String, String>>() {});
            return new WaitingNotice(resident, notice, values, content, ticketId, eventId, createdAt, later);
        }
    }
}
