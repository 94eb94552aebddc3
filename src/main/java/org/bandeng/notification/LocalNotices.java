package org.bandeng.notification;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.MoveAwayListener;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Drops the waiting notices that concern only those who live here: all unasked ones, and those of outages and works. */
@Repository
@RequiredArgsConstructor
class LocalNotices implements MoveAwayListener {

    private static final List<String> PREFIXES = List.of("outage-", "works-announced", "activity-progress");

    private final Sql sql;

    @Override
    public Mono<Void> movedAway(ResidentId resident) {
        return sql.execute("""
                with dropped as (delete from delivery d using message m
                    where d.resident_id = $1 and d.status in ('pending', 'held') and m.id = d.message_id
                        and (d.unasked or m.notice ^@ any($2::text[])) returning m.id)
                update message set kind = 'sealed', question = null, question_until = null
                where id in (select id from dropped)""", resident, PREFIXES);
    }
}
