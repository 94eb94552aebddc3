package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpokenDeadlineTest {

    private static final Pattern WORDS = Pattern.compile("(凌晨|上午|中午|下午|晚上)(?:([0-9]+)点(半|[0-9]+分)?)?");
    private static final Map<String, Integer> ENDS = Map.of("上午", 12, "中午", 13, "下午", 18, "晚上", 24);

    @ParameterizedTest
    @CsvSource({
        "23T15:46, 24T03:46, 24, 上午",
        "23T15:46, 24T12:00, 24, 中午",
        "23T15:46, 25T15:00, 25, 下午",
        "23T15:46, 25T18:01, 25, 晚上",
        "23T15:46, 26T00:00, 25, 晚上",
        "23T15:41, 23T17:41, 23, 下午6点",
        "23T10:00, 23T17:30, 23, 下午5点半",
        "23T10:00, 23T23:40, 23, 晚上12点",
        "23T15:41, 23T15:56, 23, 下午4点",
        "23T15:28, 23T15:43, 23, 下午3点45分",
        "23T23:10, 24T01:10, 24, 凌晨1点半",
        "24T10:00, 23T15:00, 23, 下午"
    })
    void saysWhatAPersonWould(String now, String due, int day, String time) {
        SpokenDeadline said =
                SpokenDeadline.of(LocalDateTime.parse("2026-11-" + due), LocalDateTime.parse("2026-11-" + now));

        assertThat(said.day()).hasDayOfMonth(day);
        assertThat(said.time()).isEqualTo(time);
    }

    @Test
    void neverPromisesAnEarlierTime() {
        LocalDateTime monday = LocalDateTime.of(2026, 11, 23, 0, 0);
        for (int minute = 0; minute < 24 * 60; minute += 53) {
            LocalDateTime now = monday.plusMinutes(minute);
            for (LocalDateTime due = now.minusDays(1); due.isBefore(now.plusDays(3)); due = due.plusMinutes(7)) {
                assertThat(latestMeaningOf(SpokenDeadline.of(due, now))).isBetween(due, due.plusHours(12));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-31, 2027-01-02, ",
        "2026-12-31, 2027-01-03, 这周日",
        "2026-12-31, 2027-01-04, 下周一",
        "2027-01-03, 2027-01-10, 下周日",
        "2027-01-03, 2027-01-11, "
    })
    void namesTheWeekdayUntilTheEndOfNextWeek(LocalDate today, LocalDate due, String said) {
        assertThat(new SpokenDeadline(due, "上午").weekday(today)).isEqualTo(Optional.ofNullable(said));
    }

    private static LocalDateTime latestMeaningOf(SpokenDeadline said) {
        Matcher words = WORDS.matcher(said.time());
        assertThat(words.matches()).as(said.time()).isTrue();
        LocalDateTime day = said.day().atStartOfDay();
        if (words.group(2) == null) {
            return day.plusHours(ENDS.get(words.group(1)));
        }
        String minutes =
                words.group(3) == null ? "0" : words.group(3).replace("半", "30").replace("分", "");
        return day.plusHours(Long.parseLong(words.group(2)) + (words.group(1).matches("下午|晚上") ? 12 : 0))
                .plusMinutes(Long.parseLong(minutes));
    }
}
