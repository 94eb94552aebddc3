package org.bandeng.ticket.chat;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.ticket.ResolutionPhotos;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Queries the conversation pictures attached to tickets. */
@Repository
@RequiredArgsConstructor
class TicketPictures implements ResolutionPhotos {

    private final Sql sql;

    /** Counts pictures that staff sent to the resident or sent in from their own WeChat. */
    @Override
    public Mono<Boolean> hasPhoto(Ticket ticket) {
        return sql.queryFirst(Boolean.class, """
                        select exists (
                            select 1 from message m join media e on e.id = m.media_id
                            where m.ticket_id = $1 and e.kind in ('image', 'video') and e.status <> 'lost'
                              and (m.author = 'staff' or m.direction = 'in' and exists (
                                  select 1 from staff s where s.resident_id = m.resident_id))
                              and m.created_at >= (select max(at) from ticket_event where ticket_id = $1 and type = 'accept'))""", ticket.id());
    }

    /** Returns residents' pictures of a ticket that the recipient has not been sent yet, latest first. */
    Flux<Long> unseenBy(ResidentId who, TicketId ticket, int limit) {
        return sql.query(Long.class, """
                        select e.id from message m join media e on e.id = m.media_id
                        where m.ticket_id = $1 and m.direction = 'in' and m.resident_id <> $2
                          and e.kind = 'image' and e.status = 'stored'
                          and not exists (select 1 from message shown where shown.resident_id = $2 and shown.media_id = e.id)
                        order by m.id desc limit $3""", ticket, who, limit);
    }
}
