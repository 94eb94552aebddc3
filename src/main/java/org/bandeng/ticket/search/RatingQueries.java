package org.bandeng.ticket.search;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;

/** Reads ratings with what happened after them. It does not tell who gave them. */
@Repository
@RequiredArgsConstructor
public class RatingQueries {

    private final Sql sql;

    /**
     * A survey, and what followed it.
     *
     * @param mark null if the resident has not answered, or has only said that it is not fixed
     * @param resolver the person whose resolution it asks about, or null
     * @param resolvedAgainAt null if this was the last resolution, or the ticket is open
     * @param laterMark the same resident's last mark after a later resolution, or null
     */
    public record Rating(
            long id,
            TicketNumber number,
            Instant askedAt,
            @Nullable Instant answeredAt,
            @Nullable Integer mark,
            boolean low,
            String remark,
            @Nullable StaffId resolver,
            @Nullable Instant reopenedAt,
            @Nullable Instant calledBackAt,
            @Nullable Instant resolvedAgainAt,
            @Nullable Integer laterMark) {}

    /** Returns the surveys in the order of their ids. */
    public Flux<Rating> withIds(List<Long> ids) {
        return sql.query(Rating.class, """
                select s.id, t.number, s.asked_at, s.answered_at, s.score as mark, %s as low,
                    coalesce(s.comment, '') as remark, s.resolver_id, since.reopened_at, since.called_back_at,
                    case when t.status in ('resolved', 'closed') and t.resolved_at > s.asked_at then t.resolved_at end as resolved_again_at,
                    (select score from survey o where o.ticket_id = t.id and o.resident_id = s.resident_id and o.id > s.id
                        and score is not null order by id desc limit 1) as later_mark
                from unnest($1::bigint[]) with ordinality given (id, position) join survey s using (id) join ticket t on t.id = s.ticket_id,
                    lateral (select min(at) filter (where type = 'reopen' and not exists (select from ticket_event undo
                                where undo.ticket_id = t.id and undo.type = 'undo_reopen' and undo.version > e.version)) as reopened_at,
                            min(at) filter (where type = 'call_back' and at >= s.answered_at) as called_back_at
                        from ticket_event e where ticket_id = t.id and at >= s.asked_at) since
                order by position""".formatted(Figure.isLow("s")), ids);
    }
}
