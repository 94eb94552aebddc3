package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.ZONE;
import static org.bandeng.support.SampleTown.at;

import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {

    private final Times times = new Times(Clock.fixed(at("11-23 10:00"), ZONE));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-22T16:00:00Z | 00:00
            2026-11-22T15:59:00Z | 11-22 23:59
            2025-12-31T16:00:00Z | 01-01 00:00
            2025-11-23T02:00:00Z | 2025-11-23 10:00
            """)
    void omitsTheOfficesCurrentDayAndYear(Instant time, String shown) {
        assertThat(times.show(time)).isEqualTo(shown);
    }

    @Test
    void printoutsAlwaysShowTheFullDate() {
        assertThat(times.full(at("11-23 09:05"))).isEqualTo("2026年11月23日 09:05");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 10:00 | 1  | minutes
            11-23 09:15 | 45 | minutes
            11-23 08:00 | 2  | hours
            11-21 10:00 | 2  | days
            """)
    void showsWaitingTimeInAReadableUnit(String since, long count, String unit) {
        assertThat(times.since(at(since))).isEqualTo(new Times.Elapsed(unit, count));
    }
}
