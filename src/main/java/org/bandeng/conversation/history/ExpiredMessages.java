package org.bandeng.conversation.history;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;

/** Finds the messages and media whose retention period is over. */
@Repository
@RequiredArgsConstructor
public class ExpiredMessages {

    private final Sql sql;

    /** A message whose retention period is over. */
    public record OldMessage(
            long id, ResidentId resident, @Nullable Long ticket, Instant createdAt) {}

    /** Locks the next messages after an id that are older than a time, in the caller's transaction. Skips locked messages. */
    public Flux<OldMessage> lockOlderThan(Instant time, long afterId, int limit) {
        return sql.query(OldMessage.class, """
                select id, resident_id, ticket_id, created_at from message where created_at < $1 and id > $2
                order by id limit $3 for update skip locked""", time, afterId, limit);
    }

    /** Returns the media that no other message refers to. */
    public Flux<Long> mediaOnlyOf(List<Long> messages) {
        return sql.query(Long.class, """
                select distinct media_id from message m where id = any($1::bigint[]) and media_id is not null
                  and not exists (select 1 from message kept where kept.media_id = m.media_id and kept.id <> all($1::bigint[]))""", messages);
    }
}
