package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Words reach whoever looks after their subject: a ticket, an announcement, an activity or a volunteer's job. */
@Tag(Tags.SLOW)
class SubjectsIT extends TownStories {

    private static final String STORY = "清运车每天凌晨四点来，轰隆隆的声音要响半个多小时，周围几栋楼的住户没有一个不被吵醒的";

    @Test
    void aRunOfAdditionsIsOnePush() {
        TestResident auntLi = TestResident.of(program);
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");

        List.of("是声控的", "坏了三天了", "拍手跺脚都没用").forEach(auntLi::says);

        assertThat(tickets(auntLi).notes().toString()).contains("是声控的", "坏了三天了", "拍手跺脚都没用");
        assertThat(pushesAbout(lamp)).isEqualTo(1);
        clock.goOn(Duration.ofMinutes(11));
        auntLi.says("那个灯是声控的");
        assertThat(pushesAbout(lamp)).isEqualTo(2);
    }

    @Test
    void staffSplitOffMarkedWordsWithOneClick() throws Exception {
        TestResident auntLi = TestResident.of(program);
        auntLi.reports("东门垃圾站太臭");
        assertThat(auntLi.says("东门" + STORY)).contains("另一件事");
        String conversation = "/inbox/residents/" + idOf(auntLi);
        Document marked = page(conversation);
        assertThat(marked.select(".understood-other").text()).contains("可能是另一件事");

        clerk.fillIn(marked, marked.select(".understood-other").attr("action"), "command=Start::");

        assertThat(tickets(auntLi).each("words")).containsExactlyInAnyOrder("东门垃圾站太臭", "东门" + STORY);
        assertThat(page(conversation).select(".understood-other")).isEmpty();
        assertThat(auntLi.says("另一件事")).contains("请说");
    }

    @Test
    void theSubjectLastsWhileTheResidentKeepsWriting() {
        TestResident auntLi = TestResident.of(program);
        auntLi.reports("东门垃圾站太臭");
        clock.goOn(Duration.ofMinutes(8));
        auntLi.says("谢谢");
        clock.goOn(Duration.ofMinutes(8));

        assertThat(auntLi.says(STORY)).contains("记到编号");
        clock.goOn(Duration.ofHours(1));
        assertThat(auntLi.says("楼上的住户每天半夜十二点以后还在拖桌子拉椅子，一直要折腾到两三点，全家都没法休息")).doesNotContain("记到编号");
    }

    @Test
    void ourMessageIsTheSubjectUntilItIsAnswered() {
        TestResident auntLi = TestResident.of(program);
        TicketNumber smell = auntLi.reports("东门垃圾站太臭");
        clock.goOn(Duration.ofHours(1));
        wangFang.does(TicketAction.ACCEPT, smell, "");
        hears(auntLi, "已接单");
        aMomentPasses();
        clock.goOn(Duration.ofHours(5));

        assertThat(auntLi.says("那个垃圾站当初就不该建在这里，离居民楼不到十米，夏天苍蝇蚊子成群，大家意见很大")).contains("编号 " + smell);
        assertThat(tickets(auntLi).each("category")).containsExactly("sanitation");
    }

    @Test
    void anEnquiryBecomesTheRepair() {
        TestResident auntLi = livingAt("4号楼1单元302");
        auntLi.says("暖气啥时候能热 冻了一个礼拜了");

        auntLi.says("我家暖气不热！");

        assertThat(tickets(auntLi).each("category || ' ' || place_text"))
                .containsExactly("water-power-gas-heating 幸福里4号楼1单元302");
    }

    @Test
    void aComplaintKeepsItsEstate() {
        TestResident auntLi = TestResident.of(program);

        auntLi.reports("幸福里保安态度很差，我要投诉");

        assertThat(tickets(auntLi).each("place_text")).containsExactly("幸福里");
    }

    @Test
    void anAnnouncementAnswersWithItsOwnWords() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元102");
        TestResident zhou = livingAt("7号楼1单元201");
        String list = "/inbox/announcements";
        String unit = "places=" + program.value("select home_id from resident where id = " + idOf(zhou));
        sends(list, "", "text=免费春联本周六上午在居委会门口领取", unit, "days=3");
        hears(auntLi, "春联");
        hears(zhou, "春联");
        aMomentPasses();

        assertThat(auntLi.says("春联在哪里领")).contains("居委会门口").doesNotContain("工作人员");
        assertThat(auntLi.says("能让邻居代领吗")).contains("工作人员答复");
        assertThat(auntLi.says("居住证怎么办")).contains("依据");

        assertThat(tickets(auntLi).each("category")).isEmpty();
        assertThat(page(list).select(".remarks").text()).contains("能让邻居代领吗").doesNotContain("在哪里领");
        hears(convenor, "能让邻居代领吗");
        assertThat(zhou.says("楼道灯坏了")).contains("登记好了");
    }

    @Test
    void aQuestionAboutAnActivityReachesItsOrganizer() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元102");
        String activity = sends(
                "/inbox/activities",
                "",
                "kind=EVENT",
                "title=打扫活动室",
                "place=7号楼",
                "venue=活动室",
                "description=请自带抹布。",
                "start=" + today().plusDays(5) + "T09:00",
                "end=" + today().plusDays(5) + "T11:00");
        hears(auntLi, "打扫活动室");
        aMomentPasses();

        assertThat(List.of("要钱吗", "钥匙在哪拿？"))
                .allSatisfy(question -> assertThat(auntLi.says(question)).contains("打扫活动室", "工作人员答复"));

        hears(convenor, "钥匙在哪拿");
        assertThat(page(activity).select("#remarks").text()).contains("要钱吗", "钥匙在哪拿");
        assertThat(page("/inbox").text()).contains("钥匙在哪拿");
        page("/inbox/residents/" + idOf(auntLi));
        assertThat(page("/inbox").text()).doesNotContain("钥匙在哪拿");
        assertThat(auntLi.says("我参加")).contains("报上了");
        assertThat(tickets(auntLi).each("category")).isEmpty();
        assertThat(livingAt("7号楼1单元201").says("端午节社区有包粽子活动吗")).contains("核实后答复");
    }

    @Test
    void aVolunteerAgreesInTheirOwnWords() throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        TestResident ma = volunteer("6号楼1单元102", "小马", "修水管");
        TicketNumber tap = livingAt("6号楼2单元501").reports("6号楼2单元501 水龙头一直滴水");
        sends("/inbox/tickets/" + tap, "/volunteers", "volunteer=" + idOf(wu), "volunteer=" + idOf(ma), "note=换个水龙头");
        hears(wu, "换个水龙头");
        hears(ma, "换个水龙头");
        aMomentPasses();

        assertThat(wu.says("我在外地，下周才回来")).doesNotContain("501");
        assertThat(ma.says("行，我晚上过去")).contains("6号楼2单元501");
        assertThat(wu.says("我替她去吧")).contains("已经有人去了");

        assertThat(page("/inbox/tickets/" + tap).text()).contains("小马答应去", "我晚上过去", "下周才回来");
    }

    private static ResidentTickets tickets(TestResident resident) {
        return new ResidentTickets(program, resident);
    }

    private static int pushesAbout(TicketNumber number) {
        return program.rows("select 1 from message m join ticket t on t.id = m.ticket_id"
                        + " where m.notice = 'work-added' and t.number = " + number)
                .size();
    }
}
