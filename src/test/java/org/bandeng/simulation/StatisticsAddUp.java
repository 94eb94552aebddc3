package org.bandeng.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.bandeng.community.Scope;
import org.bandeng.reporting.DateRange;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.FiguresService;
import org.bandeng.reporting.Rate;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ticket.search.Totals;
import org.jspecify.annotations.Nullable;

/** The statistics equal a count from the tickets, in which every rating counts. */
final class StatisticsAddUp implements Invariant {

    private static final int LOWEST_GOOD_RATING = 4;

    private final Set<String> reported = new HashSet<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        if (outcome.after().equals(outcome.before())) {
            return;
        }
        List<TicketState> counted = outcome.tickets().stream()
                .filter(ticket -> !ticket.is("withdrawn", "merged"))
                .toList();
        long open = counted.stream().filter(TicketState::isOpen).count();
        List<Integer> ratings = outcome.tickets().stream()
                .flatMap(ticket -> ticket.ratings().stream())
                .toList();
        long good =
                ratings.stream().filter(score -> score >= LOWEST_GOOD_RATING).count();
        Totals shown = shown(outcome);
        BiConsumer<String, String> differs = (figure, detail) -> {
            if (reported.add(figure)) {
                violations.accept(new Violation("the statistics miscount " + figure, outcome.subject(), detail));
            }
        };
        if (shown.count(Figure.OPENED) != counted.size()
                || shown.count(Figure.STILL_OPEN) != open
                || !Objects.equals(Rate.DONE.of(shown), percent(counted.size() - open, counted.size()))) {
            differs.accept("the tickets", "%d of %d are open, but they show %s".formatted(open, counted.size(), shown));
        }
        if (!Objects.equals(Rate.SATISFIED.of(shown), percent(good, ratings.size()))) {
            differs.accept("the ratings", "%s show as %s %%".formatted(ratings, Rate.SATISFIED.of(shown)));
        }
    }

    /** Reads the figures behind the page 数字, because rendering the page would take longer than the step. */
    private static Totals shown(Outcome outcome) {
        FigureQuery all = new FigureQuery(
                new DateRange(
                        SimulatedClock.START.toLocalDate(),
                        outcome.now().toLocalDate().plusDays(1)),
                Map.of(),
                false);
        return outcome.town()
                .bean(FiguresService.class)
                .select(Scope.EVERYWHERE, all)
                .flatMap(selection -> outcome.town()
                        .bean(TicketStatistics.class)
                        .totals(
                                selection,
                                Set.of(
                                        Figure.OPENED,
                                        Figure.STILL_OPEN,
                                        Figure.SETTLED,
                                        Figure.RATED,
                                        Figure.SATISFIED)))
                .block();
    }

    private static @Nullable Integer percent(long part, long whole) {
        return whole == 0 ? null : (int) Math.round(100.0 * part / whole);
    }
}
