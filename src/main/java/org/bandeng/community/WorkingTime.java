package org.bandeng.community;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;

/**
 * Calculates durations and deadlines that count only opening hours.
 *
 * @param calendar the opening hours
 */
public record WorkingTime(OpeningHours calendar) {

    /** The search limit. A calendar that is closed for longer is misconfigured, and no deadline may depend on it. */
    private static final int DAYS_AHEAD = 400;

    /** Stands for the end of the day, because {@link LocalTime} has no 24:00. */
    private static final LocalTime LAST_SECOND = LocalTime.of(23, 59, 59);

    private record Span(LocalDateTime from, LocalDateTime to) {}

    /**
     * Adds working time to a start time.
     *
     * @param from the start, which may be outside opening hours
     * @param working must not be negative; zero gives the first open moment at or after the start
     * @throws IllegalStateException if the next 400 days have too little working time
     */
    public LocalDateTime deadline(LocalDateTime from, Duration working) {
        Duration left = working;
        for (int ahead = 0; ahead <= DAYS_AHEAD; ahead++) {
            for (Span open : spans(from.toLocalDate().plusDays(ahead))) {
                LocalDateTime begin = open.from().isBefore(from) ? from : open.from();
                if (!begin.isBefore(open.to())) {
                    continue;
                }
                Duration here = Duration.between(begin, open.to());
                if (left.compareTo(here) <= 0) {
                    return begin.plus(left);
                }
                left = left.minus(here);
            }
        }
        throw new IllegalStateException(
                "The office has not %s of working time in the %d days after %s; look into calendar.yaml"
                        .formatted(working, DAYS_AHEAD, from));
    }

    /** Returns the working time between two moments; zero if the second is not later. */
    public Duration between(LocalDateTime from, LocalDateTime to) {
        Duration sum = Duration.ZERO;
        for (LocalDate day = from.toLocalDate(); !day.isAfter(to.toLocalDate()); day = day.plusDays(1)) {
            for (Span open : spans(day)) {
                LocalDateTime begin = open.from().isBefore(from) ? from : open.from();
                LocalDateTime end = open.to().isAfter(to) ? to : open.to();
                if (begin.isBefore(end)) {
                    sum = sum.plus(Duration.between(begin, end));
                }
            }
        }
        return sum;
    }

    private List<Span> spans(LocalDate day) {
        return calendar.hoursOn(day).stream()
                .map(hours -> new Span(
                        day.atTime(hours.from()),
                        hours.to().isBefore(LAST_SECOND)
                                ? day.atTime(hours.to())
                                : day.plusDays(1).atStartOfDay()))
                .toList();
    }
}
