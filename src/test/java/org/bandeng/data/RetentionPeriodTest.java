package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionPeriodTest {

    @ParameterizedTest
    @CsvSource({
        "PT12M,",
        "PT0.365S,",
        "PT23H59M,",
        "PT0S,",
        "-P30D,",
        "P1D, 2026-11-23T00:00:00Z",
        "PT36H, 2026-11-22T12:00:00Z"
    })
    void lessThanADayDeletesNothing(Duration length, Instant cutoff) {
        RetentionPeriod period = RetentionPeriod.of("kept", length);

        assertThat(period.cutoff(Instant.parse("2026-11-24T00:00:00Z")).orElse(null))
                .isEqualTo(cutoff);
        assertThat(period.tooShort()).isEqualTo(cutoff == null);
    }
}
