package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people say about their own part in the community's life reaches the organizer, and no guess removes or records anything. */
@Tag(Tags.SLOW)
class OwnPlacesIT extends TownStories {

    private final TestResident auntLi = livingAt("7号楼1单元101");

    @Test
    void oneWeekdayIsGivenUpAndTheOtherStays() throws Exception {
        String duty = onDuty();

        assertThat(auntLi.says("以后周五我不值了，周一照旧")).contains("每周五的班", "每周一、周三的班照旧");
        assertThat(slots()).containsExactly(1, 2, 3);
        auntLi.says("对");

        assertThat(slots()).containsExactly(1, 2);
        assertThat(page(duty).select("#remarks").text()).contains("周一照旧");
    }

    @ParameterizedTest
    @ValueSource(strings = {"这个礼拜三我要去医院，谁能替我一下", "周三我可能晚到十分钟", "会客厅的钥匙在谁那儿"})
    void wordsThatNameAShiftReachTheOrganizerDaysLater(String words) throws Exception {
        onDuty();

        auntLi.says(words);

        hears(convenor, words);
        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(program.rows("select 1 from activity_shift where status = 'vacant' and resident_id is not null"))
                .isEmpty();
    }

    @Test
    void aStandInIsSoughtForTheDayThatWasNamed() throws Exception {
        onDuty();
        auntLi.says("这个礼拜五我要去医院，谁能替我一下");

        assertThat(auntLi.says("去不了")).contains("（周五）", "问问别的邻居");
    }

    @Test
    void aReportOnTheDayOfAShiftStaysAReport() throws Exception {
        onDuty();

        assertThat(auntLi.says("周三开始7号楼1单元楼道灯就不亮了")).contains("登记好了");
    }

    @Test
    void aSeatIsFreedOnlyAfterTheAnswer() throws Exception {
        serviceDay();
        clock.goOn(Duration.ofHours(26));

        assertThat(auntLi.says("周六我闺女来接我，头就不理了")).contains("便民服务日", "去不了");
        hears(convenor, "头就不理了");
        assertThat(slots()).hasSize(1);
        assertThat(auntLi.says("去不了")).contains("取消了");
        assertThat(slots()).isEmpty();
    }

    @Test
    void aPlaceThatIsNamedLeavesAReportBehind() throws Exception {
        serviceDay();
        TicketNumber lamp = auntLi.reports("7号楼1单元楼道灯坏了");

        assertThat(auntLi.says("周六我闺女来接我，理发去不成了")).contains("便民服务日");
        assertThat(ticket(lamp).summary()).doesNotContain("理发");
    }

    @ParameterizedTest
    @ValueSource(strings = {"周六我闺女来接我，头就不理了", "周六我去不成了"})
    void anAbsenceThatNamesOnlyTheDayReachesTheOrganizerAfterAReport(String words) throws Exception {
        serviceDay();
        TicketNumber lamp = auntLi.reports("7号楼1单元楼道灯坏了");

        assertThat(auntLi.says(words)).contains("便民服务日", "编号 " + lamp);

        hears(convenor, words);
        assertThat(slots()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"棉衣拉链坏了，就不拿去了", "那件棉衣破了个洞，不捐了", "不捐了，棉衣袖子烂了"})
    void aFaultThatIsTheReasonForBackingOutOpensNoTicket(String words) throws Exception {
        bringingCoats();

        assertThat(auntLi.says(words)).contains("冬衣回收", "也转给工作人员了");

        hears(convenor, words);
        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(slots()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"门卫那儿的灯坏了，棉衣我就不拿去了", "电梯坏了，棉衣不拿下去了"})
    void aReasonThatTheOfficeMendsStaysAReport(String words) throws Exception {
        bringingCoats();

        assertThat(auntLi.says(words)).contains("登记好了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"会客厅的空调坏了，不制冷了", "会客厅电视坏了，看不了了"})
    void aFaultInTheRoomOfADutyStaysAReport(String words) throws Exception {
        onDuty();

        assertThat(auntLi.says(words)).contains("登记好了");
    }

    @Test
    void aPlanForTheDayIsNoWishForAVisit() throws Exception {
        serviceDay();
        TicketNumber lamp = auntLi.reports("7号楼1单元楼道灯坏了");

        assertThat(auntLi.says("星期六要去闺女家")).doesNotContain("想约");

        assertThat(ticket(lamp).summary()).contains("要去闺女家");
    }

    @Test
    void wordsAfterAComplaintAboutANeighbourDoNotReachTheOrganizer() throws Exception {
        String activity = serviceDay();
        auntLi.reports("7号楼1单元楼上半夜太吵");

        assertThat(auntLi.says("周六晚上又闹，我受不了了")).doesNotContain("便民服务日");

        assertThat(page(activity).text()).doesNotContain("受不了");
    }

    @Test
    void thoseWhoComeAreToldWhatHasChangedAndAreRemindedOfTheNewDay() throws Exception {
        String activity = serviceDay();
        LocalDate sunday = today().plusDays(6);

        sends(activity, "/time-and-place", "venue=活动室");
        assertThat(hears(auntLi, "地点改到活动室")).doesNotContain("时间改到");
        assertThat(tries(activity, "/time-and-place", "start=" + sunday + "T09:00"))
                .contains("problem=");
        sends(activity, "/time-and-place", "start=" + sunday + "T09:00", "end=" + sunday + "T11:00");
        assertThat(hears(auntLi, "时间改到")).contains("周日").doesNotContain("地点改到");

        clock.becomes(sunday.minusDays(1) + "T12:00");
        assertThat(hears(auntLi, "提醒您")).contains("周日", "活动室");
        assertThat(program.value("select status from activity")).isEqualTo("open");
    }

    @Test
    void anInvitationThatWaitsForTheMorningIsCorrected() throws Exception {
        LocalDate day = today().plusDays(5);
        clock.becomes(today() + "T23:00");
        String activity = sends(
                "/inbox/activities",
                "",
                "kind=EVENT",
                "title=义诊",
                "place=7号楼",
                "venue=小广场",
                "start=" + day + "T09:00",
                "end=" + day + "T11:00");

        sends(activity, "/time-and-place", "venue=活动室");
        clock.becomes(today().plusDays(1) + "T09:00");

        assertThat(hears(auntLi, "义诊")).contains("活动室");
        assertThat(heard(auntLi, "")).noneMatch(text -> text.contains("小广场"));
    }

    @Test
    void aMovedMeetingSaysWhatHasChanged() throws Exception {
        String topic = sends(
                "/inbox/topics",
                "",
                "title=加装充电桩",
                "place=7号楼",
                "meetingAt=" + today().plusDays(2) + "T19:00",
                "venue=花廊");
        hears(auntLi, "花廊");
        auntLi.says("我来开会");

        sends(topic, "/meeting", "meetingAt=" + today().plusDays(2) + "T19:00", "venue=活动室");

        assertThat(hears(auntLi, "不在花廊了")).contains("活动室").doesNotContain("时间改了");
    }

    @Test
    void anOpinionThatBecameATicketCanBeTakenBack() throws Exception {
        String topic = sends(
                "/inbox/topics",
                "",
                "title=门口划停车位",
                "place=7号楼",
                "meetingAt=" + today().plusDays(2) + "T19:00",
                "venue=花廊");
        hears(auntLi, "停车位");
        TicketNumber ticket = auntLi.reports("8号楼2单元门口有车堵着，停车位太乱了");

        aMomentPasses();
        assertThat(auntLi.says("我不是要投诉")).contains("撤回");
        assertThat(auntLi.says("是")).contains("撤回了");

        assertThat(ticket(ticket).status()).isEqualTo(TicketStatus.WITHDRAWN);
        assertThat(page(topic).text()).contains("停车位太乱了");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aVolunteersResultReachesTheAssignee(int days) throws Exception {
        TestResident wu = volunteer("7号楼2单元101", "老吴", "修家电");
        TicketNumber job = auntLi.reports("7号楼1单元101我家电饭锅坏了，不通电");
        sends("/inbox/tickets/" + job, "/volunteers", "volunteer=" + idOf(wu), "note=看看电饭锅");
        hears(wu, "看看电饭锅");
        wu.says("我去");
        clock.goOn(Duration.ofDays(days));

        assertThat(wu.says("电饭锅修好了，是保险丝烧了")).contains("记到工单上了");

        assertThat(page("/inbox/tickets/" + job).text()).contains("保险丝烧了");
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
        assertThat(wu.says("我家厨房插座也不通电了")).contains("登记好了");
    }

    @Test
    void aGuessNeitherMakesNorRemovesAVolunteer() throws Exception {
        auntLi.says("我会修自行车，可以报名给邻居们做义工");
        assertThat(program.rows("select 1 from volunteer")).isEmpty();
        auntLi.says("是");
        assertThat(program.rows("select 1 from volunteer")).hasSize(1);

        auntLi.says("以后别给我派志愿任务了");
        assertThat(program.rows("select 1 from volunteer")).hasSize(1);
        auntLi.says("是");
        assertThat(program.rows("select 1 from volunteer")).isEmpty();
    }

    private String onDuty() throws Exception {
        String duty = sends(
                "/inbox/activities",
                "",
                "kind=DUTY",
                "title=会客厅",
                "place=7号楼",
                "venue=一楼",
                "start=09:00",
                "end=17:00",
                "weekday=1",
                "weekday=3",
                "weekday=5");
        hears(auntLi, "哪天方便");
        assertThat(auntLi.says("周一三五")).contains("是您的班");
        auntLi.says("李阿姨");
        clock.goOn(Duration.ofHours(26));
        return duty;
    }

    private void bringingCoats() throws Exception {
        sends(
                "/inbox/activities",
                "",
                "kind=COLLECTION",
                "title=冬衣回收",
                "place=7号楼",
                "venue=门卫",
                "start=" + today() + "T10:00",
                "end=" + today().plusDays(3) + "T17:00");
        hears(auntLi, "冬衣回收");
        assertThat(auntLi.says("算我一个，两件棉衣")).contains("报上了");
        clock.goOn(Duration.ofHours(26));
    }

    private String serviceDay() throws Exception {
        LocalDate saturday = today().plusDays(5);
        String activity = sends(
                "/inbox/activities",
                "",
                "kind=EVENT",
                "title=便民服务日",
                "place=7号楼",
                "venue=小广场",
                "start=" + saturday + "T09:00",
                "end=" + saturday + "T11:00",
                "slots=磨刀 5\n理发 5");
        hears(auntLi, "便民服务日");
        assertThat(auntLi.says("理发")).contains("报上了");
        return activity;
    }

    private static List<Integer> slots() {
        return program.rows("select slot from activity_sign_up order by slot").stream()
                .map(row -> ((Number) row.get("slot")).intValue())
                .toList();
    }
}
