package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.time.Clock;
import java.time.Duration;
import org.bandeng.support.SampleTown;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnHoldTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 00:30 | 3 | P10D | 11-26 18:00
            11-23 19:00 | 0 | P10D | 11-24 18:00
            11-23 09:00 | 30 | P10D | 12-03 18:00
            11-23 09:00 | 3 | PT8H | 11-24 18:00
            """)
    void aHoldEndsBetweenTomorrowAndTheLimit(String now, int days, Duration longest, String until) {
        assertThat(OnHold.untilEvening(days, longest, Clock.fixed(at(now), SampleTown.ZONE)))
                .isEqualTo(at(until));
    }
}
