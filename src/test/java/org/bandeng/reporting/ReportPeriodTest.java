package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which days a report covers. */
class ReportPeriodTest {

    @ParameterizedTest
    @CsvSource({
        "WEEK,  2026-11-16, 2026-11-16, 2026-11-22, 2026-11-09",
        "WEEK,  2027-01-03, 2026-12-28, 2027-01-03, 2026-12-21",
        "YEAR,  2028-02-29, 2028-01-01, 2028-12-31, 2027-01-01",
        "MONTH, 2026-03-31, 2026-03-01, 2026-03-31, 2026-02-01",
        "MONTH, 2028-02-10, 2028-02-01, 2028-02-29, 2028-01-01"
    })
    void anyDayNamesItsWholePeriod(
            ReportPeriod.Unit unit, LocalDate day, LocalDate first, LocalDate last, LocalDate before) {
        ReportPeriod period = new ReportPeriod(unit, day);

        assertThat(period.first()).isEqualTo(first);
        assertThat(period.last()).isEqualTo(last);
        assertThat(period.previous().first()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"2028-02-29, 2027-03-01", "2028-12-31, 2028-01-01", "2029-01-05, 2028-01-01"})
    void aRunningYearIsComparedWithTheSameDays(LocalDate today, LocalDate until) {
        assertThat(new ReportPeriod(ReportPeriod.Unit.YEAR, LocalDate.of(2028, 1, 1)).comparedWith(today))
                .isEqualTo(new DateRange(LocalDate.of(2027, 1, 1), until.minusDays(1)));
    }
}
