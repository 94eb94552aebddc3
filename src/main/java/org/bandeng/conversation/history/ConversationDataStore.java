package org.bandeng.conversation.history;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Redaction;
import org.bandeng.data.Sql;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Erases messages and the records of their dialogs. */
@Repository
@Order(1)
@RequiredArgsConstructor
class ConversationDataStore implements PersonalDataStore {

    private final Sql sql;

    @Override
    public Mono<Void> erase(long resident) {
        return sql.executeEach(
                resident,
                "delete from conversation_wait where resident_id = $1",
                "delete from conversation_fallback where resident_id = $1",
                "delete from dialog_turn where resident_id = $1",
                "delete from unreadable where message_id in (select id from message where resident_id = $1)",
                "delete from message where resident_id = $1",
                "update message set media_id = null where media_id in (select id from media where resident_id = $1)");
    }

    /**
     * This includes the notifications that still wait, because they are sent from their messages. A card goes altogether, because it
     * may end in half a name.
     */
    @Override
    public Mono<Void> redact(Redaction redaction) {
        return sql.execute("""
                with turns as (update dialog_turn set inputs = redact(inputs, $1), trace = redact(trace::jsonb, $1)::json, state = redact(state, $1)
                    where resident_id = any($4::bigint[]) and concat(inputs, trace, state) ~ $1)
                update message set content = redact(content, $1), original_content = redact(original_content, $1), facts = redact(facts - 'card', $1),
                    question = redact(question, $1), interpretation = redact(interpretation, $1)
                where (ticket_id = any($2::bigint[]) or resident_id = any($4::bigint[]) and ticket_id is null
                        or kind = 'sealed' and facts ->> 'ticket.number' = any($3::bigint[]::text[]))
                    and concat(content, ' ', original_content, facts, question, interpretation) ~ $1""", redaction.pattern(), redaction.tickets(), redaction.numbers(), redaction.colleagues());
    }

    @Override
    public Mono<Void> eraseMessages(Long[] ids) {
        return sql.executeEach(
                ids,
                "delete from conversation_wait where message_id = any($1)",
                "delete from conversation_fallback where resident_id in (select resident_id from message where id = any($1)) and not exists (select 1 from message later where later.resident_id = conversation_fallback.resident_id and later.id <> all($1))",
                "delete from dialog_turn where (resident_id, message_id) in (select resident_id, id from message where id = any($1))",
                "delete from unreadable where message_id = any($1)",
                "update message set reply_to = null where reply_to = any($1)",
                "delete from message where id = any($1)");
    }

    /** Deletes old unreadable bodies that belong to no resident. */
    @Override
    public Mono<Void> expire(Instant before) {
        return sql.execute("delete from unreadable where message_id is null and received_at < $1", before);
    }
}
