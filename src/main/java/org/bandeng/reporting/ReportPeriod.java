package org.bandeng.reporting;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Period;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import org.bandeng.data.Coded;

/**
 * A week from Monday to Sunday, a calendar month or a calendar year. Pure.
 *
 * @param first any day of it becomes its first day
 */
public record ReportPeriod(Unit unit, LocalDate first) {

    /** The length of a period. */
    public enum Unit implements Coded {
        WEEK,
        MONTH,
        YEAR;

        private Period length() {
            return switch (this) {
                case WEEK -> Period.ofWeeks(1);
                case MONTH -> Period.ofMonths(1);
                case YEAR -> Period.ofYears(1);
            };
        }

        private TemporalAdjuster start() {
            return switch (this) {
                case WEEK -> TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY);
                case MONTH -> TemporalAdjusters.firstDayOfMonth();
                case YEAR -> TemporalAdjusters.firstDayOfYear();
            };
        }
    }

    public ReportPeriod {
        first = first.with(unit.start());
    }

    public ReportPeriod previous() {
        return new ReportPeriod(unit, first.minusDays(1));
    }

    public ReportPeriod next() {
        return new ReportPeriod(unit, first.plus(unit.length()));
    }

    public LocalDate last() {
        return next().first.minusDays(1);
    }

    boolean isRunningYear(LocalDate today) {
        return unit == Unit.YEAR && first.getYear() == today.getYear();
    }

    public DateRange days() {
        return new DateRange(first, last());
    }

    /** Returns the days that it is compared with. Half a year is not compared with a whole one. */
    DateRange comparedWith(LocalDate today) {
        return isRunningYear(today)
                ? new DateRange(previous().first, today.minusYears(1))
                : previous().days();
    }
}
