package org.bandeng.ticket.chat;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.dialog.Scripts;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Loads the tickets that a resident's reply may refer to. */
@Repository
@RequiredArgsConstructor
class RecentTickets {

    private static final int MAX_TICKETS = 12;

    private final Sql sql;

    /** Returns the tickets that a resident reported or follows, latest first. */
    Mono<List<RecentTicket>> of(ResidentId resident, Scripts scripts, PlaceDirectory directory) {
        return sql.query(Row.class, """
                        select t.number, t.category, t.title, t.status, t.place_id,
                            t.resident_id = $1 as own, t.words, t.place_text, t.updated_at as changed_at,
                            greatest(t.opened_at, (select max(m.created_at) from message m
                                where m.resident_id = $1 and m.ticket_id = t.id and m.direction = 'out')) as told_at,
                            (select s.asked_at from survey s where s.ticket_id = t.id and s.resident_id = $1
                                and s.score is null order by s.id desc limit 1) as survey_at
                        from ticket t
                        where t.resident_id = $1
                          or t.id in (select f.ticket_id from ticket_follower f where f.resident_id = $1)
                        order by t.id desc limit $2""", resident, MAX_TICKETS)
                .map(row -> row.toTicket(scripts, directory))
                .collectList();
    }

    private record Row(
            TicketNumber number,
            String title,
            String category,
            String words,
            String placeText,
            @Nullable PlaceId place,
            boolean own,
            TicketStatus status,
            Instant changedAt,
            Instant toldAt,
            @Nullable Instant surveyAt) {
        RecentTicket toTicket(Scripts scripts, PlaceDirectory directory) {
            List<String> about =
                    scripts.named(category).map(script -> script.head().about()).orElse(List.of());
            // The reporter's own words may name their door.
            return new RecentTicket(
                    number,
                    title,
                    about,
                    own ? words : "",
                    own ? placeText : directory.nameOf(place),
                    place,
                    own,
                    status,
                    changedAt,
                    toldAt,
                    surveyAt);
        }
    }
}
