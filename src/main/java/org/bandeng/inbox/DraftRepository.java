package org.bandeng.inbox;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores unsent staff replies, so they are available later and on other devices. */
@Repository
@RequiredArgsConstructor
public class DraftRepository {

    /** Exceeds the reply limit, so a text that must be shortened is not lost. */
    private static final int MAX_LENGTH = 5_000;

    private final Sql sql;
    private final Clock clock;

    /** Replaces the draft. A blank text deletes it. */
    public Mono<Void> save(StaffId staff, ResidentId resident, String text) {
        return text.isBlank()
                ? delete(staff, resident)
                : sql.execute("""
                insert into reply_draft (staff_id, resident_id, content, at) values ($1, $2, left($3, $4), $5)
                on conflict (staff_id, resident_id) do update set content = excluded.content, at = excluded.at""", staff, resident, text, MAX_LENGTH, clock.instant());
    }

    public Mono<String> find(StaffId staff, ResidentId resident) {
        return sql.queryFirst(
                String.class,
                "select content from reply_draft where staff_id = $1 and resident_id = $2",
                staff,
                resident);
    }

    public Mono<Void> delete(StaffId staff, ResidentId resident) {
        return sql.execute("delete from reply_draft where staff_id = $1 and resident_id = $2", staff, resident);
    }
}
