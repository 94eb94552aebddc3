package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarFormTest {

    private final CalendarForm form = new CalendarForm(null, null);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10:00-12:00 14:00-17:30 | 10:00-12:00 14:00-17:30
            10：00～12：00，14：00到17：30 | 10:00-12:00 14:00-17:30
            10:00 至 12:00 | 10:00-12:00
            18:00-24:00 | 18:00-24:00
            10:00-12:00、14:00-17:00 | 10:00-12:00 14:00-17:00
            """)
    void hoursAreAcceptedAsClerksTypeThem(String typed, String shown) {
        assertThat(saved(typed, "2027-01-01", "").get(0).cell(0, "hours")).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-02", "2027/1/2", "2027.1.2", "2027年1月2日", "2027年1月2号"})
    void daysAreAcceptedInCommonSpellings(String typed) {
        assertThat(saved("10:00-12:00", typed, "").get(1).rows())
                .containsExactly(Map.of("from", "2027-01-02", "until", ""));
    }

    @Test
    void aHolidayAcrossNewYearStaysOneRow() {
        assertThat(saved("10:00-12:00", "2026-12-31", "2027-01-02").get(1).rows())
                .containsExactly(Map.of("from", "2026-12-31", "until", "2027-01-02"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-10-07 | 2027-10-01 | within the 30 days
            2027-10-01 | 2027-11-01 | within the 30 days
            2027-02-30 | '' | is no day
            国庆 | '' | is no day
            """)
    void impossibleHolidaysAreRefusedWithAdvice(String from, String until, String advice) {
        assertThatThrownBy(() -> saved("10:00-12:00", from, until))
                .isInstanceOf(ProblemsException.class)
                .hasMessageContaining(advice);
    }

    private List<Table> saved(String monday, String holidayFrom, String holidayUntil) {
        return form.read(SettingsForm.dump(form.write(List.of(
                new Table("week", List.of(), List.of(Map.of("hours", monday)), 0),
                new Table("holidays", List.of(), List.of(Map.of("from", holidayFrom, "until", holidayUntil)), 1),
                new Table("workdays", List.of(), List.of(), 1)))));
    }
}
