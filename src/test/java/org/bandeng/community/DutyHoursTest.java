package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DutyHoursTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            全天 | ''
            24小时 | ''
            7×24小时待命 | ''
            随叫随到 | ''
            每天 全天 | ''
            周一至周五 8:00-12:00 | 周一至周五 8:00-12:00
            8:30-17:30 | mon-sun 8:30-17:30
            ８：３０～１７：３０ | mon-sun 8:30-17:30
            08:30:00 - 17:30:00 | mon-sun 8:30-17:30
            8.30-17.30 | mon-sun 8:30-17:30
            全天 8:00-18:00 | mon-sun 8:00-18:00
            mon-fri 22:00-6:00 | mon-fri 22:00-24:00; tue-sat 0:00-6:00
            周日 20:00-次日8:00 | sun 20:00-24:00; mon 0:00-8:00
            夜班（22:00-06:00） | mon-sun 22:00-24:00 0:00-6:00
            18:00-0:00 | mon-sun 18:00-24:00
            周一 8:00-次日8:00 | mon 8:00-24:00; tue 0:00-8:00
            晚上10点到早上6点 | mon-sun 22:00-24:00 0:00-6:00
            晚10点-6点 | mon-sun 22:00-24:00 0:00-6:00
            工作日 早八晚六 | mon-fri 8:00-18:00
            周一到五 上午8点半-12点，下午2点-6点 | mon-fri 8:30-12:00 14:00-18:00
            周一、三、五 9:00-11:00 | mon 9:00-11:00; wed 9:00-11:00; fri 9:00-11:00
            周五至周一 9-17 | mon 9:00-17:00; fri-sun 9:00-17:00
            8:30-17:30（周一至周五） | mon-fri 8:30-17:30
            工作日18:00-22:00，周末全天 | mon-fri 18:00-22:00; sat-sun 0:00-24:00
            Monday-Friday 9:00-17:00 | mon-fri 9:00-17:00
            周六日 | sat-sun 0:00-24:00
            周一至周五 8:30-11:30 2:30-5:30 | mon-fri 8:30-11:30 14:30-17:30
            8点-12点，2点-5点半，7点-9点 | mon-sun 8:00-12:00 14:00-17:30 19:00-21:00
            8:30-11:30 14:00-5:30 | mon-sun 8:30-11:30 14:00-17:30
            8:30-11:30 02:30-05:30 | mon-sun 8:30-11:30 02:30-05:30
            凌晨2:30-5:30 | mon-sun 02:30-05:30
            8:00-12:00 22:00-6:00 | mon-sun 8:00-12:00 22:00-24:00 0:00-6:00
            14:00-18:00 6:00-12:00 | mon-sun 14:00-18:00 6:00-12:00
            mon 2:30-5:30 | mon 2:30-5:30
            """)
    void rewritesHours(String written, String read) {
        assertThat(DutyHours.read(written)).contains(read);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "夜班",
                "周一至周五 白班",
                "8:30-5:30",
                "8:00-8:00",
                "8:30",
                "25:00-26:00",
                "节假日全天",
                "有空就来",
                "周一 9:00-17:00 周二",
                "每天8:00-18:00，周日休息",
                "8:00-12:00 周六 9:00-12:00"
            })
    void guessesNothing(String written) {
        assertThat(DutyHours.read(written)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2:30-5:30, true",
        "2:30-17:30, true",
        "周一 8:30-11:30；周二 2:30-5:30, true",
        "8:30-11:30 2:30-5:30, false",
        "02:30-05:30, false",
        "08:30-11:30 02:30-05:30, true",
        "02:30-05:30 08:30-11:30, false",
        "08:30-11:30 凌晨02:30-05:30, false",
        "5:30-11:30, false",
        "22:00-6:00, false"
    })
    void anEarlyHourWithoutAMorningIsDoubtful(String written, boolean doubtful) {
        assertThat(DutyHours.isDoubtful(written)).isEqualTo(doubtful);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mon-fri 8:00-12:00 14:00-18:00 | mon-fri 8:00-12:00 14:00-18:00
            工作日 8:30-11:30 2:30-5:30，周六 9点至12点 | 周一至周五 8:30-11:30 14:30-17:30；周六 9:00-12:00
            周一至周五 上午8:30-11:30 下午2:30-5:30 | 周一至周五 8:30-11:30 14:30-17:30
            每天 全天 | 每天 0:00-24:00
            8:30-17:30 |
            周一至周五 |
            周六 2:30-5:30 |
            周六 14:00-5:30 |
            """)
    void hoursForResidentsLeaveNoDoubt(String written, String read) {
        assertThat(DutyHours.readWeek(written).orElse(null)).isEqualTo(read);
    }

    @Test
    void storedHoursKeepTheirMeaning() {
        assertThat(BusinessCalendar.parseDutyHours("mon 8:00-12:00 2:00-6:00").map(BusinessCalendar::formatWeeklyHours))
                .contains("周一 02:00–06:00、8:00–12:00");
        assertThat(DutyHours.read(DutyHours.forExport("mon 8:00-12:00 2:00-6:00")))
                .contains("mon 8:00-12:00 02:00-06:00");
        assertThat(OfficeFacts.parseHours("周六 2:30-5:30").map(BusinessCalendar::formatWeeklyHours))
                .contains("周六 02:30–05:30");
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "1", tries = 500)
    void theCalendarReadsWhateverIsWritten(@ForAll("texts") String written) {
        DutyHours.read(written)
                .ifPresent(read -> assertThat(BusinessCalendar.parseDutyHours(read))
                        .hasValueSatisfying(
                                calendar -> assertThat(calendar.hasHours()).isTrue()));
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(
                        "周一", "周末", "至", " ", "；", "全天", "8:00-12:00", "22:00-6:00", "24:00-0:00", "晚12点-次日24点", "6")
                .list()
                .ofMaxSize(5)
                .map(parts -> String.join("", parts));
    }
}
