package org.bandeng.conversation.command;

import java.time.Clock;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.Sql;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Outbox;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Stores the questions of features with the message that asked them. A reply's question is stored with the resident's message. */
@Repository
@RequiredArgsConstructor
class ChatQuestionRepository implements ChatQuestionStore {

    private final Sql sql;
    private final JsonMapper json;
    private final Transcript transcript;
    private final Clock clock;

    private record Row(long id, String question, Instant at, boolean adjacent) {}

    @Override
    public Flux<AskedQuestion> findOpen(MessageContext context) {
        if (!context.subjects().hasOpenQuestion(clock.instant())) {
            return Flux.empty();
        }
        return sql.query(
                        Row.class,
                        """
                select m.id, m.question, %2$s as at, not exists (
                    select 1 from message later where later.resident_id = $1 and later.id > m.id and later.id <> $2
                        and later.created_at >= %2$s and later.kind not in ('report', 'event')
                        and later.reply_to is distinct from m.id) as adjacent
                from message m left join delivery d on d.message_id = m.id
                where m.resident_id = $1 and m.question_until > $3 and (m.direction = 'in'
                    or %1$s or m.question ->> 'type' = 'DICTATION')
                order by at desc, m.id desc""".formatted(Outbox.ARRIVED, Outbox.ARRIVED_AT),
                        context.resident().id(),
                        context.messageId(),
                        clock.instant())
                .map(row -> new AskedQuestion(
                        row.id, json.readValue(row.question, ChatQuestion.class), row.at, row.adjacent))
                .filter(asked -> asked.adjacent() || !asked.question().followUp());
    }

    /**
     * An open question, whether or not it has reached the resident.
     *
     * @param sealed whether the message that asked it is confidential
     */
    record Asked(String command, boolean sealed) {}

    Flux<Asked> findAsked(ResidentId resident) {
        return sql.query(Asked.class, """
                select question ->> 'command' as command, kind = 'sealed' as sealed from message
                where resident_id = $1 and question_until > $2""", resident, clock.instant());
    }

    @Override
    public Mono<Void> add(MessageContext context, ChatQuestion question) {
        return close(context, question.command(), question.subject())
                .then(sql.execute(
                        "update message set question = $2::jsonb, question_until = $3 where id = $1",
                        context.messageId(),
                        json.writeValueAsString(question),
                        clock.instant().plus(question.lifetime())));
    }

    @Override
    public Mono<Void> seal(MessageContext context) {
        return transcript.redact(context.messageId());
    }

    @Override
    public Mono<Void> close(MessageContext context, String command, long subject) {
        return sql.execute("""
                update message set question = null, question_until = null where resident_id = $1 and question_until is not null and id < $4
                    and (question ->> 'command' = $2 and (question -> 'subject')::bigint = $3 or (question -> 'followUp')::boolean)""", context.resident().id(), command, subject, context.messageId());
    }
}
