package org.bandeng.reporting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.reporting.Block.Table;
import org.bandeng.reporting.Comparison.Row;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.jspecify.annotations.Nullable;

/** Lays a comparison out for a page, a report or a spreadsheet. Rates decide the order, because counts grow with size. Pure. */
record ComparisonTables(Comparison comparison, ReportWording words) {

    private static final double HUNDRED = 100;
    private static final double MINUTES_PER_HOUR = 60;

    /** The keys of the headings of {@link #sheet}. */
    static final List<String> SHEET_COLUMNS = Stream.of(
                    "kind",
                    "name",
                    "households",
                    "opened",
                    "per-hundred.opened",
                    "finished",
                    "on-time",
                    "sheet.late",
                    "sheet.onTime",
                    "sheet.resolved",
                    "overdue",
                    "sheet.rated",
                    "sheet.good",
                    "sheet.satisfied")
            .map(key -> "figures." + key)
            .toList();

    private record Column(String key, Function<Row, Cell> cell) {}

    /** Returns the table of the page of figures, the least punctual first. */
    Table work() {
        return table(
                sorted(Rate.ON_TIME, Comparator.naturalOrder()),
                "/inbox/figures",
                Stream.of(
                        rate("onTime", Rate.ON_TIME),
                        late(),
                        count(Figure.OVERDUE),
                        time(),
                        rate("satisfied", Rate.SATISFIED),
                        count(Figure.OPENED),
                        perHundred(Figure.OPENED),
                        count(Figure.FINISHED)));
    }

    /** Returns the table of the page of ratings, the least liked first. */
    Table ratings() {
        return table(
                sorted(Rate.SATISFIED, Comparator.naturalOrder()),
                "/inbox/figures/ratings",
                Stream.of(
                        rate("satisfied", Rate.SATISFIED),
                        rate("answered", Rate.ANSWERED),
                        count(Figure.UNSATISFIED),
                        count(Figure.LOW),
                        perHundred(Figure.UNSATISFIED)));
    }

    /** Returns the table of a report, the most punctual first. */
    Table ranking() {
        return table(
                sorted(Rate.ON_TIME, Comparator.reverseOrder()),
                "",
                Stream.of(
                        new Column("rank", this::rank),
                        rate("onTime", Rate.ON_TIME),
                        late(),
                        time(),
                        rate("satisfied", Rate.SATISFIED),
                        count(Figure.OPENED),
                        perHundred(Figure.OPENED)));
    }

    /** Equal rates share a rank. */
    private Cell rank(Row row) {
        Integer own = percent(Rate.ON_TIME, row);
        if (own == null || row.group().name().isEmpty()) {
            return Cell.of(ReportWording.UNKNOWN);
        }
        return Cell.of(1
                + comparison.rows().stream()
                        .filter(other -> !other.group().name().isEmpty())
                        .filter(other -> Objects.requireNonNullElse(percent(Rate.ON_TIME, other), 0) > own)
                        .count());
    }

    /** Returns the rows of {@link #work} as numbers. An unknown one is an empty text. */
    List<List<Object>> sheet() {
        return sorted(Rate.ON_TIME, Comparator.naturalOrder()).stream()
                .map(row -> List.of(
                        heading(),
                        name(row),
                        orEmpty(row.households().stream().boxed().findAny().orElse(null)),
                        row.group().count(Figure.OPENED),
                        orEmpty(perHundred(row, Figure.OPENED)),
                        row.group().count(Figure.FINISHED),
                        row.group().count(Figure.ON_TIME),
                        row.group().count(Figure.LATE),
                        orEmpty(percent(Rate.ON_TIME, row)),
                        orEmpty(hours(row.group().totals().time(Figure.UNTIL_RESOLVED))),
                        row.group().count(Figure.OVERDUE),
                        row.group().count(Figure.RATED),
                        row.group().count(Figure.SATISFIED),
                        orEmpty(percent(Rate.SATISFIED, row))))
                .toList();
    }

    private static Object orEmpty(@Nullable Object value) {
        return Objects.requireNonNullElse(value, "");
    }

    private static @Nullable Double hours(@Nullable Duration time) {
        return time == null ? null : tenths(time.toMinutes() / MINUTES_PER_HOUR);
    }

    private static double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }

    /** Returns what a row counts. */
    String explanation() {
        return words.shared("figures.by." + comparison.dimension().code() + (isOfCompanies() ? ".held" : ".means"));
    }

    private boolean isOfCompanies() {
        return comparison.rows().stream().anyMatch(row -> row.group().query().isOfCompanies());
    }

    /** Of two with the same rate, the one with more tickets has shown it more often. Those without a rate or a name come last. */
    private List<Row> sorted(Rate rate, Comparator<Integer> order) {
        return comparison.rows().stream()
                .sorted(Comparator.comparing((Row row) -> row.group().name().isEmpty())
                        .thenComparing(row -> percent(rate, row) == null && !hasOnlyBacklog(rate, row))
                        .thenComparing(row -> Objects.requireNonNullElse(percent(rate, row), 0), order)
                        .thenComparingLong(row -> -row.group().totals().count(rate.whole()))
                        .thenComparing(row -> row.group().name(), NaturalOrder::compare))
                .toList();
    }

    /** Somebody who has finished nothing, and whose tickets were late before the period, counts as not punctual at all. */
    private static boolean hasOnlyBacklog(Rate rate, Row row) {
        return rate == Rate.ON_TIME && row.group().count(Figure.OVERDUE) > 0;
    }

    private static @Nullable Integer percent(Rate rate, Row row) {
        return rate.of(row.group().totals());
    }

    /** @param page where a row's name leads; empty for nowhere */
    private Table table(List<Row> rows, String page, Stream<Column> wanted) {
        boolean registered = rows.stream().anyMatch(row -> row.households().isPresent());
        List<Column> columns =
                new ArrayList<>(wanted.filter(column -> registered || !column.key.startsWith("per-hundred"))
                        .toList());
        columns.addFirst(new Column(
                comparison.dimension().code(),
                row -> new Cell(
                        name(row),
                        page.isEmpty() ? "" : page + row.group().query().parameters(List.of()),
                        List.of())));
        return Table.even(
                columns.stream()
                        .map(column -> words.shared("figures." + column.key))
                        .toList(),
                rows.stream()
                        .map(row -> columns.stream()
                                .map(column -> column.cell.apply(row))
                                .toList())
                        .toList());
    }

    private String heading() {
        return words.shared("figures." + comparison.dimension().code());
    }

    /** A report gives confidential tickets no estate. */
    private String name(Row row) {
        Group group = row.group();
        if (!group.name().isEmpty()) {
            return group.name();
        }
        return group.query().forReport() && comparison.dimension() == Dimension.ESTATE
                ? words.own("no-estate")
                : words.shared("figures.none." + comparison.dimension().code());
    }

    private static Column count(Figure figure) {
        return new Column(figure.code(), row -> row.group().cell(figure));
    }

    private static Column rate(String key, Rate rate) {
        return new Column(key, row -> row.group().cell(rate));
    }

    private Column late() {
        return new Column(
                isOfCompanies() ? "missed" : "late", row -> row.group().cell(Figure.LATE));
    }

    private Column time() {
        return new Column(
                "resolved", row -> Cell.of(words.duration(row.group().totals().time(Figure.UNTIL_RESOLVED))));
    }

    private static Column perHundred(Figure figure) {
        return new Column(
                "per-hundred." + figure.code(),
                row -> Optional.ofNullable(perHundred(row, figure))
                        .map(value -> new Cell(
                                String.format(Locale.ROOT, "%.1f", value),
                                "",
                                List.of(
                                        row.group().cell(figure),
                                        Cell.of(row.households().orElseThrow()))))
                        .orElse(Cell.of(ReportWording.UNKNOWN)));
    }

    private static @Nullable Double perHundred(Row row, Figure figure) {
        return row.households().isEmpty()
                ? null
                : tenths(row.group().count(figure) * HUNDRED / row.households().getAsLong());
    }
}
