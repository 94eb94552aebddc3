package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeSpanFormatterTest {

    private static final TimeSpanFormatter FORMATTER = new TimeSpanFormatter(LocalDateTime.of(2026, 11, 25, 9, 40));

    @ParameterizedTest
    @CsvSource({"00:30, 凌晨0点半", "06:00, 早上6点", "09:15, 上午9点15分", "12:00, 中午12点", "14:00, 下午2点", "18:00, 晚上6点"})
    void namesThePartOfTheDay(LocalTime time, String text) {
        assertThat(TimeSpanFormatter.spoken(time)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-28T00:00, 2026-11-30T00:00, 11月28日（周六）到11月29日（周日）",
        "2026-11-26T12:00, 2026-11-26T18:00, 明天11月26日（周四）下午",
        "2026-11-25T10:00, 2026-11-25T15:00, 今天11月25日（周三）上午10点到下午3点",
        "2026-11-25T19:00, 2026-11-26T00:00, 今天11月25日（周三）晚上7点以后",
        "2026-11-25T07:00, 2026-11-25T09:40, 今天11月25日（周三）早上7点到现在"
    })
    void formatsASpanAsResidentsSayIt(LocalDateTime from, LocalDateTime to, String text) {
        assertThat(FORMATTER.format(from, to, Set.of())).isEqualTo(text);
    }

    @Test
    void listsRecurringDaysInWeekOrder() {
        LocalDateTime nine = LocalDateTime.of(2026, 11, 28, 9, 0);
        assertThat(FORMATTER.format(nine, nine.plusHours(2), Set.of(DayOfWeek.SUNDAY, DayOfWeek.SATURDAY)))
                .isEqualTo("每周六、周日上午9点到11点");
    }

    @Test
    void aNightlySpanNamesNoDate() {
        LocalDateTime eleven = LocalDateTime.of(2026, 11, 25, 23, 0);
        assertThat(FORMATTER.format(eleven, eleven.plusHours(3), Set.of(DayOfWeek.values())))
                .isEqualTo("每天晚上11点到凌晨2点");
    }
}
