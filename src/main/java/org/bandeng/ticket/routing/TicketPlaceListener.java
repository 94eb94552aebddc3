package org.bandeng.ticket.routing;

import java.time.Clock;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceListener;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Moves tickets and learned aliases with their places. Assignees and deadlines stay, and those of an open ticket hear the new name. */
@Component
@RequiredArgsConstructor
class TicketPlaceListener implements PlaceListener, JobHandler {

    /** A job, because the messages need the new directory, and a ticket is changed only under its resident's lock. */
    private static final String RENAMED = "ticket-place-renamed";

    private final Sql sql;
    private final TicketService service;
    private final TicketRepository tickets;
    private final JobScheduler scheduler;
    private final Clock clock;

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        // The text goes on with a room or the resident's own words.
        return sql.query(
                        Long.class,
                        """
                        with changed as (
                        update ticket set place_id = new_id, place_text = case when starts_with(place_text, old_name)
                            then new_name || substr(place_text, length(old_name) + 1) else place_text end
                        from""" + Moves.TABLE
                                + "where place_id = old_id returning id, open) select id from changed where open",
                        moves.parameters())
                .collectList()
                .flatMapIterable(open -> open)
                .concatMap(id -> scheduler.schedule(RENAMED, id, clock.instant()))
                .then(sql.execute(
                        "update staff_correction set place_id = new_id from" + Moves.TABLE + "where place_id = old_id",
                        moves.merges().parameters()));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        TicketCommand note = TicketCommand.of(TicketAction.NOTE, Actor.SYSTEM, "")
                .because(ChangeReason.PLACE_RENAMED)
                .inPrivate();
        return Map.of(
                RENAMED,
                id -> tickets.find(new TicketId(id))
                        .filter(ticket -> ticket.status().isOpen())
                        .flatMap(ticket -> service.change(ticket.number(), note))
                        .then());
    }
}
