package org.bandeng.conversation.state;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Keeps conversation states in PostgreSQL while Redis is down, so that a report with questions can still be finished. */
@Repository
@RequiredArgsConstructor
public class FallbackStates {

    private final Sql sql;
    private final JsonMapper json;

    /** Returns the saved state. Without one, a question that was open when Redis failed comes from the dialog history. */
    public Mono<StoredConversation> load(ResidentId resident) {
        return sql.queryFirst(String.class, "select state from conversation_fallback where resident_id = $1", resident)
                .map(this::read)
                .switchIfEmpty(sql.queryFirst(OpenQuestion.class, """
                                select t.state, t.at, w.message_id from conversation_wait w
                                join dialog_turn t on t.resident_id = w.resident_id
                                where w.resident_id = $1 order by t.id desc limit 1""", resident)
                        .map(open -> StoredConversation.EMPTY.afterTurn(
                                DialogJson.readState(open.state), open.messageId, open.at, List.of(), "")))
                .defaultIfEmpty(StoredConversation.EMPTY);
    }

    private record OpenQuestion(String state, Instant at, long messageId) {}

    public Mono<Void> save(ResidentId resident, StoredConversation state) {
        return sql.execute("""
                        insert into conversation_fallback (resident_id, state) values ($1, $2)
                        on conflict (resident_id) do update set state = excluded.state""", resident, json.writeValueAsString(state));
    }

    /**
     * Returns the saved state, which is newer than the one in Redis.
     *
     * @param inRedis the result if none was saved; it may know an emergency from before the failure
     */
    public Mono<StoredConversation> newerThan(ResidentId resident, StoredConversation inRedis) {
        return sql.queryFirst(String.class, "select state from conversation_fallback where resident_id = $1", resident)
                .map(this::read)
                .map(saved -> saved.emergency() == null ? saved.withEmergency(inRedis.emergency()) : saved)
                .defaultIfEmpty(inRedis);
    }

    public Mono<Void> delete(ResidentId resident) {
        return sql.execute("delete from conversation_fallback where resident_id = $1", resident);
    }

    private StoredConversation read(String state) {
        return json.readValue(state, StoredConversation.class);
    }
}
