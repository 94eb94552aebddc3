package org.bandeng.reporting;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import org.bandeng.data.Coded;

/**
 * A week from Monday to Sunday, or a calendar month. Pure.
 *
 * @param first any day of it becomes its first day
 */
public record ReportPeriod(Unit unit, LocalDate first) {

    /** The length of a period. */
    public enum Unit implements Coded {
        WEEK,
        MONTH;

        private Period length() {
            return this == WEEK ? Period.ofWeeks(1) : Period.ofMonths(1);
        }

        private TemporalAdjuster start() {
            return this == WEEK
                    ? TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY)
                    : TemporalAdjusters.firstDayOfMonth();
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

    Instant from(ZoneId zone) {
        return first.atStartOfDay(zone).toInstant();
    }

    Instant until(ZoneId zone) {
        return next().from(zone);
    }
}
