package org.bandeng.inbox;

import java.time.Clock;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Who has looked at what: the unread marks of the list. */
@Repository
public class ReadMarks {

    private final Sql sql;
    private final Clock clock;

    ReadMarks(Sql sql, Clock clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /** Notes that somebody looks at a ticket now. */
    public Mono<Void> look(StaffId staff, Ticket ticket) {
        return sql.execute("""
                        insert into ticket_seen (staff_id, ticket_id, at) values ($1, $2, $3)
                        on conflict (staff_id, ticket_id) do update set at = excluded.at""", staff, ticket.id(), clock.instant());
    }
}
