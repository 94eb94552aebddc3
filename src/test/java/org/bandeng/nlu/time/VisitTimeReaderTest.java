package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VisitTimeReaderTest {

    /** A Tuesday. */
    private static final LocalDateTime NOW = LocalDateTime.of(2026, 11, 24, 10, 0);

    private static final LocalDateTime THURSDAY = LocalDateTime.of(2026, 11, 26, 15, 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            明天下午三点来吧           |                  | 2026-11-25T15:00
            明天 下午，三点            |                  | 2026-11-25T15:00
            明天上午行不行             |                  | 2026-11-25T08:00/2026-11-25T12:00
            今天不行 明天吧            |                  | 2026-11-25
            明天上午不行下午吧          |                  | 2026-11-25T12:00/2026-11-25T18:00
            不是周六 是周日            |                  | 2026-11-29
            那就周一好了              |                  | 2026-11-30
            周六改成周日              |                  | 2026-11-29
            明天五点以前来             |                  | 2026-11-25T08:00/2026-11-25T17:00
            1013 明天下午三点上门      |                  | 2026-11-25T15:00
            改四点吧                 | 2026-11-26T15:00 | 2026-11-26T16:00
            八点行吗                 | 2026-11-26T19:00 | 2026-11-26T20:00
            七点过去                 | 2026-11-24T10:00 | 2026-11-24T19:00
            七点再来                 | 2026-11-26T15:00 | 2026-11-26T19:00
            下午两三点钟过去           | 2026-11-24T10:00 | 2026-11-24T14:00/2026-11-24T15:00
            明儿头午九点来吧           |                  | 2026-11-25T09:00
            今天放学后五点来好吗        |                  | 2026-11-24T17:00
            下午三点来吧              |                  | 2026-11-24T15:00
            15号下午两点上门          |                  | 2026-12-15T14:00
            初八上午去               | 2026-11-24T10:00 |
            我周三周四都在家           |                  |
            我六点下班               |                  |
            晚上七点以后都在           |                  |
            明天上午去医院，别上午来     |                  |
            明天下午，我不在           |                  |
            周六或者周日              |                  |
            下周再来                 |                  |
            昨天下午来的              |                  |
            每天下午都在              | 2026-11-26T15:00 |
            半小时后到               | 2026-11-24T10:00 |
            """)
    void findsOnlyTheOfferedTime(String message, LocalDateTime context, String expected) {
        assertThat(VisitTimeReader.read(NOW, message, context)
                        .map(TimeReading::value)
                        .orElse(null))
                .isEqualTo(expected);
    }

    /** The standing time is Thursday at 15:00. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            晚半个小时行吗            | 2026-11-26T15:30
            提前一个半小时吧           | 2026-11-26T13:30
            我得晚二十分钟            | 2026-11-26T15:20
            往后推一天               | 2026-11-27T15:00
            晚一个钟头，四点到          | 2026-11-26T16:00
            改到周六同一时间           | 2026-11-28T15:00
            周五还是这个点            | 2026-11-27T15:00
            这个点不行，周五吧          | 2026-11-27
            下午不在家，晚上七点行不行     | 2026-11-26T19:00
            元旦那天下午来吧           | 2027-01-01T12:00/2027-01-01T18:00
            改到周六，晚半小时          | 2026-11-28T15:30
            三点可以，提前半小时打个电话   | 2026-11-26T15:00
            提前半小时打电话，改四点吧     | 2026-11-26T16:00
            周五一点来吧              | 2026-11-27T13:00
            元旦以后再说              |
            晚半小时不行              |
            晚一两个小时              |
            提前三天                 |
            """)
    void readsAChangeOfTheStandingTime(String message, String expected) {
        assertThat(new VisitTimeChange(NOW, THURSDAY)
                        .read(message)
                        .map(TimeReading::value)
                        .orElse(null))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "元旦过后的周二上午十点来",
                "下个月的30号上午十点来",
                "下个月，30号下午三点来吧",
                "除夕晚上七点来",
                "月底的周五下午来",
                "下个月第一个周一上午九点来",
                "我出差回来那天下午三点来",
                "放假后的周三上午来",
                "圣诞节下午两点来",
                "天天下午四五点就来"
            })
    void unreadWordsAboutTheDateLeaveNoTime(String message) {
        assertThat(VisitTimeReader.read(NOW, message, null)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "那天我不在, true",
        "算了周四别来了, true",
        "下午家里没人, true",
        "周五我不在, false",
        "上午别来, false",
        "周五不行 还是周四吧, false",
        "周末别来, false",
        "周四别来 我周五再约, true"
    })
    void tellsWhetherARefusalIsAboutTheStandingTime(String message, boolean about) {
        assertThat(VisitTimeReader.refuses(NOW, message, THURSDAY)).isEqualTo(about);
    }
}
