package org.bandeng.nlu.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.bandeng.support.Tags;
import org.bandeng.support.Texts;
import org.bandeng.support.Texts.Numeral;

@PropertyDefaults(tries = 1_000)
@Tag(Tags.FUZZING)
class TimeReaderPropertyTest {

    private static final LocalDateTime START = LocalDateTime.parse("2027-01-01T00:00");
    private static final int MINUTES_IN_TWO_YEARS = 731 * 24 * 60;

    @Property(seed = "1")
    void minutesAgoCountFromNow(
            @ForAll("moments") LocalDateTime now,
            @ForAll @IntRange(min = 1, max = 99) int minutes,
            @ForAll Numeral numeral) {
        assertThat(TimeReader.read(now, numeral.of(minutes) + "分钟前停的电").map(TimeReading::from))
                .contains(now.minusMinutes(minutes));
    }

    @Property(seed = "2")
    void aDateIsReadInEverySpelling(
            @ForAll("moments") LocalDateTime now,
            @ForAll @IntRange(min = -60, max = 60) int days,
            @ForAll Numeral numeral) {
        LocalDate day = now.toLocalDate().plusDays(days);
        String words = numeral.of(day.getMonthValue()) + "月" + numeral.of(day.getDayOfMonth()) + "号";

        assertThat(TimeReader.read(now, words).map(TimeReading::value)).contains(day.toString());
    }

    /** Residents repeat what the bot has written. */
    @Property(seed = "3")
    void aClockTimeAsTheBotWritesItIsReadBack(
            @ForAll("moments") LocalDateTime now, @ForAll @IntRange(min = 0, max = 24 * 60 - 1) int minute) {
        LocalDateTime time = now.toLocalDate().atStartOfDay().plusMinutes(minute);
        String words =
                time.getMonthValue() + "月" + time.getDayOfMonth() + "日" + TimeSpanFormatter.spoken(time.toLocalTime());

        assertThat(TimeReader.read(now, words).map(TimeReading::from)).as(words).contains(time);
    }

    @Property(seed = "4", tries = 10_000)
    void anyTextGivesAPeriodOrNothing(@ForAll("moments") LocalDateTime now, @ForAll("scraps") String text) {
        TimeReader.read(now, text).ifPresent(reading -> {
            assertThat(reading.from()).isBeforeOrEqualTo(reading.to());
            assertThat(reading.text()).isNotBlank();
        });
    }

    @Provide
    Arbitrary<LocalDateTime> moments() {
        return Arbitraries.integers().between(0, MINUTES_IN_TWO_YEARS).map(START::plusMinutes);
    }

    @Provide
    Arbitrary<String> scraps() {
        return Texts.joined(
                7,
                List.of(
                        ("0 1 2 12 24 29 31 99 2027 99999999999 ３ 零 一 两 十 半 几 个 年 月 号 日 天 点 分 : 刻 小时 分钟 周 星期 周末 上 下 这 每 今 明 昨"
                                        + " 前 后 以前 以后 晚 早上 中午 半夜 凌晨 到 从 开始 以来 现在 多 左右 底 初 最近")
                                .split(" ", -1)));
    }
}
