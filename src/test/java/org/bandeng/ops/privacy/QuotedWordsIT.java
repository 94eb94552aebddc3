package org.bandeng.ops.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resident's words go from other people's conversations, too. */
@Tag(Tags.SLOW)
class QuotedWordsIT extends TownStories {

    private final TestResident li = livingAt("5号楼1单元101");

    @Test
    void aHeldRemarkOnAPollIsNeverDelivered() throws Exception {
        sends("/inbox/topics", "", "title=椅子换不换", "place=5号楼", "options=换成木椅\n修好铁椅\n不换");
        hears(li, "想听您的意见");
        li.says("木头的好，铁的冬天没法坐");
        hears(convenor, "冬天没法坐");
        Object push = program.value("select id from message where notice = 'notice-remark'");
        // As when WeChat reports that an accepted message did not arrive.
        program.rows("update delivery set status = 'held' where message_id = " + push + " returning 1");

        erase(li);

        assertThat(tablesWith("冬天没法坐")).isEmpty();
        assertThat(program.rows("select 1 from delivery where message_id = " + push))
                .isEmpty();
    }

    @Test
    void anOfferGoesFromTheOtherPartysConversation() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=装修震裂了墙", "parties=李女士\n周先生");
        List<String> codes = page(topic).select("#parties code").eachText();
        li.event("SCAN", "negotiation:0:" + codes.get(0));
        li.says("我家墙裂了，得赔我5000");
        li.says("可以");
        assertThat(TestResident.of(program).event("SCAN", "negotiation:0:" + codes.get(1)))
                .contains("得赔我");

        erase(li);

        assertThat(tablesWith("得赔我")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVolunteersWordsGoFromTheTicketAndAnothersStay(boolean expired) throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        TestResident sun = volunteer("6号楼1单元102", "老孙", "修水管");
        TicketNumber tap = tapOfferedTo(wu, sun);
        sun.says("去不了，要接孙子放学");
        aMomentPasses();
        wu.says("我去");
        aMomentPasses();
        wu.says("有问题，阀芯锈死了");
        hears(fitterZhao, "阀芯锈死");
        asEarlierReleasesStored();
        if (expired) {
            // No message is near a note any more, as after the retention period.
            program.rows(
                    "update message set created_at = created_at - interval '2 hours' where author = 'resident' returning 1");
        }

        erase(wu);

        assertThat(tablesWith("阀芯锈死")).isEmpty();
        assertThat(notesOn(tap)).doesNotContain("老吴").contains("老孙", "接孙子放学");
        assertThat(heard(fitterZhao, "volunteer-news")).anyMatch(text -> text.contains("接孙子放学"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theReporterKeepsTheNewsOfAVolunteerWithoutTheName(boolean earlier) throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        tapOfferedTo(wu);
        wu.says("我去");
        hears(li, "来的是老吴");
        if (earlier) {
            asEarlierReleasesStored();
        } else {
            wu.says("退出志愿者");
        }

        erase(wu);

        assertThat(tablesWith("老吴")).isEmpty();
        assertThat(hears(li, "志愿者答应过来")).contains("来的是××");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandInsNameGoesFromPushesAndFromTheDutyList(boolean earlier) throws Exception {
        TestResident zhou = livingAt("5号楼1单元102");
        onDutyWithLi(zhou);
        clock.becomes(today().plusDays(1) + "T18:01");
        hears(li, "提醒您值班");
        li.says("明天要去医院，去不了");
        hears(zhou, "您能替一次吗");
        zhou.says("行，我来");
        hears(li, "由老周接了");
        hears(convenor, "由老周接了");
        assertThat(li.says("值班表")).contains("老周");
        if (earlier) {
            asEarlierReleasesStored();
        }

        erase(zhou);

        assertThat(tablesWith("老周")).isEmpty();
        assertThat(program.value("select content from message where content like '%值班表（%'"))
                .asString()
                .contains("李阿姨", "××");
    }

    @Test
    void theOrganizerStillHearsThatAnErasedMemberHasLeft() throws Exception {
        TestResident zhou = livingAt("5号楼1单元102");
        onDutyWithLi(zhou);
        zhou.says("退出轮值");
        hears(convenor, "老周退出了");
        Object push = program.value("select id from message where notice = 'duty-member-left'");
        program.rows("update delivery set status = 'held' where message_id = " + push + " returning 1");

        erase(zhou);

        assertThat(tablesWith("老周")).isEmpty();
        convenor.says("你好");
        hears(convenor, "××退出了");
    }

    @Test
    void theFlatAndTheReportGoFromRepliesToHelpersWhenTheTicketHasEnded() throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        TicketNumber other = livingAt("5号楼2单元302").reports("5号楼2单元302 马桶堵了");
        assertThat(fitterZhao.says("接单 " + other)).contains(other.toString());
        TicketNumber tap = tapOfferedTo(wu);
        assertThat(wu.says("我去")).contains("2单元501", "一直滴水");
        assertThat(fitterZhao.says("我的任务")).contains("2单元501");
        erase(li);

        wangFang.does(TicketAction.WITHDRAW, tap, "不用修了");

        await().until(() -> ticket(tap).summary().isEmpty());
        assertThat(tablesWith("6号楼2单元501")).doesNotContain("message");
        assertThat(tablesWith("一直滴水")).isEmpty();
        assertThat(program.rows(
                        "select 1 from message where author = 'bot' and content like '%%%s%%' and resident_id = %s"
                                .formatted(other, idOf(fitterZhao))))
                .isNotEmpty();
    }

    @Test
    void aFollowersCommentGoesFromAPushThatHadItMasked() {
        TestResident reporter = TestResident.of(program);
        TicketNumber tap = reporter.reports("5号楼2单元201厨房水龙头滴水");
        program.bean(TicketService.class)
                .join(tap, new ResidentId(Long.parseLong(idOf(li))), "")
                .block();
        fitterZhao.says("接单 " + tap);
        // A repair that has not held would return to the repairer, who may then read the number.
        assertThat(fitterZhao.says("办不了 " + tap + " 这是自家屋里的")).contains("说明了");
        hears(li, "自家屋里");
        hears(reporter, "自家屋里");
        reporter.says("1");
        aMomentPasses();
        li.says("2分，吵得我睡不着，电话13705550193");
        assertThat(hears(fitterZhao, "睡不着")).doesNotContain("13705550193");

        erase(li);

        assertThat(tablesWith("睡不着")).isEmpty();
    }

    private void onDutyWithLi(TestResident zhou) throws Exception {
        sends(
                "/inbox/activities",
                "",
                "kind=DUTY",
                "title=会客厅",
                "place=5号楼",
                "venue=一楼",
                "start=09:00",
                "end=17:00",
                "weekday=3",
                "weekday=5");
        hears(li, "哪天方便");
        hears(zhou, "哪天方便");
        li.says("星期三可以，我是李阿姨");
        zhou.says("周五");
        zhou.says("老周");
    }

    private TicketNumber tapOfferedTo(TestResident... volunteers) throws Exception {
        TicketNumber tap = li.reports("6号楼2单元501 水龙头一直滴水");
        fitterZhao.says("接单 " + tap);
        for (TestResident each : volunteers) {
            sends("/inbox/tickets/" + tap, "/volunteers", "volunteer=" + idOf(each));
            hears(each, "需要帮忙");
        }
        aMomentPasses();
        return tap;
    }

    private static void asEarlierReleasesStored() {
        program.rows("update message set facts = facts - 'sender' - 'named' returning 1");
    }

    private static String notesOn(TicketNumber number) {
        return (String) program.value(
                "select string_agg(note, ' ') from ticket_event e join ticket t on t.id = ticket_id where number = "
                        + number);
    }

    private static void erase(TestResident resident) {
        program.bean(ErasureService.class)
                .erase(new ResidentId(Long.parseLong(idOf(resident))))
                .block();
    }

    private static List<String> tablesWith(String words) {
        return Stream.of("message", "dialog_turn", "delivery", "home_visit_task", "topic_entry", "ticket_event")
                .filter(table -> !program.rows(
                                "select 1 from %s t where strpos(t::text, '%s') > 0".formatted(table, words))
                        .isEmpty())
                .toList();
    }
}
