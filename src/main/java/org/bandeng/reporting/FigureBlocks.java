package org.bandeng.reporting;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.Place;
import org.bandeng.reporting.Block.Bar;
import org.bandeng.reporting.Block.Building;
import org.bandeng.reporting.Block.Buildings;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.reporting.Block.Chart;
import org.bandeng.reporting.Block.Table;
import org.bandeng.reporting.Block.Tile;
import org.bandeng.reporting.Block.Tiles;
import org.bandeng.reporting.Block.Value;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;
import org.jspecify.annotations.Nullable;

/** Makes the tiles, charts and tables that the pages and the reports share. Pure. */
record FigureBlocks(ReportWording words) {

    private static final double MAX_HEAT = 5;
    private static final int NAME_WIDTH = 20;
    private static final int LAST_WIDTH = 14;
    private static final int BEST_MARK = 5;

    /** A figure with the key of its name. */
    private record Column(String key, Function<Group, Cell> cell, BiFunction<Totals, Totals, Change> change) {}

    private static Column count(Figure figure) {
        return new Column(figure.code(), group -> group.cell(figure), (_, _) -> Change.NONE);
    }

    private static Column rate(String key, Rate rate) {
        return new Column(key, group -> group.cell(rate), (now, before) -> Change.of(rate, now, before));
    }

    private Column time(String key, Figure median) {
        return new Column(
                key,
                group -> Cell.of(words.duration(group.totals().time(median))),
                (now, before) -> Change.of(median, now, before));
    }

    private List<Column> work() {
        return List.of(
                count(Figure.OPENED),
                count(Figure.FINISHED),
                rate("done", Rate.DONE),
                rate("onTime", Rate.ON_TIME),
                rate("satisfied", Rate.SATISFIED),
                time("accepted", Figure.UNTIL_ACCEPTED),
                time("resolved", Figure.UNTIL_RESOLVED));
    }

    /** Returns the figures of the period beside those of the one before, which {@code before} names. */
    Tiles overview(Figures figures, String before) {
        return compared(work(), figures.total(), figures.previous(), before);
    }

    Tiles ratings(Group total, Group previous, String before) {
        return compared(
                List.of(
                        rate("satisfied", Rate.SATISFIED),
                        rate("answered", Rate.ANSWERED),
                        count(Figure.REMARKED),
                        count(Figure.UNSATISFIED),
                        count(Figure.LOW),
                        rate("won-back", Rate.WON_BACK)),
                total,
                previous,
                before);
    }

    private Tiles compared(List<Column> columns, Group total, Group previous, String before) {
        return new Tiles(columns.stream()
                .map(column -> new Tile(
                        name(column),
                        column.cell.apply(total),
                        before,
                        column.cell.apply(previous),
                        column.change.apply(total.totals(), previous.totals())))
                .toList());
    }

    /** Returns what is overdue now, and the age of what is open. */
    Tiles backlog(Group total) {
        return new Tiles(Stream.of(
                        Figure.OVERDUE,
                        Figure.OPEN_NOW,
                        Figure.AGE_DAY,
                        Figure.AGE_THREE_DAYS,
                        Figure.AGE_WEEK,
                        Figure.AGE_TWO_WEEKS,
                        Figure.AGE_LONGER)
                .map(figure -> new Tile(name(count(figure)), total.cell(figure)))
                .toList());
    }

    /** Returns what came in beside what was done. */
    Chart timeline(Figures figures) {
        DateRange days = figures.total().query().days();
        List<Figure> series = List.of(Figure.OPENED, Figure.FINISHED);
        return new Chart(
                words.shared("figures.timeline." + days.barUnit().name()),
                true,
                series.stream().map(figure -> name(count(figure))).toList(),
                figures.timeline().stream()
                        .map(part -> new Bar(
                                label(part.query().days().first(), days),
                                series.stream().map(part::bar).toList()))
                        .toList());
    }

    /** A label is as short as its neighbours allow, because a month's days share the width of a page. */
    private String label(LocalDate start, DateRange days) {
        boolean oneMonth = YearMonth.from(days.first()).equals(YearMonth.from(days.last()));
        String pattern = switch (days.barUnit()) {
            case DAYS ->
                days.first().plusWeeks(1).isAfter(days.last())
                        ? "day-of-week"
                        : !oneMonth && (start.getDayOfMonth() == 1 || start.equals(days.first()))
                                ? "short-day"
                                : "day-of-month";
            case WEEKS -> "short-day";
            case MONTHS -> days.first().getYear() == days.last().getYear() ? "month" : "short-month";
            default -> "year";
        };
        return words.time(pattern, start);
    }

    /** Returns how often each mark was given. */
    Chart spread(Map<String, Group> marks) {
        String name = words.shared("ratings.spread");
        return new Chart(
                name,
                false,
                List.of(name),
                IntStream.iterate(BEST_MARK, mark -> mark > 0, mark -> mark - 1)
                        .mapToObj(mark -> new Bar(
                                words.shared("inbox.mark", mark), List.of(given(marks.get(String.valueOf(mark))))))
                        .toList());
    }

    private static Value given(@Nullable Group mark) {
        return mark == null ? new Value(0, Cell.of(0)) : mark.bar(Figure.RATED);
    }

    /** Returns the share of good marks in each month or year. */
    Chart trend(List<Group> parts, ChronoUnit unit) {
        String name = words.shared("ratings.trend." + unit.name());
        return new Chart(
                name,
                false,
                List.of(name),
                parts.stream()
                        .dropWhile(part -> part.count(Figure.RATED) == 0)
                        .map(part -> new Bar(
                                words.time(
                                        unit == ChronoUnit.YEARS ? "year" : "month-of-year",
                                        part.query().days().first()),
                                List.of(new Value(
                                        Objects.requireNonNullElse(Rate.SATISFIED.of(part.totals()), 0),
                                        part.cell(Rate.SATISFIED)))))
                        .toList());
    }

    /** Returns the categories. A report gives the confidential tickets one row without a category. */
    Table categories(Figures figures) {
        List<Group> rows = new ArrayList<>(named(figures.categories(), words::category));
        figures.categories().stream()
                .filter(group -> group.name().isEmpty())
                .forEach(group -> rows.add(group.withName(words.own("withheld"))));
        rows.add(figures.total().withName(words.own("total")));
        return table("inbox.category", columns(figures), rows);
    }

    Table grids(Figures figures) {
        return table("place.grid", columns(figures), named(figures.grids(), name -> name));
    }

    private List<Column> columns(Figures figures) {
        List<Column> columns = new ArrayList<>(work());
        columns.add(1, count(Figure.STILL_OPEN));
        // Paper has no room for nine columns.
        columns.removeIf(column -> figures.total().query().forReport() && column.key.equals("accepted"));
        return columns;
    }

    private static List<Group> named(List<Group> groups, UnaryOperator<String> name) {
        return groups.stream()
                .filter(group -> !group.name().isEmpty())
                .map(group -> group.withName(name.apply(group.name())))
                .toList();
    }

    /** Returns each person's own figures. The tickets that nobody held have a row too, or their missed deadlines would vanish. */
    Table people(List<Group> people) {
        return table(
                "ticket.assignee",
                List.of(
                        count(Figure.MISSED),
                        count(Figure.FINISHED),
                        rate("onTime", Rate.OWN_ON_TIME),
                        rate("satisfied", Rate.SATISFIED),
                        time("accepted", Figure.OWN_UNTIL_ACCEPTED),
                        time("resolved", Figure.OWN_UNTIL_RESOLVED),
                        count(Figure.OPEN_NOW),
                        count(Figure.OVERDUE)),
                people.stream()
                        .map(person ->
                                person.name().isEmpty() ? person.withName(words.shared("figures.nobody")) : person)
                        .toList());
    }

    private Table table(String heading, List<Column> columns, List<Group> rows) {
        List<Integer> widths = new ArrayList<>(List.of(NAME_WIDTH, LAST_WIDTH));
        widths.addAll(
                1, Collections.nCopies(columns.size() - 1, (100 - NAME_WIDTH - LAST_WIDTH) / (columns.size() - 1)));
        return new Table(
                Stream.concat(Stream.of(words.shared(heading)), columns.stream().map(this::name))
                        .toList(),
                widths,
                rows.stream()
                        .map(row -> Stream.concat(
                                        Stream.of(Cell.of(row.name())),
                                        columns.stream().map(column -> column.cell.apply(row)))
                                .toList())
                        .toList());
    }

    private String name(Column column) {
        return words.shared("figures." + column.key);
    }

    /** Returns a building, shaded by its tickets beside those of the busiest one. */
    static Building building(Place place, String name, Figures figures) {
        Group own = figures.buildings().get(place);
        if (own == null) {
            return new Building(name, Cell.of(0), 0);
        }
        long most = figures.buildings().values().stream()
                .mapToLong(group -> group.count(Figure.OPENED))
                .max()
                .orElseThrow();
        return new Building(name, own.cell(Figure.OPENED), (int) Math.ceil(own.count(Figure.OPENED) * MAX_HEAT / most));
    }

    /** Returns the busiest buildings under their full names. */
    static Buildings busiestBuildings(Figures figures, int limit) {
        return new Buildings(busiest(figures, limit).stream()
                .map(place -> building(place, place.fullName(), figures))
                .toList());
    }

    /** Returns the buildings with the most new tickets, the busiest first. */
    static List<Place> busiest(Figures figures, int limit) {
        return figures.buildings().entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<Place, Group> each) ->
                                -each.getValue().count(Figure.OPENED))
                        .thenComparing(each -> each.getKey().fullName(), NaturalOrder::compare))
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
    }
}
