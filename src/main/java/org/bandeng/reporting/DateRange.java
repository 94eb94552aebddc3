package org.bandeng.reporting;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;

/** The days that somebody asked for, both included. A {@link ValidationException} says why they cannot be served. */
public record DateRange(LocalDate first, LocalDate last) {

    private static final int DEFAULT_DAYS = 30;
    private static final int MAX_BARS = 31;

    /** More would keep the database busy for too long. */
    private static final int MAX_YEARS = 10;

    /** Without an end it ends today, and without a start it has 30 days. */
    public static DateRange forStatistics(String from, String until, LocalDate today) {
        LocalDate last = day(until, "until").orElse(today);
        LocalDate first = day(from, "from").orElse(last.minusDays(DEFAULT_DAYS - 1));
        ValidationException.require(!first.plusYears(MAX_YEARS).isBefore(last), "range-too-long", "from");
        requireOrder(first, last);
        return new DateRange(first, last);
    }

    /** Checks the days of an export, which may be any number, and open at either end. */
    public static void check(@Nullable String from, @Nullable String until) {
        requireOrder(
                day(from, "from").orElse(LocalDate.MIN), day(until, "until").orElse(LocalDate.MAX));
    }

    /** Returns the span before this one: as many whole months, the same days of the month before, or else as many days. */
    public DateRange previous() {
        LocalDate next = last.plusDays(1);
        if (first.getDayOfMonth() == 1 && YearMonth.from(first).equals(YearMonth.from(next))) {
            return new DateRange(first.minusMonths(1), last.minusMonths(1));
        }
        ChronoUnit unit = first.getDayOfMonth() == 1 && next.getDayOfMonth() == 1 ? ChronoUnit.MONTHS : ChronoUnit.DAYS;
        return new DateRange(first.minus(unit.between(first, next), unit), first.minusDays(1));
    }

    /** Returns the finest unit that gives a chart no more bars than a month has days. */
    ChronoUnit barUnit() {
        return Stream.of(ChronoUnit.DAYS, ChronoUnit.WEEKS, ChronoUnit.MONTHS)
                .filter(unit -> split(unit).size() <= MAX_BARS)
                .findFirst()
                .orElse(ChronoUnit.YEARS);
    }

    /** Cuts the span into days, or where a week, month or year of the calendar begins. */
    List<DateRange> split(ChronoUnit unit) {
        List<DateRange> parts = new ArrayList<>();
        LocalDate start = first;
        while (!start.isAfter(last)) {
            LocalDate next = switch (unit) {
                case WEEKS -> start.with(TemporalAdjusters.next(DayOfWeek.MONDAY));
                case MONTHS -> start.with(TemporalAdjusters.firstDayOfNextMonth());
                case YEARS -> start.with(TemporalAdjusters.firstDayOfNextYear());
                default -> start.plusDays(1);
            };
            parts.add(new DateRange(start, next.isAfter(last) ? last : next.minusDays(1)));
            start = next;
        }
        return parts;
    }

    Instant from(ZoneId zone) {
        return first.atStartOfDay(zone).toInstant();
    }

    Instant until(ZoneId zone) {
        return last.plusDays(1).atStartOfDay(zone).toInstant();
    }

    private static void requireOrder(LocalDate first, LocalDate last) {
        ValidationException.require(!first.isAfter(last), "range-reversed", "from");
    }

    private static Optional<LocalDate> day(@Nullable String text, String field) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        // A year with a sign or a leading zero parses too, and may be beyond what PostgreSQL reads.
        ValidationException.require(text.strip().matches("[1-9].*"), "range-unreadable", field);
        try {
            return Optional.of(LocalDate.parse(text.strip()));
        } catch (DateTimeParseException noDay) {
            throw new ValidationException("range-unreadable", field);
        }
    }
}
