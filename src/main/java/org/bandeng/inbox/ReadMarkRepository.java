package org.bandeng.inbox;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores when each staff member last viewed a ticket, for the queue's unread marks. */
@Repository
@RequiredArgsConstructor
public class ReadMarkRepository {

    private final Sql sql;
    private final Clock clock;

    /** Records that a staff member has just viewed the ticket. */
    public Mono<Void> markRead(StaffId staff, Ticket ticket) {
        return sql.execute("""
                        insert into ticket_seen (staff_id, ticket_id, at) values ($1, $2, $3)
                        on conflict (staff_id, ticket_id) do update set at = excluded.at""", staff, ticket.id(), clock.instant());
    }
}
