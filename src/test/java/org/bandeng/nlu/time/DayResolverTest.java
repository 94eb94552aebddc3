package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DayResolverTest {

    private static final LocalDateTime WEDNESDAY = LocalDateTime.parse("2026-12-30T09:40");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            大后天 | 2027-01-02
            大前天 | 2026-12-27
            3天后 | 2027-01-02
            2个星期前 | 2026-12-16
            下下周1 | 2027-01-11
            这周1 | 2026-12-28
            上周日 | 2026-12-27
            下礼拜天 | 2027-01-10
            下个月5号 | 2027-01-05
            1月5日 | 2027-01-05
            """)
    void daysAreResolvedAcrossTheNewYear(String said, LocalDate day) {
        assertThat(new DayResolver(WEDNESDAY, said).days(said, null)).contains(DayResolver.Days.of(day));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            周5 | 周5停水吗 | 2027-01-01
            周5 | 周5就报过 | 2026-12-25
            周5 | 那就周5好了 | 2027-01-01
            周5 | 灯坏了，周5来修吧 | 2027-01-01
            周5 | 周5过来修 | 2027-01-01
            2号 | 2号停水吗 | 2027-01-02
            2号 | 2号就坏了 | 2026-12-02
            """)
    void theSentenceDecidesBetweenLastAndNext(String said, String message, LocalDate day) {
        assertThat(new DayResolver(WEDNESDAY, message).days(said, null)).contains(DayResolver.Days.of(day));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            周末 | 2027-01-02 | 2027-01-04 | false
            上周 | 2026-12-21 | 2026-12-28 | false
            本月 | 2026-12-01 | 2027-01-01 | false
            这2天 | 2026-12-29 | 2026-12-31 | true
            """)
    void periodsEndAfterTheirLastDay(String said, LocalDate from, LocalDate to, boolean untilNow) {
        assertThat(new DayResolver(WEDNESDAY, said).days(said, null))
                .contains(new DayResolver.Days(from, to, untilNow));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2月30日", "13月1日", "32号", "上个月31号", "本月0号"})
    void aDayThatDoesNotExistIsIgnored(String said) {
        assertThat(new DayResolver(WEDNESDAY, said).days(said, null)).isEmpty();
    }
}
