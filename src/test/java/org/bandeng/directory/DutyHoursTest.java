package org.bandeng.directory;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.support.Tags;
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

    @Tag(Tags.FUZZING)
    @Property(seed = "1", tries = 500)
    void theCalendarReadsWhateverIsWritten(@ForAll("texts") String written) {
        DutyHours.read(written).ifPresent(read -> assertThat(BusinessCalendar.parseDutyHours(read))
                .hasValueSatisfying(calendar -> assertThat(calendar.hasHours()).isTrue()));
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
