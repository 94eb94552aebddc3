package org.bandeng.reporting.web;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;

/** The days that somebody asked for, both included. A {@link ValidationException} says why they cannot be served. */
record DateRange(LocalDate first, LocalDate last) {

    private static final int DEFAULT_DAYS = 30;

    /** The statistics have a bar for each day. */
    private static final int MAX_YEARS = 10;

    /** Without an end it ends today, and without a start it has 30 days. */
    static DateRange forStatistics(String from, String until, LocalDate today) {
        LocalDate last = day(until, "until").orElse(today);
        LocalDate first = day(from, "from").orElse(last.minusDays(DEFAULT_DAYS - 1));
        ValidationException.require(!first.plusYears(MAX_YEARS).isBefore(last), "range-too-long", "from");
        requireOrder(first, last);
        return new DateRange(first, last);
    }

    /** Checks the days of an export, which may be any number, and open at either end. */
    static void check(@Nullable String from, @Nullable String until) {
        requireOrder(
                day(from, "from").orElse(LocalDate.MIN), day(until, "until").orElse(LocalDate.MAX));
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
