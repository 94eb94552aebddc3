package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A steward says that the person is well, and adds something. */
@Tag(Tags.SLOW)
class GoodNewsIT extends TownStories {

    @BeforeEach
    void theVisitIsDue() throws Exception {
        sends(
                "/inbox/visits",
                "",
                "name=孙奶奶",
                "address=5号楼1单元301",
                "consent=本人当面同意",
                "steward=" + staffId("陈秀英"),
                "day=1",
                "time=09:30");
        clock.becomes(today() + "T09:31");
        hears(stewardChen, "今天请去看看孙奶奶");
        aMomentPasses();
    }

    @ParameterizedTest
    @ValueSource(strings = {"去了 老太太挺好 正包饺子呢", "去过了，精神不错，在看电视", "孙奶奶挺好 正浇花呢"})
    void goodNewsNeedsOneConfirmation(String words) {
        assertThat(stewardChen.says(words)).contains("请回复 1").doesNotContain("120");
        assertThat(status()).isEqualTo("asked");

        stewardChen.says("1");

        assertThat(status()).isEqualTo("seen");
        assertThat(heard(convenor, "visit-call|visit-remark")).isEmpty();
    }

    @Test
    void unconfirmedNewsSoonLeadsToCall() {
        stewardChen.says("老太太挺好 正包饺子呢");
        hears(convenor, "正包饺子呢");
        stewardChen.says("好的");

        clock.goOn(Duration.ofMinutes(11));

        hears(convenor, "请在一小时内打电话");
        assertThat(status()).isEqualTo("call");
    }

    @Test
    void doubtMakesTheCallDue() {
        stewardChen.says("去了 老太太挺好 正包饺子呢");

        stewardChen.says("不放心");

        assertThat(status()).isEqualTo("call");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "老太太挺好 就是有点糊涂",
                "挺好 两天没吃饭了",
                "挺好 早上摔了一跤",
                "人挺好 说胸口闷",
                "邻居说她挺好",
                "老太太不太好",
                "老太太挺好 脚肿了",
                "精神不错 血压有点高",
                "挺好 腿还肿着呢",
                "人挺好 瘦了一圈"
            })
    void worryWaitsForNoConfirmation(String words) {
        stewardChen.says(words);

        assertThat(status()).isEqualTo("call");
    }

    private static Object status() {
        return program.value("select status from visit");
    }
}
