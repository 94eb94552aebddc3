package org.bandeng.simulation;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.bandeng.reporting.Summary;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketStatistics;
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
        List<Integer> ratings =
                counted.stream().flatMap(ticket -> ticket.ratings().stream()).toList();
        long good =
                ratings.stream().filter(score -> score >= LOWEST_GOOD_RATING).count();
        Summary shown = shown(outcome);
        BiConsumer<String, String> differs = (figure, detail) -> {
            if (reported.add(figure)) {
                violations.accept(new Violation("the statistics miscount " + figure, outcome.subject(), detail));
            }
        };
        if (shown.opened() != counted.size()
                || shown.open() != open
                || !Objects.equals(shown.done(), percent(counted.size() - open, counted.size()))) {
            differs.accept("the tickets", "%d of %d are open, but they show %s".formatted(open, counted.size(), shown));
        }
        if (!Objects.equals(shown.satisfied(), percent(good, ratings.size()))) {
            differs.accept("the ratings", "%s show as %s %%".formatted(ratings, shown.satisfied()));
        }
    }

    /** Reads the figures behind the page 数字, because rendering the page would take longer than the step. */
    private static Summary shown(Outcome outcome) {
        Instant from = SimulatedClock.START.atZone(SimulatedClock.ZONE).toInstant();
        Instant until = outcome.now().plusDays(1).atZone(SimulatedClock.ZONE).toInstant();
        return Summary.of(outcome.town()
                .bean(TicketStatistics.class)
                .counts(from, until, TicketVisibility.ALL)
                .block());
    }

    private static @Nullable Integer percent(long part, long whole) {
        return whole == 0 ? null : (int) Math.round(100.0 * part / whole);
    }
}
