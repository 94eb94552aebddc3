package org.bandeng.conversation.history;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What residents have written about an announcement or an activity. A remark is their message itself, and is erased with it. */
@Repository
@RequiredArgsConstructor
public class Remarks {

    private static final int LATEST = 50;

    private final Sql sql;

    /** A resident's message. */
    public record Remark(ResidentId resident, String text, Instant at) {}

    /**
     * Keeps a remark, and puts the conversation into the inbox of the subject's author.
     *
     * @param subject its kind and its id, such as {@code activity:12}
     */
    public Mono<Void> add(String subject, @Nullable StaffId author, long message) {
        return sql.execute("update message set subject = $1, unread_by = $2 where id = $3", subject, author, message);
    }

    public Mono<Void> markRead(ResidentId resident, StaffId reader) {
        return sql.execute(
                "update message set unread_by = null where unread_by = $2 and resident_id = $1", resident, reader);
    }

    /** Returns the latest first. */
    public Flux<Remark> about(String subject) {
        return sql.query(Remark.class, """
                select resident_id as resident, content as text, created_at as at from message
                where subject = $1 and content <> '' order by id desc limit $2""", subject, LATEST);
    }
}
