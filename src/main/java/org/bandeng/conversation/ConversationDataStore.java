package org.bandeng.conversation;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.PersonalDataStore;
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
