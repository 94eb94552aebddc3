package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Words that fit nothing wait for a person, while the bot goes on serving the resident. */
@Tag(Tags.SLOW)
class UnknownWordsIT extends TownStories {

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @ValueSource(strings = {"我心里好害怕", "我妈不吃了", "Mon voisin ne va pas bien"})
    void unknownWordsWaitInTheQueue(String words) throws Exception {
        assertThat(auntLi.says(words)).contains("工作人员", "119", "120", "110");

        assertThat(queue()).contains("留言", words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"你好呀", "好的谢谢你们了", "祝大家中秋快乐", "Thank you"})
    void sureSmallTalkFetchesNobody(String words) throws Exception {
        assertThat(auntLi.says(words)).isNotEmpty().doesNotContain("119");

        assertThat(queue()).doesNotContain("等待人工", "留言");
    }

    @Test
    void unknownEnglishWordsWaitInTheQueue() throws Exception {
        assertThat(auntLi.says("Something is wrong with my neighbour"))
                .contains("asked our staff", "119", "120", "110");

        assertThat(queue()).contains("留言", "Something is wrong with my neighbour");
    }

    @Test
    void theBotGoesOnUntilStaffWrite() throws Exception {
        auntLi.says("我心里好害怕");
        assertThat(auntLi.says("3号楼2单元楼道灯坏了")).contains("登记好了");
        assertThat(auntLi.says("什么时候来修")).contains("最晚");

        aMomentPasses();
        sends("/inbox/residents/" + idOf(auntLi), "/messages", "text=阿姨，您怎么了？");

        assertThat(auntLi.says("就是一个人在家心里发空")).contains("工作人员看得到");
    }

    @Test
    void askingForAPersonStillQuietsTheBot() {
        auntLi.says("我心里好害怕");
        auntLi.says("人工");

        assertThat(auntLi.says("你好")).contains("工作人员都能看到");
    }

    @Test
    void unreadWordsOutlastTheStaffsLease() throws Exception {
        auntLi.says("我心里好害怕");
        clock.goOn(Duration.ofHours(13));

        auntLi.says("你好");

        assertThat(queue()).contains("留言");
    }

    @Test
    void aLaterRequestForAPersonGetsItsOwnLease() throws Exception {
        auntLi.says("我心里好害怕");
        clock.goOn(Duration.ofHours(11));
        auntLi.says("人工");
        clock.goOn(Duration.ofHours(2));

        auntLi.says("你好");

        assertThat(queue()).contains("等待人工");
    }

    @Test
    void unreadWordsOutlastAnEarlierTicket() throws Exception {
        String ticket = "/inbox/tickets/" + auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("Something is wrong with my neighbour");

        sends(ticket, "/resolve", "outcome=fixed", "note=换了灯泡");
        hears(auntLi, "换了灯泡");

        assertThat(queue()).contains("留言 Something is wrong");
    }

    @Test
    void denyingADangerLosesNoWords() throws Exception {
        assertThat(auntLi.says("It looks like a fire 吗")).contains("工作人员", "有没有人有危险");

        auntLi.says("不是");

        assertThat(queue()).contains("等待人工");
    }

    private String queue() throws Exception {
        return page("/inbox").select("#rows").text();
    }
}
