package org.bandeng.reporting;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.ticket.search.Figure;

/** Picks the few figures that need somebody's attention, each as a sentence with a link to its tickets. Pure. */
record Outliers(ReportWording words) {

    private static final int FEWEST_CASES = 5;
    private static final int FEWEST_MISSED = 2;

    /** A category stands out if its rate is so many points below that of all tickets. */
    private static final int POINTS_BELOW = 15;

    /** A building stands out if it has so many times the new tickets of the average one. */
    private static final int TIMES_THE_AVERAGE = 3;

    /** Returns at most one of each kind. The people come in the order of their missed deadlines. */
    List<Cell> in(Figures figures, List<Group> people) {
        return Stream.of(
                        count("overdue", figures.total(), Figure.OVERDUE, 1),
                        count("old", figures.total(), Figure.AGE_LONGER, 1),
                        people.stream()
                                .limit(1)
                                .flatMap(person -> count(
                                        person.name().isEmpty() ? "nobody" : "person",
                                        person,
                                        Figure.MISSED,
                                        FEWEST_MISSED)),
                        lowest("late", Rate.ON_TIME, Figure.LATE, figures),
                        lowest("unsatisfied", Rate.SATISFIED, Figure.RATED, figures),
                        busiest(figures))
                .flatMap(some -> some)
                .toList();
    }

    private Stream<Cell> count(String key, Group group, Figure figure, int fewest) {
        return group.count(figure) < fewest
                ? Stream.empty()
                : Stream.of(sentence(key, group.cell(figure), group.name(), group.count(figure)));
    }

    private Stream<Cell> lowest(String key, Rate rate, Figure linked, Figures figures) {
        int usual = percent(rate, figures.total());
        return figures.categories().stream()
                .filter(group -> !group.name().isEmpty() && group.totals().count(rate.whole()) >= FEWEST_CASES)
                .filter(group -> percent(rate, group) <= usual - POINTS_BELOW)
                .min(Comparator.comparingInt(group -> percent(rate, group)))
                .map(group ->
                        sentence(key, group.cell(linked), words.category(group.name()), percent(rate, group), usual))
                .stream();
    }

    private static int percent(Rate rate, Group group) {
        return Objects.requireNonNullElse(rate.of(group.totals()), 0);
    }

    private Stream<Cell> busiest(Figures figures) {
        double average = figures.buildings().values().stream()
                .mapToLong(group -> group.count(Figure.OPENED))
                .average()
                .orElse(0);
        int fewest = Math.max(FEWEST_CASES, (int) Math.ceil(average * TIMES_THE_AVERAGE));
        return figures.buildings().entrySet().stream()
                .max(Comparator.comparingLong(building -> building.getValue().count(Figure.OPENED)))
                .stream()
                .flatMap(building -> count(
                        "building",
                        building.getValue().withName(building.getKey().fullName()),
                        Figure.OPENED,
                        fewest));
    }

    private Cell sentence(String key, Cell count, Object... values) {
        return new Cell(words.shared("figures.outlier." + key, values), count.link(), List.of());
    }
}
