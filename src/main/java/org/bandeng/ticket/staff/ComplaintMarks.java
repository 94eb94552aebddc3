package org.bandeng.ticket.staff;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.Write;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketListener;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores which tickets have a complaint that nobody has reacted to. The mark is no part of the history, so any ticket can get it. */
@Repository
@RequiredArgsConstructor
public class ComplaintMarks implements TicketListener {

    private static final Write<TicketId> CLEAR = Write.change(
            TicketId.class,
            "update ticket set complained_at = null from given where id = value and complained_at is not null");

    private final Sql sql;
    private final Clock clock;

    /** Marks a ticket. A second complaint keeps the time of the first. */
    public Mono<Void> mark(TicketId ticket) {
        return sql.execute(
                "update ticket set complained_at = $2 where id = $1 and complained_at is null",
                ticket,
                clock.instant());
    }

    /** Removes the mark after a reply. A reply that names no ticket counts for all tickets of the resident. */
    public Mono<Void> clearAfterReply(ResidentId resident, @Nullable Long ticket) {
        return ticket == null
                ? sql.execute(
                        "update ticket set complained_at = null where resident_id = $1 and complained_at is not null",
                        resident)
                : clear(new TicketId(ticket));
    }

    /** Any action of a person removes the mark, except for filing the ticket with a tag or a link. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        boolean reacts = event.actor().staff() != null
                && event.action() != TicketAction.OPEN
                && event.action() != TicketAction.TAG
                && event.action() != TicketAction.LINK;
        return reacts ? clear(ticket.id()) : Mono.empty();
    }

    private Mono<Void> clear(TicketId ticket) {
        return sql.write(CLEAR, ticket);
    }
}
