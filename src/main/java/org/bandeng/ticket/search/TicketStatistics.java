package org.bandeng.ticket.search;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.survey.Ratings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads statistics of the tickets that were opened in a period within the user's scope, without withdrawn and merged ones. */
@Repository
@RequiredArgsConstructor
public class TicketStatistics {

    private static final String PERIOD = """
            from ticket t where t.opened_at >= :from and t.opened_at < :until and t.status not in ('withdrawn', 'merged')
                and (:everywhere or t.place_id = any(:seen))
            """;

    /** The columns of {@link TicketTimes}. "offset 0" keeps the planner from looking a rating up once for each use. */
    private static final String TIMES = """
            (select t.number, t.category, t.title, t.place_id, t.assignee_id, t.opened_at, t.open, t.accepted_at,
                case when not t.open then t.resolved_at end as resolved_at, first_missed(t, :now) is not null as late,
                %s as mark,
                (select count(*) from survey s where s.ticket_id = t.id and s.score is not null) as rated,
                (select count(*) from survey s where s.ticket_id = t.id and s.score >= %d) as satisfied
            %s offset 0) times
            """.formatted(Ratings.MARK, TicketTotals.LOWEST_GOOD_RATING, PERIOD);

    private static final String COUNTS = """
            count(*) as opened, count(*) filter (where open) as open, count(resolved_at) as resolved,
            count(resolved_at) filter (where not late) as on_time, count(*) filter (where late) as late,
            coalesce(sum(rated), 0)::bigint as rated, coalesce(sum(satisfied), 0)::bigint as satisfied
            """;

    private final Sql sql;
    private final Clock clock;

    /** Returns each ticket, the oldest first. For more than a year, let the database count with the other methods. */
    public Flux<TicketTimes> opened(Instant from, Instant until, TicketVisibility visibility) {
        return sql.query(
                TicketTimes.class,
                "select * from " + TIMES + "order by opened_at",
                period(from, until, visibility).with("now", clock.instant()));
    }

    /** Returns the totals without their medians. */
    public Mono<TicketTotals> counts(Instant from, Instant until, TicketVisibility visibility) {
        return sql.queryFirst(
                TicketTotals.class,
                "select " + COUNTS
                        + ", null::float8 as seconds_until_accepted, null::float8 as seconds_until_resolved from "
                        + TIMES,
                period(from, until, visibility).with("now", clock.instant()));
    }

    /** What the tickets of a {@link Group} share. */
    public enum Dimension {
        NOTHING,
        CATEGORY,
        ASSIGNEE,
        AREA
    }

    /**
     * The totals of some tickets.
     *
     * @param key the category's title, the assignee's id or the area's name; null for tickets that have none
     */
    public record Group(Dimension dimension, @Nullable String key, TicketTotals totals) {}

    /**
     * Returns the groups of every dimension, the largest first. There is always one of all tickets.
     *
     * @param areas the name of each place's area
     */
    public Flux<Group> groups(Instant from, Instant until, TicketVisibility visibility, Map<PlaceId, String> areas) {
        return sql.query(
                        Group.class,
                        """
                select case 0 when grouping(title) then 'category' when grouping(assignee_id) then 'assignee'
                        when grouping(area) then 'area' else 'nothing' end as dimension,
                    coalesce(title, assignee_id::text, area) as key, %s,
                    percentile_cont(0.5) within group (order by until_accepted) as seconds_until_accepted,
                    percentile_cont(0.5) within group (order by until_resolved) as seconds_until_resolved
                from (select title, assignee_id, open, resolved_at, late, rated, satisfied, (select jsonb_object(:places, :areas)) ->> place_id::text as area,
                        date_part('epoch', accepted_at - opened_at) as until_accepted, date_part('epoch', resolved_at - opened_at) as until_resolved
                    from %s offset 0) measured
                group by grouping sets ((), title, assignee_id, area) order by opened desc, key""".formatted(COUNTS, TIMES),
                        period(from, until, visibility)
                                .with("now", clock.instant())
                                .with("places", areas.keySet())
                                .with("areas", areas.values()))
                .collectList()
                .zipWith(byResolver(from, until, visibility).collectList(), TicketStatistics::withOwnRatings)
                .flatMapIterable(groups -> groups);
    }

    /** The ratings of one person's resolutions. */
    private record Rated(String key, long rated, long satisfied) {}

    private Flux<Rated> byResolver(Instant from, Instant until, TicketVisibility visibility) {
        return sql.query(
                Rated.class, """
                select resolver_id::text as key, count(*) as rated, count(*) filter (where score >= %d) as satisfied
                from survey where score is not null and resolver_id is not null and ticket_id in (select t.id %s)
                group by resolver_id order by key""".formatted(TicketTotals.LOWEST_GOOD_RATING, PERIOD), period(from, until, visibility));
    }

    /** A rating counts for the colleague who resolved that round, even if all their tickets have gone to others since. */
    private static List<Group> withOwnRatings(List<Group> groups, List<Rated> ratings) {
        Map<String, Rated> left = new LinkedHashMap<>();
        ratings.forEach(each -> left.put(each.key, each));
        List<Group> all = new ArrayList<>();
        for (Group group : groups) {
            String key = group.key;
            if (group.dimension == Dimension.ASSIGNEE && key != null) {
                Rated own = Objects.requireNonNullElse(left.remove(key), new Rated(key, 0, 0));
                all.add(new Group(group.dimension, key, group.totals.withRatings(own.rated, own.satisfied)));
            } else {
                all.add(group);
            }
        }
        left.values()
                .forEach(own -> all.add(new Group(
                        Dimension.ASSIGNEE,
                        own.key,
                        new TicketTotals(0, 0, 0, 0, 0, own.rated, own.satisfied, null, null))));
        return all;
    }

    /**
     * The tickets of one day, of one place, or of no place if both are null.
     *
     * @param day an index into the days that were asked for
     */
    public record Inflow(@Nullable Integer day, @Nullable PlaceId place, long opened, long open) {}

    /**
     * Counts the tickets by day and by place.
     *
     * @param days the start of each day, in order
     */
    public Flux<Inflow> inflow(List<Instant> days, Instant until, TicketVisibility visibility) {
        return sql.query(
                Inflow.class,
                """
                select width_bucket(opened_at, (select :days::timestamptz[])) - 1 as day, place_id, count(*) as opened, count(*) filter (where open) as open
                %s group by grouping sets (1, 2)""".formatted(PERIOD),
                period(days.get(0), until, visibility).with("days", days));
    }

    private static SqlParameters period(Instant from, Instant until, TicketVisibility visibility) {
        return new SqlParameters()
                .with("from", from)
                .with("until", until)
                .with("everywhere", visibility.scope().isEverywhere())
                .with("seen", visibility.scope().ids());
    }

    /** Counts open tickets by age: under a day, three days, a week, two weeks, and older. */
    public Mono<Map<String, Long>> openByAge(TicketVisibility visibility) {
        return sql.query(
                        Age.class,
                        """
                select name, count(t.id) as tickets
                from (values ('day', -1, 1), ('three-days', 1, 3), ('week', 3, 7), ('two-weeks', 7, 14), ('longer', 14, 99999)) age (name, first, last)
                left join ticket t on t.open and ($2 or t.place_id = any($3)) and extract(day from $1 - t.opened_at) between first and last - 1
                group by name, first order by first""",
                        clock.instant(),
                        visibility.scope().isEverywhere(),
                        visibility.scope().ids())
                .collectMap(Age::name, Age::tickets, LinkedHashMap::new);
    }

    private record Age(String name, long tickets) {}
}
