package org.bandeng.inbox;

import java.time.Clock;
import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Ticket;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Who has looked at what: the unread marks of the list. */
@Repository
public class ReadMarks {

    private final DatabaseClient database;
    private final Clock clock;

    ReadMarks(DatabaseClient database, Clock clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Notes that somebody looks at a ticket now. */
    public Mono<Void> look(StaffId staff, Ticket ticket) {
        return database.sql("""
                        insert into ticket_seen (staff_id, ticket_id, at) values (:staff, :ticket, :now)
                        on conflict (staff_id, ticket_id) do update set at = excluded.at""")
                .bind("staff", staff.value())
                .bind("ticket", ticket.id().value())
                .bind("now", Instant.now(clock))
                .then();
    }
}
