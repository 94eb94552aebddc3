package org.bandeng.conversation.history;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads what people have written in a conversation, so that an erasure can find the names and numbers in it. */
@Repository
@RequiredArgsConstructor
public class WrittenTexts {

    private final Sql sql;

    /** Returns what the resident has written. */
    public Flux<String> by(ResidentId resident) {
        return texts(resident, "resident");
    }

    /** Returns what staff have written to the resident. */
    public Flux<String> byStaffTo(ResidentId resident) {
        return texts(resident, "staff");
    }

    private Flux<String> texts(ResidentId resident, String author) {
        return sql.query(
                String.class,
                "select distinct content from message where resident_id = $1 and author = $2",
                resident,
                author);
    }

    /**
     * Finds who of some residents caused words to be stored at a time: whose message contains them and came last before, or else who
     * wrote just then, because a script may reword them. Empty if none of them has such a message.
     */
    public Mono<ResidentId> authorOf(String words, Instant at, List<Long> residents) {
        return sql.queryFirst(ResidentId.class, """
                select resident_id from message, abs(extract(epoch from created_at - $2::timestamptz)) seconds
                where resident_id = any($3::bigint[]) and author = 'resident'
                    and seconds < case when strpos(content, $1) > 0 then 3600 else 60 end
                order by strpos(content, $1) > 0 desc, created_at > $2::timestamptz, seconds limit 1""", words, at, residents);
    }
}
