package org.bandeng.ticket.search;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.survey.Ratings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calculates the figures of every page and report, and finds the rows behind them. */
@Repository
@RequiredArgsConstructor
public class TicketStatistics {

    private static final String ALL = "'" + Dimension.NONE + "'::text";

    private final Sql sql;
    private final Clock clock;

    private record Value(
            String figure, String key, @Nullable Double value) {}

    public Mono<Totals> totals(Selection selection, Set<Figure> figures) {
        return grouped(ALL, selection, figures, selection.parameters(clock.instant()))
                .map(groups -> groups.getOrDefault(Dimension.NONE, Totals.NONE));
    }

    /** Returns the totals of each key that has rows. */
    public Mono<Map<String, Totals>> by(Dimension dimension, Selection selection, Set<Figure> figures) {
        return grouped(dimension.key(), selection, figures, selection.parameters(clock.instant()));
    }

    /**
     * Returns the totals of each part of the period.
     *
     * @param starts the start of each part, in order
     */
    public Mono<List<Totals>> overTime(List<Instant> starts, Selection selection, Set<Figure> figures) {
        return grouped(
                        "width_bucket(f.at, (select :starts::timestamptz[]))::text",
                        selection,
                        figures,
                        selection.parameters(clock.instant()).with("starts", starts))
                .map(parts -> IntStream.rangeClosed(1, starts.size())
                        .mapToObj(part -> parts.getOrDefault(String.valueOf(part), Totals.NONE))
                        .toList());
    }

    private Mono<Map<String, Totals>> grouped(
            String key, Selection selection, Set<Figure> figures, SqlParameters values) {
        String query = figures.stream()
                .sorted()
                .collect(Collectors.groupingBy(
                        figure -> figure.in(selection).source(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(pass -> "select %s as key, unnest(%s) as figure, unnest(%s) as value%s group by 1"
                        .formatted(
                                key,
                                array(pass.getValue(), figure -> "'" + figure.name() + "'"),
                                array(
                                        pass.getValue(),
                                        figure -> figure.in(selection).measure()),
                                pass.getKey().rowsOf(selection)))
                .collect(Collectors.joining(" union all "));
        return sql.query(Value.class, query, values)
                .filter(row -> row.value != null)
                .collect(Collectors.groupingBy(
                        Value::key,
                        Collectors.collectingAndThen(
                                Collectors.toMap(
                                        (Value row) -> Figure.valueOf(row.figure),
                                        row -> Objects.requireNonNull(row.value)),
                                Totals::new)));
    }

    private static String array(List<Figure> figures, Function<Figure, String> element) {
        return figures.stream().map(element).collect(Collectors.joining(", ", "array[", "]"));
    }

    /** Returns the ids of the tickets or surveys that these figures count, the latest first. */
    public Mono<long[]> idsOf(Selection selection, Set<Figure> figures) {
        String query = figures.stream()
                .sorted()
                .map(figure -> "select f.id, f.at" + figure.rowsOf(selection))
                .collect(Collectors.joining(" union all ", "select id from (", ") counted order by at desc, id desc"));
        return sql.stream(Long.class, query, selection.parameters(clock.instant()))
                .collect(LongStream::builder, LongStream.Builder::add)
                .map(ids -> ids.build().toArray());
    }

    private record Missed(TicketId id, Instant at) {}

    /** Returns for some tickets when a deadline first passed in the hands of the selected person or company. */
    public Mono<Map<TicketId, Instant>> missedAt(Selection selection, Figure missed, long[] tickets) {
        return sql.query(
                        Missed.class,
                        "select f.id, min(f.at) as at%s and t.id = any(:ids::bigint[]) group by 1"
                                .formatted(missed.rowsOf(selection)),
                        selection
                                .parameters(clock.instant())
                                .with("ids", LongStream.of(tickets).boxed().toList()))
                .collectMap(Missed::id, Missed::at);
    }

    private record Key(long id, String key) {}

    /** Returns the key that each of these surveys has. */
    public Mono<Map<Long, String>> keysOfSurveys(Dimension dimension, Selection selection, List<Long> surveys) {
        return sql.query(
                        Key.class,
                        "select f.id, %s as key%s and f.id = any(:ids::bigint[])"
                                .formatted(dimension.key(), Figure.ASKED.rowsOf(selection)),
                        selection.parameters(clock.instant()).with("ids", surveys))
                .collectMap(Key::id, Key::key);
    }

    /** Returns the tickets that a figure counts, the oldest first. Meant for a year at most. */
    public Flux<TicketTimes> tickets(Selection selection, Figure figure) {
        return sql.query(
                TicketTimes.class,
                """
                select t.number, t.category, %s as title, t.place_id, t.opened_at, t.open, t.accepted_at,
                    case when not t.open then t.resolved_at end as resolved_at, %s as mark
                %s order by t.opened_at""".formatted(Dimension.CATEGORY.key(), Ratings.MARK, figure.rowsOf(selection)),
                selection.parameters(clock.instant()));
    }
}
