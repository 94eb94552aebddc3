package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A steward's worry that names nobody, on a day without a visit. */
@Tag(Tags.SLOW)
class BetweenVisitsIT extends TownStories {

    @ParameterizedTest
    @ValueSource(strings = {"邻居说两天没见他了", "老人好几天没下楼了", "他家窗帘三天没拉开", "好久没看到他了", "老太太这两天没下楼", "对门说好几天没见老人出门了"})
    void aWorryBetweenVisitsLeadsToTheCall(String worry) throws Exception {
        areVisited("老周");

        stewardChen.says(worry);

        hears(convenor, worry);
        assertThat(stewardChen.says("电话打不通")).contains("请马上上门");
        assertThat(program.rows("select 1 from ticket where not urgent")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"垃圾三天没人清了", "他不同意拆", "老人活动室三天没开门了", "邻居说垃圾三天没人清了", "师傅说他两天没空", "我妈说她三天没睡好"})
    void otherWordsOpenNoVisit(String words) throws Exception {
        areVisited("老周");

        stewardChen.says(words);

        assertThat(program.rows("select 1 from visit")).isEmpty();
    }

    @Test
    void betweenVisitsTheStewardSaysWhoIsMissed() throws Exception {
        areVisited("老周", "李奶奶");
        assertThat(stewardChen.says("邻居说两天没见他了")).contains("哪一位", "老周", "李奶奶");

        stewardChen.says("老周");

        assertThat(hears(convenor, "邻居说两天没见他了")).contains("看望老周");
        assertThat(program.rows("select 1 from job where name like 'visit-unnamed%'"))
                .isEmpty();
    }

    @Test
    void aDarkWindowIsMoreThanALamp() throws Exception {
        areVisited("老周");

        stewardChen.says("老爷子窗帘一直拉着，晚上灯也不亮，我有点不放心");

        assertThat(hears(convenor, "不放心")).contains("给本人打电话");
    }

    @Test
    void aPersonJustSeenIsNotTheOneMissed() throws Exception {
        areVisited("老周", "李奶奶");
        stewardChen.says("李奶奶有点咳嗽");
        stewardChen.says("见到李奶奶了，挺好的");

        assertThat(stewardChen.says("邻居说两天没见他了")).contains("哪一位");
    }

    @Test
    void aFailedCallOutlastsTheQuestionWho() throws Exception {
        areVisited("老周", "李奶奶");
        stewardChen.says("两天没见他了，电话也打不通");

        assertThat(stewardChen.says("老周")).contains("请马上上门");
    }

    @Test
    void aDangerDoesNotWaitForTheName() throws Exception {
        areVisited("老周", "李奶奶");

        assertThat(stewardChen.says("三天没见他了，门缝里有煤气味")).contains("119", "在哪里");

        assertThat(program.rows("select 1 from ticket where urgent")).hasSize(1);
    }

    @Test
    void aStewardMayMeanNoneOfThem() throws Exception {
        areVisited("老周", "李奶奶");
        stewardChen.says("他三天没回我消息");

        assertThat(stewardChen.says("不是")).contains("不用给他们打电话");

        assertThat(program.rows("select 1 from job where name like 'visit-unnamed%' union all select 1 from visit"))
                .isEmpty();
    }

    @Test
    void betweenVisitsSilenceCallsEverybody() throws Exception {
        areVisited("老周", "李奶奶");
        stewardChen.says("邻居说两天没见他了");

        clock.goOn(Duration.ofMinutes(11));

        hears(convenor, "还没有人见到老周");
        hears(convenor, "还没有人见到李奶奶");
    }

    private void areVisited(String... names) throws Exception {
        for (String name : names) {
            sends(
                    "/inbox/visits",
                    "",
                    "name=" + name,
                    "address=5号楼1单元301",
                    "consent=本人当面同意",
                    "steward=" + staffId("陈秀英"),
                    "day=1",
                    "time=09:30");
        }
    }
}
