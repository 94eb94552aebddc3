package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChineseDatesTest {

    private static final LocalDate WEDNESDAY = LocalDate.of(2026, 11, 25);

    @ParameterizedTest
    @CsvSource({
        "12月30日前, 2026-12-30",
        "十二月五号, 2026-12-05",
        "1月5日, 2027-01-05",
        "2月底, 2027-02-28",
        "周三, 2026-11-25",
        "周一, 2026-11-30",
        "礼拜天, 2026-11-29",
        "１２月５日, 2026-12-05",
        "下个月5号, 2026-12-05",
        "明年12月1日, 2027-12-01"
    })
    void resolvesADateToItsNextOccurrence(String words, LocalDate day) {
        assertThat(ChineseDates.find(words, WEDNESDAY)).contains(day);
    }

    @ParameterizedTest
    @CsvSource({
        "后天, 2026-11-27",
        "下周五, 2026-12-04",
        "下下个星期一, 2026-12-07",
        "三周内, 2026-12-16",
        "半个月, 2026-12-10",
        "月底, 2026-11-30",
        "下个月底, 2026-12-31",
        "年底前, 2026-12-31",
        "大后天, 2026-11-28",
        "两三天, 2026-11-28",
        "三五天, 2026-11-30"
    })
    void countsRelativeDatesFromToday(String words, LocalDate day) {
        assertThat(ChineseDates.find(words, WEDNESDAY)).contains(day);
    }

    @Test
    void theLastMentionedDateWins() {
        assertThat(ChineseDates.find("明天开工，12月8日完成", WEDNESDAY)).contains(LocalDate.of(2026, 12, 8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"每周五", "每三天", "2月30日", "13月1日", "3号楼", "两周一次", "每15天", "每个星期五", "一天两次", "上周五"})
    void recurringOrImpossibleDatesAreIgnored(String words) {
        assertThat(ChineseDates.find(words, WEDNESDAY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2026-12-05T09:00, 12月5日（周六）9:00", "2027-01-03T19:05, 1月3日（周日）19:05"})
    void formatsATimeWithItsWeekday(LocalDateTime time, String text) {
        assertThat(ChineseDates.format(time)).isEqualTo(text);
    }
}
