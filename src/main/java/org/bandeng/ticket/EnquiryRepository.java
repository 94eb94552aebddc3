package org.bandeng.ticket;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.ticket.routing.EnquiryRoutes;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;

/** Reads the tickets that are questions, and what was written on them. */
@Repository
@RequiredArgsConstructor
public class EnquiryRepository {

    private final Sql sql;

    /** Words that the resident added, or the result that staff wrote. */
    public record Note(long ticketId, boolean result, String text) {}

    /** Returns the latest first, without the discarded ones. */
    public Flux<Ticket> openedSince(Instant since, int limit) {
        return sql.query(
                Ticket.class,
                "select " + TicketRepository.COLUMNS + "from ticket where category = $1 and opened_at > $2 and not "
                        + TicketRepository.DISCARDED + " order by id desc limit $3",
                EnquiryRoutes.CATEGORY,
                since,
                limit);
    }

    /** Returns the latest first. */
    public Flux<Note> notesOn(List<Long> tickets) {
        return sql.query(Note.class, """
                select ticket_id, type = 'resolve' as result, note as text from ticket_event
                where ticket_id = any($1::bigint[]) and type in ('add', 'resolve') and not private and note <> ''
                order by id desc""", tickets);
    }
}
