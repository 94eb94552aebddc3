package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.DialogTurn;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitsOfWork;
import org.bandeng.data.Write;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores the result of a turn: the reply, the dialog history and the pending question. That ends the turn's unit of work. */
@Repository
@RequiredArgsConstructor
class TurnRepository {

    private static final Write<Row> STORE =
            Write.last(Row.class, """
            with %s,
            recorded as (
                insert into dialog_turn (resident_id, message_id, at, first, inputs, dialog, revision, step, dialog_before, step_before,
                                         ending, actions, trace, state)
                select resident, nullif(message, 0), at, turn_first, turn_inputs, turn_dialog, turn_revision, turn_step,
                       turn_dialog_before, turn_step_before, turn_ending, turn_actions, turn_trace::json, turn_state
                from given where turn_dialog is not null),
            asked as (
                insert into conversation_wait (resident_id, message_id, due_at, last)
                select resident, question_asked_in, question_due_at, question_reminded from given where question_asked_in is not null
                on conflict (resident_id) do update
                set message_id = excluded.message_id, due_at = excluded.due_at, last = excluded.last),
            answered as (delete from conversation_wait using given where resident_id = resident and question_answered)
            select unit, coalesce(replied.id, 0) as value from given left join replied on reply_to = message""".formatted(Outbox.PASSIVE_REPLIES.formatted("given")));

    private final Sql sql;
    private final UnitsOfWork units;
    private final InboundMessageWriter messages;
    private final PendingQuestions pendingQuestions;
    private final Outbox outbox;
    private final Clock clock;

    private record Row(
            long message,
            ResidentId resident,
            Instant at,
            @Nullable String reply,
            String kind,
            @Nullable String choices,
            @Nullable DialogTurn turn,
            PendingQuestions.Change question) {}

    /** Stores a result whose reply goes into the response to the webhook call, and returns that reply. */
    Mono<Reply> store(MessageContext context, TurnResult result) {
        String reply = result.reply();
        Row row = new Row(
                context.messageId(),
                context.sender(),
                Instant.now(clock),
                reply.isEmpty() ? null : reply,
                result.choices().isEmpty() ? "text" : "menu",
                OutgoingMessage.serializeChoices(result.choices()),
                result.turn(),
                pendingQuestions.changeAfter(context, result.after()));
        return Mono.justOrEmpty(result.interpretation())
                .flatMap(read -> messages.addInterpretation(context.messageId(), read.toJson()))
                .then(units.finish(STORE, row))
                .map(id -> id == 0 ? Reply.NONE : new Reply(reply, id));
    }

    /** Stores a result whose reply no call can carry. It is pushed. */
    Mono<Reply> storePushed(MessageContext context, TurnResult result) {
        return Mono.just(result.reply())
                .filter(reply -> !reply.isEmpty())
                .flatMap(reply -> outbox.put(OutgoingMessage.reply(
                        context.sender(), reply, result.choices(), context.messageId(), Duration.ZERO)))
                .then(store(context, result.withoutReply()));
    }

    /** Finds the reply to the message with this deduplication key. */
    Mono<Reply> replyTo(String key) {
        return sql.queryFirst(Reply.class, """
                select o.id as message_id, coalesce(o.content, '') as text, false as claimed
                from message i left join message o on o.reply_to = i.id where i.dedup_key = $1 order by o.id limit 1""", key);
    }
}
