package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateRangeTest {

    @ParameterizedTest
    @CsvSource({
        "2026-12-06, 2027-01-04, 2026-11-06, 2026-12-05",
        "2027-03-01, 2027-03-31, 2027-02-01, 2027-02-28",
        "2027-01-01, 2027-03-31, 2026-10-01, 2026-12-31",
        "2027-01-01, 2027-01-04, 2026-12-01, 2026-12-04",
        "2027-03-01, 2027-03-30, 2027-02-01, 2027-02-28",
        "2027-01-04, 2027-01-04, 2027-01-03, 2027-01-03"
    })
    void aMonthIsComparedWithTheMonthBefore(LocalDate first, LocalDate last, LocalDate before, LocalDate beforeLast) {
        assertThat(new DateRange(first, last).previous()).isEqualTo(new DateRange(before, beforeLast));
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-01, 2027-01-31, DAYS, 31",
        "2027-01-01, 2027-02-01, WEEKS, 6",
        "2027-01-01, 2027-12-31, MONTHS, 12",
        "2017-06-15, 2027-06-15, YEARS, 11"
    })
    void theBarsOfAChartCoverEachDayOnce(LocalDate first, LocalDate last, ChronoUnit unit, int bars) {
        DateRange days = new DateRange(first, last);

        assertThat(days.barUnit()).isEqualTo(unit);
        assertThat(days.split(unit))
                .hasSize(bars)
                .flatMap(
                        part -> part.first().datesUntil(part.last().plusDays(1)).toList())
                .containsExactlyElementsOf(first.datesUntil(last.plusDays(1)).toList());
    }
}
