package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words after an invitation stay with it, unless they report a fault or a danger. */
@Tag(Tags.SLOW)
class OpenInvitationIT extends TownStories {

    @ParameterizedTest
    @ValueSource(strings = {"二楼有电梯没有，我腿不好", "会议室有暖气没，我怕冷"})
    void questionAboutVenueReachesConvenor(String words) throws Exception {
        TestResident li = invitedToMeeting();

        assertThat(li.says(words)).contains("转给召集人了", "另一件事");

        hears(convenor, words);
        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(li.says("另一件事")).contains("编号");
    }

    @ParameterizedTest
    @CsvSource({"电梯坏了,false", "电梯怎么又不动了,false", "单元门怎么关不上了,false", "有人偷电瓶看见没,false", "有人困在电梯里了,true"})
    void reportLeavesMeeting(String words, boolean urgent) throws Exception {
        invitedToMeeting().says(words);

        assertThat(program.value("select urgent from ticket")).isEqualTo(urgent);
    }

    @ParameterizedTest
    @CsvSource({"1, 报上了：便民服务日 理发", "另一件事, 编号"})
    void wishInOwnWordsGetsTheSlots(String next, String reply) throws Exception {
        TestResident li = invitedToServiceDay();

        assertThat(li.says("给我家老头报个剪头发的")).contains("还没有给您报名", "1. 理发", "另一件事");

        hears(convenor, "剪头发");
        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(li.says(next)).contains(reply);
    }

    @Test
    void brokenCookerIsNoPowerCut() throws Exception {
        TestResident li = invitedToServiceDay();

        assertThat(li.says("电饭锅不加热了，那天能拿去修不")).contains("便民服务日").doesNotContain("停电");
        assertThat(li.says("怎么还不来电")).contains("停电通知");
    }

    @Test
    void refusalWithoutPlaceReachesOrganizer() throws Exception {
        TestResident li = invitedToServiceDay();
        li.says("血压和理发都要");

        assertThat(li.says("周六孙子要来，去不成了")).contains("便民服务日").doesNotContain("120");

        hears(convenor, "去不成了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"闻到一股焦糊味", "隔壁天天半夜吵架"})
    void reportIsNoUnclearChoice(String words) throws Exception {
        assertThat(invitedToServiceDay().says(words)).doesNotContain("选哪一个").containsAnyOf("编号", "危险", "哪里");
    }

    @ParameterizedTest
    @CsvSource({"我家门锁坏了能修吗,false", "楼上咚咚咚的没完,false", "屋里冰凉，暖气啥时候来,false", "我家水管漏水，去不成了,false", "我老伴血压高晕倒了,true"})
    void reportLeavesServiceDay(String words, boolean urgent) throws Exception {
        invitedToServiceDay().says(words);

        assertThat(program.value("select urgent from ticket")).isEqualTo(urgent);
    }

    private TestResident invitedToMeeting() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String time = today().plusDays(1) + "T19:00";
        sends("/inbox/topics", "", "title=楼道里能不能放鞋柜", "place=5号楼", "meetingAt=" + time, "venue=党群服务中心二楼");
        hears(li, "鞋柜");
        aMomentPasses();
        return li;
    }

    private TestResident invitedToServiceDay() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        LocalDate day = today().plusDays(5);
        sends(
                "/inbox/activities",
                "",
                "kind=EVENT",
                "title=便民服务日",
                "place=5号楼",
                "venue=中心广场",
                "start=" + day + "T09:00",
                "end=" + day + "T11:30",
                "slots=理发 10\n量血压 10\n修小家电 10");
        hears(li, "便民服务日");
        aMomentPasses();
        return li;
    }
}
