package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaveReaderTest {

    private static final LocalDate WEDNESDAY = LocalDate.of(2026, 12, 30);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            请假 1月4日 | true | 2026-12-30 | 2027-01-04
            请假1月4号 | true | 2026-12-30 | 2027-01-04
            请假：2027-01-04 | true | 2026-12-30 | 2027-01-04
            请假 2027年1月14日 | true | 2026-12-30 | 2027-01-14
            请假 1.4 | true | 2026-12-30 | 2027-01-04
            请假 明天 | true | 2026-12-30 | 2026-12-31
            我请假三天，1月4号回来 | true | 2026-12-30 | 2027-01-04
            我请假三天一月四号回来 | true | 2026-12-30 | 2027-01-04
            家里有事，请两天假 | true | 2026-12-30 | 2027-01-01
            我休年假，15号上班 | true | 2026-12-30 | 2027-01-15
            休假一周 | true | 2026-12-30 | 2027-01-06
            请半个月病假 | true | 2026-12-30 | 2027-01-14
            请假到周五 | true | 2026-12-30 | 2027-01-02
            我请假，周三回来 | true | 2026-12-30 | 2027-01-06
            明天请假一天 | true | 2026-12-31 | 2027-01-01
            我12月31号到1月3号休假 | true | 2026-12-31 | 2027-01-04
            明天请假 | false | 2026-12-31 | 2027-01-01
            我这几天不在，4号回来 | false | 2026-12-30 | 2027-01-04
            下周一 | false | 2026-12-30 | 2027-01-04
            住户请假三天 | false | 2026-12-30 | 2027-01-02
            我不请假三天了 | false | 2026-12-30 | 2027-01-02
            我能请假三天吗 | false | 2026-12-30 | 2027-01-02
            退回 1013 我请假三天 | false | 2026-12-30 | 2027-01-02
            我请假在家等了一天 | false | 2026-12-30 | 2026-12-31
            我请假了 | false | 2026-12-30 |
            请假 2月30日 | true | 2026-12-30 |
            """)
    void readsTheDaysOfALeave(String text, boolean command, LocalDate start, LocalDate back) {
        LeaveReader reader = new LeaveReader(WEDNESDAY, text);

        assertThat(reader.isCommand()).isEqualTo(command);
        assertThat(reader.start()).isEqualTo(start);
        assertThat(reader.back().orElse(null)).isEqualTo(back);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我得回趟老家，1月4号回来 | true | true
            我下周一才上班 | true | true
            住户跟我说出差了，周五回来 | true | false
            1013 我去不了，周五回来 | true | false
            我周五回来给她换 | false | false
            我配件没带，明天再回来 | false | false
            明天上班就过去 | false | false
            1月4号去 | false | false
            """)
    void tellsAReturnFromAVisit(String text, boolean isReturn, boolean isOwn) {
        LeaveReader reader = new LeaveReader(WEDNESDAY, text);

        assertThat(reader.namesReturn()).isEqualTo(isReturn);
        assertThat(reader.namesOwnReturn()).isEqualTo(isOwn);
    }
}
