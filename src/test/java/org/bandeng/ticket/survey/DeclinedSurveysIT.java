package org.bandeng.ticket.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A resident who does not want to rate is left in peace. */
@Tag(Tags.SLOW)
class DeclinedSurveysIT extends SurveyStories {

    private TestResident neighbour;

    @BeforeEach
    void theLampIsRepaired() {
        neighbour = follower();
        resolvedBy("赵师傅", "换了灯泡");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            不想评价，别再问了 | 不再问您
            我不评了，谢谢 | 不再问您
            以后不要再问我了 | 不再问您
            别老让我评价了行不行 | 不再问您
            我不会弄这些，评分就免了吧 | 不再问您
            以后这种调查不要发给我 | 不再问您
            跳过 | 不再问您
            取消 | 不再问您
            算了 | 不再问您
            退订 | 不再问您
            I don't want to rate it, please stop asking | not ask you
            """)
    void nobodyRemindsThem(String words, String reply) {
        assertThat(resident.says(words)).contains(reply).doesNotContain("打个分");

        after(Duration.ofHours(25), "survey-again");

        assertThat(questions(resident)).isEmpty();
        assertThat(surveys()).containsExactly("赵师傅");
    }

    @Test
    void nobodyAsksAfterFourWeeks() {
        resident.says("不想评价，别再问了");
        neighbour.says("5");

        after(Duration.ofDays(29), "still-fixed");

        assertThat(questions(resident)).isEmpty();
    }

    @Test
    void theChatAsksNoMore() {
        assertThat(resident.says("修好了")).contains("打个分");
        assertThat(resident.says("不想评价")).contains("不再问您").doesNotContain("打个分");

        assertThat(List.of("修好了", "师傅辛苦了"))
                .allSatisfy(words -> assertThat(resident.says(words)).doesNotContain("打个分"));
    }

    @Test
    void theyCanStillRate() {
        resident.says("不想评价，别再问了");

        assertThat(resident.says("4")).contains("4 分");
        assertThat(surveys()).containsExactly("赵师傅 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"不想评价，没修好", "别问了灯又坏了"})
    void theRestOfTheMessageCounts(String words) {
        assertThat(resident.says(words)).contains("不再问您", "重新打开");
    }

    @ParameterizedTest
    @ValueSource(strings = {"别问了赶紧来人", "别问了我要投诉", "不想评太差了", "别再发通知了", "Stop asking and send somebody"})
    void aRefusalSwallowsNoRequest(String words) throws Exception {
        resident.says(words);

        assertThat(page("/inbox").text()
                        + page("/inbox?view=passed-on").text()
                        + page("/inbox/tickets/" + lamp).select(".history").text())
                .contains(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"不是不想评价，是还没回家看", "我没说不评价，晚点再说", "不用问了，肯定5分", "师傅特别好，给个好评价"})
    void aLookAlikeIsNoRefusal(String words) {
        assertThat(resident.says(words)).doesNotContain("不再问您");
    }

    private void after(Duration time, String notice) {
        aMomentPasses();
        clock.goOn(time);
        await().untilAsserted(() -> assertThat(questions(neighbour)).contains(notice));
    }

    /** Returns the later questions that were written to somebody, whether or not WeChat has let them through. */
    private static List<Object> questions(TestResident reader) {
        return program.rows("""
                select notice from message
                where notice in ('survey-again', 'unconfirmed', 'still-fixed') and resident_id =\s""" + idOf(reader)).stream()
                .map(row -> row.get("notice"))
                .toList();
    }
}
