package org.bandeng.reporting;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bandeng.ticket.search.TicketTimes;
import org.bandeng.ticket.search.TicketTotals;
import org.jspecify.annotations.Nullable;

/**
 * Statistics for a set of tickets. Rates are rounded percentages, or null if the denominator is zero.
 *
 * @param opened the number of tickets, excluding withdrawn and merged ones
 * @param open the number still open
 * @param done 办结率: the share of tickets that are resolved now
 * @param onTime 按时率: the share of resolved or late tickets that never missed a deadline
 * @param satisfied 满意率: the share of ratings that are four or five
 * @param untilAccepted the median elapsed time from opening to acceptance; null if none was accepted
 * @param untilResolved the median elapsed time from opening to the latest resolution; null if none was resolved
 */
public record Summary(
        long opened,
        long open,
        @Nullable Integer done,
        @Nullable Integer onTime,
        @Nullable Integer satisfied,
        @Nullable Duration untilAccepted,
        @Nullable Duration untilResolved) {

    private static final double MICROS_PER_SECOND = 1e6;
    private static final double ALL = 100.0;

    /** Computes the statistics for these tickets. */
    public static Summary of(Collection<TicketTimes> cases) {
        return of(new TicketTotals(
                cases.size(),
                count(cases, TicketTimes::open),
                count(cases, each -> each.resolvedAt() != null),
                count(cases, each -> each.resolvedAt() != null && !each.late()),
                count(cases, TicketTimes::late),
                cases.stream().mapToLong(TicketTimes::rated).sum(),
                cases.stream().mapToLong(TicketTimes::satisfied).sum(),
                medianSeconds(cases, TicketTimes::untilAccepted),
                medianSeconds(cases, TicketTimes::untilResolved)));
    }

    /** Computes the statistics for tickets that are counted already. */
    public static Summary of(TicketTotals totals) {
        return new Summary(
                totals.opened(),
                totals.open(),
                percent(totals.resolved(), totals.opened()),
                percent(totals.onTime(), totals.onTime() + totals.late()),
                percent(totals.satisfied(), totals.rated()),
                duration(totals.secondsUntilAccepted()),
                duration(totals.secondsUntilResolved()));
    }

    private static long count(Collection<TicketTimes> cases, Predicate<TicketTimes> condition) {
        return cases.stream().filter(condition).count();
    }

    private static @Nullable Duration duration(@Nullable Double seconds) {
        return seconds == null ? null : Duration.of(Math.round(seconds * MICROS_PER_SECOND), ChronoUnit.MICROS);
    }

    private static @Nullable Integer percent(long part, long whole) {
        return whole == 0 ? null : (int) Math.round(part * ALL / whole);
    }

    /** Returns the median. For an even count, it is the mean of the two middle values. */
    private static @Nullable Double medianSeconds(
            Collection<TicketTimes> cases, Function<TicketTimes, @Nullable Duration> time) {
        List<Duration> times =
                cases.stream().map(time).filter(Objects::nonNull).sorted().toList();
        if (times.isEmpty()) {
            return null;
        }
        Duration both = times.get(times.size() / 2).plus(times.get((times.size() - 1) / 2));
        return TimeUnit.MICROSECONDS.convert(both) / MICROS_PER_SECOND / 2;
    }
}
