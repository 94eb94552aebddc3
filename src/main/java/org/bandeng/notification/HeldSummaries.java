package org.bandeng.notification;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.With;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.notification.staff.MaskedNumbers;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Joins the pushes about work that have waited for a colleague, so that they take one customer-service message. The others need no
 * claim, because the relay takes nothing behind the message that it is sending.
 */
@Repository
@RequiredArgsConstructor
class HeldSummaries {

    /** WeChat takes 2048 bytes. The rest is left for the first and the last line. */
    private static final int LONGEST_BYTES = 1750;

    /** About so many of the shortest pushes fit. */
    private static final int MOST = 15;

    private static final String GAP = "\n\n";

    /** A question keeps its own message, so that an answer has one meaning. */
    private static final String WAITING = """
            select m.id, m.content, m.facts::text as facts, m.created_at from delivery d join message m on m.id = d.message_id
            where d.resident_id = $1 and (m.id = $2 or m.id > $2 and d.status = 'pending' and d.template_id is null)
                and not d.urgent and starts_with(m.notice, 'work-') and m.content <> '' and m.question is null
                and m.notice <> 'work-appointment-proposed'
            order by m.id <> $2, d.reserve, m.id limit $3""";

    private final Sql sql;
    private final LateMessages lateMessages;
    private final MaskedNumbers maskedNumbers;
    private final NoticeSource texts;
    private final JsonMapper json;
    private final Clock clock;

    /**
     * What is sent in place of a claimed message.
     *
     * @param parts the messages in it; empty if it is only the claimed one
     */
    record Summary(@With PendingMessage message, List<Long> parts) {

        static Summary only(PendingMessage message) {
            return new Summary(message, List.of());
        }
    }

    private record Row(long id, @With String content, String facts, Instant createdAt) {}

    /** Adds what waits behind a message and is still true. What does not fit goes into the next summary. */
    Mono<Summary> startingWith(PendingMessage first) {
        // The present state takes the place of a push that has waited.
        return Mono.just(first)
                .filter(any -> first.waited() || first.notice().equals("work-present-state"))
                .flatMap(any -> checked(first, Set.of(first.messageId())))
                .flatMapIterable(rows -> rows)
                .concatMap(row -> worded(row, first))
                .collectList()
                .map(HeldSummaries::fitting)
                .filter(rows -> rows.size() > 1)
                .map(rows -> summary(first, rows))
                .defaultIfEmpty(Summary.only(first));
    }

    /** Reads again after each check, which may drop a message or write another. */
    private Mono<List<Row>> checked(PendingMessage first, Set<Long> done) {
        return sql.query(Row.class, WAITING, first.resident(), first.messageId(), MOST)
                .collectList()
                .filter(rows -> rows.size() > 1 && rows.get(0).id == first.messageId())
                .flatMap(rows -> {
                    Set<Long> all = rows.stream().map(Row::id).collect(Collectors.toSet());
                    Long[] rest = all.stream().filter(id -> !done.contains(id)).toArray(Long[]::new);
                    return rest.length == 0
                            ? Mono.just(rows)
                            : lateMessages
                                    .checkFirst(MOST, "d.message_id = any(:ids)", new SqlParameters().with("ids", rest))
                                    .then(Mono.defer(() -> checked(first, all)));
                });
    }

    private Mono<Row> worded(Row row, PendingMessage first) {
        Map<String, String> facts = json.readValue(row.facts, new TypeReference<Map<String, String>>() {});
        return maskedNumbers
                .complete(first.withFacts(facts).withText(row.content))
                .map(complete -> row.withContent(lateMessages.withTime(complete.text(), row.createdAt, false)));
    }

    private static List<Row> fitting(List<Row> rows) {
        int room = LONGEST_BYTES;
        for (int i = 0; i < rows.size(); i++) {
            room -= (GAP + rows.get(i).content).getBytes(StandardCharsets.UTF_8).length;
            if (room < 0) {
                return rows.subList(0, i);
            }
        }
        return rows;
    }

    private Summary summary(PendingMessage first, List<Row> rows) {
        String list = rows.stream()
                .sorted(Comparator.comparingLong(Row::id))
                .map(Row::content)
                .collect(Collectors.joining(GAP));
        String text =
                texts.notices().render("held-summary", Map.of("count", String.valueOf(rows.size()), "list", list));
        return new Summary(first.asText(text), rows.stream().map(Row::id).toList());
    }

    /** Records the parts as sent. Their choices were not shown, so a typed number must not take one. */
    Mono<Void> markSent(Summary summary) {
        return summary.parts.isEmpty() ? Mono.empty() : sql.execute("""
                with plain as (update message set choices = null, kind = replace(kind, 'menu', 'text') where id = any($1::bigint[]))
                update delivery set status = 'sent', channel = 'service', sent_at = $2, problem = null
                where message_id = any($1::bigint[]) and status = 'pending'""", summary.parts, clock.instant());
    }
}
