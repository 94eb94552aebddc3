package org.bandeng.reporting;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.PlaceKeys;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.topic.TopicStatistics;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts what one staff member may see. The page of figures, the page of ratings and the reports all ask here. */
@Service
@RequiredArgsConstructor
public class FiguresService {

    /** What a row of a table shows. */
    private static final Set<Figure> WORK = Set.of(
            Figure.OPENED,
            Figure.STILL_OPEN,
            Figure.SETTLED,
            Figure.FINISHED,
            Figure.ON_TIME,
            Figure.LATE,
            Figure.RATED,
            Figure.SATISFIED,
            Figure.UNTIL_ACCEPTED,
            Figure.UNTIL_RESOLVED);

    private static final Set<Figure> OWN_WORK = Set.of(
            Figure.FINISHED,
            Figure.KEPT,
            Figure.MISSED,
            Figure.RATED,
            Figure.SATISFIED,
            Figure.OWN_UNTIL_ACCEPTED,
            Figure.OWN_UNTIL_RESOLVED,
            Figure.OPEN_NOW,
            Figure.OVERDUE);

    private static final Set<Figure> RATINGS = only(Figure::countsSurveys);

    private static final Set<Figure> TOTAL =
            only(figure -> WORK.contains(figure) || figure.isAboutNow() || figure.countsSurveys());

    private static final Comparator<Group> BUSIEST_FIRST = Comparator.comparingLong(
                    (Group group) -> -group.count(Figure.OPENED))
            .thenComparingLong(group -> -group.count(Figure.FINISHED))
            .thenComparing(Group::name, NaturalOrder::compare);

    private static final Comparator<Group> LATEST_FIRST = Comparator.comparingLong(
                    (Group group) -> -group.count(Figure.MISSED))
            .thenComparing(
                    group -> Objects.requireNonNullElse(group.totals().time(Figure.OWN_UNTIL_RESOLVED), Duration.ZERO)
                            .negated())
            .thenComparing(Group::name);

    private final TicketStatistics statistics;
    private final TopicStatistics topics;
    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final OrganisationRepository organisations;
    private final StaffRepository staff;
    private final Clock clock;

    private volatile @Nullable PlaceKeys lastKeys;

    private static Set<Figure> only(Predicate<Figure> wanted) {
        return Stream.of(Figure.values()).filter(wanted).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the rows that a query means for somebody with this scope. */
    public Mono<Selection> select(Scope scope, FigureQuery query) {
        Map<String, String> titles =
                dialogs.scripts().all().stream().collect(Collectors.toMap(Script::name, Script::title));
        return Mono.zip(placeKeys(), query.forReport() ? confidential() : Mono.just(Selection.Withheld.NOTHING))
                .map(known -> new Selection(
                        query.days().from(clock.getZone()),
                        query.days().until(clock.getZone()),
                        scope,
                        known.getT1(),
                        titles,
                        known.getT2(),
                        query.only()));
    }

    /** Returns what somebody with this scope may compare. A {@link ValidationException} says that the query asks about something else. */
    public Mono<Jurisdiction> jurisdiction(Scope scope, FigureQuery query) {
        return placeKeys().map(keys -> new Jurisdiction(scope, keys)).doOnNext(reader -> reader.check(query));
    }

    private Mono<PlaceKeys> placeKeys() {
        return places.directory().zipWith(organisations.current(), (directory, known) -> {
            PlaceKeys keys = lastKeys;
            if (keys == null || !keys.isOf(directory, known)) {
                keys = new PlaceKeys(directory, known);
                lastKeys = keys;
            }
            return keys;
        });
    }

    private Mono<Selection.Withheld> confidential() {
        Set<String> categories = dialogs.scripts().all().stream()
                .filter(script -> script.head().confidential())
                .map(Script::name)
                .collect(Collectors.toSet());
        return topics.ticketsOfClosedTopics()
                .collect(Collectors.toSet())
                .map(numbers -> new Selection.Withheld(categories, numbers));
    }

    Mono<Figures> figures(Scope scope, FigureQuery query, DateRange compared, boolean withGrids) {
        return Mono.zip(
                        total(scope, query, TOTAL),
                        total(scope, query.withDays(compared), WORK),
                        overTime(scope, query, query.days().barUnit(), Set.of(Figure.OPENED, Figure.FINISHED)),
                        named(Dimension.CATEGORY, scope, query),
                        withGrids ? named(Dimension.GRID, scope, query) : Mono.just(List.<Group>of()),
                        buildings(scope, query))
                .map(found -> new Figures(
                        found.getT1(), found.getT2(), found.getT3(), found.getT4(), found.getT5(), found.getT6()));
    }

    /** Returns a group for each person, those who missed the most deadlines first. */
    Mono<List<Group>> people(Scope scope, FigureQuery query) {
        return staff.names().flatMap(names -> {
            Map<String, String> byKey = new HashMap<>();
            names.forEach((id, name) -> byKey.put(String.valueOf(id.value()), name));
            return by(Dimension.PERSON, scope, query, OWN_WORK)
                    .map(group -> new Group(byKey.getOrDefault(group.name(), ""), group.query(), group.totals()))
                    .collectSortedList(LATEST_FIRST);
        });
    }

    Mono<Group> ratings(Scope scope, FigureQuery query) {
        return total(scope, query, RATINGS);
    }

    /** Returns the ratings of each mark that was given. */
    Mono<Map<String, Group>> marks(Scope scope, FigureQuery query) {
        return by(Dimension.MARK, scope, query, Set.of(Figure.RATED)).collectMap(Group::name);
    }

    Mono<List<Group>> overTime(Scope scope, FigureQuery query, ChronoUnit unit, Set<Figure> figures) {
        List<DateRange> parts = query.days().split(unit);
        List<Instant> starts =
                parts.stream().map(part -> part.from(clock.getZone())).toList();
        return select(scope, query)
                .flatMap(selection -> statistics.overTime(starts, selection, figures))
                .map(totals -> IntStream.range(0, parts.size())
                        .mapToObj(part -> new Group("", query.withDays(parts.get(part)), totals.get(part)))
                        .toList());
    }

    private Mono<Group> total(Scope scope, FigureQuery query, Set<Figure> figures) {
        return select(scope, query)
                .flatMap(selection -> statistics.totals(selection, figures))
                .map(totals -> new Group("", query, totals));
    }

    private Mono<List<Group>> named(Dimension dimension, Scope scope, FigureQuery query) {
        return by(dimension, scope, query, WORK).collectSortedList(BUSIEST_FIRST);
    }

    private Mono<Map<Place, Group>> buildings(Scope scope, FigureQuery query) {
        return places.directory()
                .flatMap(directory -> by(Dimension.BUILDING, scope, query, Set.of(Figure.OPENED))
                        .filter(group -> !group.name().isEmpty())
                        .collectMap(group -> directory
                                .place(new PlaceId(Long.parseLong(group.name())))
                                .orElseThrow()));
    }

    /** Returns the groups, named by their keys. */
    private Flux<Group> by(Dimension dimension, Scope scope, FigureQuery query, Set<Figure> figures) {
        return select(scope, query)
                .flatMap(selection -> statistics.by(dimension, selection, figures))
                .flatMapIterable(Map::entrySet)
                .map(group -> new Group(
                        group.getKey().equals(Dimension.NONE) ? "" : group.getKey(),
                        query.narrowed(dimension, group.getKey()),
                        group.getValue()));
    }
}
