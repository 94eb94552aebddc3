package org.bandeng.conversation.history;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.interpreter.Confirmation;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the questions about danger that residents have left unanswered. It reads the stored messages, so it needs no Redis. */
@Repository
@RequiredArgsConstructor
public class DangerQuestions {

    /**
     * The SQL condition that the message {@code m} brought the question, and that no alarm, no denial and no word from staff has
     * followed. Asking again for the same words does not count. Its first part is the condition of an index.
     */
    public static final String UNANSWERED = """
            m.interpretation ~ '"RaiseAlarm"[^}]*"asked":true' and m.interpretation like '%"danger-question"%'
                and not exists (select 1 from message later where later.resident_id = m.resident_id and later.id > m.id
                    and (later.author = 'staff' or later.interpretation ~ '"(RaiseAlarm|NoDanger)"(?![^}]*"asked":true)'))
            """;

    /** Leaves time to read the question and type an answer. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int MAX_MESSAGES = 5;

    private final Sql sql;
    private final Clock clock;

    /** A question that has waited too long, with the message that brought it. */
    public record Overdue(ResidentId residentId, long messageId, Instant at) {}

    /** Returns each resident's oldest overdue question of which staff have not been told. */
    public Flux<Overdue> findOverdue() {
        Instant now = clock.instant();
        return sql.query(
                Overdue.class,
                """
                select distinct on (resident_id) resident_id, id as message_id, created_at as at from message m
                where created_at > $1 and created_at <= $2 and not danger_alerted and
                """ + UNANSWERED + "order by resident_id, id",
                now.minus(Confirmation.LIFE),
                now.minus(PATIENCE));
    }

    /**
     * Marks the question and the resident's later ones as told, and returns what they have written since, up to another report, which may
     * be confidential. Returns empty if the question has been answered meanwhile, or another instance was first. Call it in the transaction that tells staff.
     */
    public Mono<String> claim(Overdue question) {
        return sql.query(Long.class, """
                        update message m set danger_alerted = true where resident_id = $1 and id >= $2 and not danger_alerted and
                        """ + UNANSWERED + "returning id", question.residentId(), question.messageId())
                .collectList()
                .filter(claimed -> claimed.contains(question.messageId()))
                .flatMap(claimed ->
                        sql.queryFirst(String.class, """
                        select coalesce(string_agg(content, ' / ' order by id), '') from (
                            select m.id, m.content from message m join message asked on asked.id = $2
                            where m.resident_id = $1 and m.id >= $2 and m.direction = 'in' and m.kind in ('text', 'voice') and m.content <> ''
                                and (m.ticket_id is null or m.ticket_id = asked.ticket_id)
                                and not exists (select 1 from message other where other.resident_id = $1 and other.id > $2 and other.id <= m.id
                                    and other.interpretation ~ '"verb":"Start"(?![^}]*"(thanks|chat)")')
                            order by m.id limit $3) said""", question.residentId(), question.messageId(), MAX_MESSAGES));
    }
}
