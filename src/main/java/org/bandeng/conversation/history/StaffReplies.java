package org.bandeng.conversation.history;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;

/** Finds what staff have written to a resident about a ticket, whether or not WeChat has delivered it. */
@Repository
@RequiredArgsConstructor
public class StaffReplies {

    private final Sql sql;

    /** A text from the reply box. */
    public record StaffReply(String name, String text, Instant at) {}

    /** Returns the latest first. */
    public Flux<StaffReply> about(long ticket, ResidentId recipient) {
        return sql.query(StaffReply.class, """
                select coalesce(facts ->> 'staff.name', '') as name, coalesce(facts ->> 'text', content) as text, created_at as at
                from message where ticket_id = $1 and resident_id = $2 and author = 'staff' and kind = 'text' and content <> ''
                order by id desc""", ticket, recipient);
    }
}
