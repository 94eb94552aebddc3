package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayPartTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            凌晨 | 12 | 0
            一大早 | 6 | 6
            中午 | 11 | 11
            中午 | 1 | 13
            下午 | 12 | 12
            下午 | 15 | 15
            傍晚 | 6 | 18
            晚上 | 5 | 17
            晚上 | 12 | 24
            晚上 | 2 | 26
            半夜 | 11 | 23
            半夜 | 0 | 24
            """)
    void spokenHoursAreCountedFromMidnight(String part, int said, int hour) {
        assertThat(DayPart.named(part).orElseThrow().hour(said)).isEqualTo(hour);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-24T12:00 | 2026-11-24T18:00 | 下午
            2026-11-24T22:00 | 2026-11-25T06:00 | 半夜
            2026-11-24T12:30 | 2026-11-24T18:00 | ''
            2026-11-24T12:00 | 2026-11-25T18:00 | ''
            """)
    void onlyAnExactPeriodGetsAName(LocalDateTime from, LocalDateTime to, String name) {
        assertThat(DayPart.covering(from, to).map(DayPart::displayName).orElse(""))
                .isEqualTo(name);
    }
}
