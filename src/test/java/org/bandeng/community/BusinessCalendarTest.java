package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BusinessCalendarTest {

    private final List<Problem> problems = new ArrayList<>();
    private final BusinessCalendar calendar = BusinessCalendar.read("calendar.yaml", """
            hours: { mon-fri: [14:00-17:30, 9:00-12:00], sat: [9:05-12:00] }
            years: { 2026: { holidays: [10-01..10-07], workdays: [09-20] } }
            """, problems);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-23T08:59 | false
            2026-11-23T09:00 | true
            2026-11-23T11:59 | true
            2026-11-23T12:00 | false
            """)
    void openingHoursExcludeTheClosingMinute(LocalDateTime time, boolean open) {
        assertThat(calendar.isOpen(time)).isEqualTo(open);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-23T00:10 | 今天9:00
            2026-11-23T12:30 | 今天14:00
            2026-11-27T18:00 | 明天9:05
            2026-09-19T13:00 | 明天9:00
            2026-09-30T18:00 | 10月8日9:00
            """)
    void tellsResidentsWhenTheOfficeOpensNext(LocalDateTime now, String opening) {
        assertThat(calendar.formatNextOpening(now)).isEqualTo(opening);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mon-fri 14:00-17:30 9:00-12:00 | 周一至周五 9:00–12:00、14:00–17:30
            mon 9:00-12:00; wed 9:00-12:00 | 周一 9:00–12:00，周三 9:00–12:00
            周一至周五9:00–12:00、14:00–17:30； | 周一至周五 9:00–12:00、14:00–17:30
            星期六 9：00～12：00；礼拜天 9:00到12:00 | 周六至周日 9:00–12:00
            """)
    void joinsAdjacentDaysWithEqualHours(String typed, String shown) {
        assertThat(BusinessCalendar.parseDutyHours(typed))
                .map(BusinessCalendar::formatWeeklyHours)
                .contains(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"周一", "周八 9:00-12:00", "mon 9:00-25:00", "mon 9:60-12:00", "mon 9:00-12:00 下午"})
    void refusesIncompleteOrImpossibleDutyHours(String typed) {
        assertThat(BusinessCalendar.parseDutyHours(typed)).isEmpty();
    }

    @Test
    void listsUnusualDaysIncludingBothEnds() {
        assertThat(calendar.unusualDays(LocalDate.of(2026, 9, 20), LocalDate.of(2026, 10, 2)))
                .map(LocalDate::toString)
                .containsExactly("2026-09-20", "2026-10-01", "2026-10-02");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mom: 9:00-12:00                | ''                               | did you mean "mon"
            mon: 9-12                      | ''                               | write 9:00-12:00
            mon: [9:00-12:00, 11:00-17:00] | ''                               | overlap
            mon: 9:00-12:00                | holidays: 02-29                  | no day of 2026
            mon: 9:00-12:00                | holidays: 10-07..10-01           | write 10-01 or 10-01..10-07
            mon: 9:00-12:00                | holidays: 10-01, workdays: 10-01 | a holiday and a workday
            """)
    void explainsEachMistakeInTheFile(String hours, String year, String explanation) {
        BusinessCalendar.read(
                "calendar.yaml", "hours: { %s }\nyears: { 2026: { %s } }".formatted(hours, year), problems);

        assertThat(problems).singleElement().asString().contains(explanation);
    }

    @ParameterizedTest
    @CsvSource({"2026-11-30,", "2026-12-01, 2027", "2026-12-31, 2027", "2027-03-01, 2027", "2025-12-01, 2025"})
    void theNextYearIsMissingFromDecemberOn(LocalDate today, Integer missing) {
        BusinessCalendar only2026 = new BusinessCalendar(Map.of(), Set.of(LocalDate.of(2026, 10, 1)), Set.of());

        assertThat(only2026.missingYear(today).orElse(null)).isEqualTo(missing);
    }
}
