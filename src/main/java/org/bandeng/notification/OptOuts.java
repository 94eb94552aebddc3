package org.bandeng.notification;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores who wants no announcements and invitations. The outbox writes none for them. */
@Repository
@RequiredArgsConstructor
public class OptOuts {

    private final Sql sql;

    /** Also drops those that still wait. */
    public Mono<Void> add(ResidentId resident) {
        return sql.execute("""
                with added as (insert into opt_out (resident_id) values ($1) on conflict do nothing),
                dropped as (
                    delete from delivery where resident_id = $1 and unasked and status in ('pending', 'held') returning message_id)
                update message set kind = 'sealed', question = null, question_until = null
                where id in (select message_id from dropped)""", resident);
    }

    public Mono<Void> remove(ResidentId resident) {
        return sql.execute("delete from opt_out where resident_id = $1", resident);
    }
}
