package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The weekly visit to somebody who lives alone, and what follows when nobody opens the door. */
@Tag(Tags.SLOW)
class VisitStoriesIT extends TownStories {

    private static final String VISITS = "/inbox/visits";

    private String enters(String name) throws Exception {
        return tries(
                VISITS,
                "",
                "name=" + name,
                "address=5号楼1单元301",
                "phone=13900001111",
                "consent=本人当面同意",
                "steward=" + staffId("陈秀英"),
                "day=1",
                "time=09:30");
    }

    private void theVisitIsDue(String... names) throws Exception {
        for (String name : names) {
            assertThat(enters(name)).isEqualTo(VISITS);
        }
        clock.becomes(today() + "T09:31");
        Stream.of(names).forEach(name -> hears(stewardChen, "今天请去看看" + name));
    }

    @Test
    void theAlarmComesBeforeAnyOtherDialog() throws Exception {
        theVisitIsDue("孙奶奶");
        assertThat(livingAt("5号楼1单元302").taps(choice(stewardChen, "孙奶奶", "见到人了"), "见到人了"))
                .doesNotContain("孙奶奶");
        assertThat(stewardChen.says("敲了半天门没人应")).contains("两个小时后");
        clock.becomes(today() + "T11:32");
        assertThat(taps(stewardChen, "请再去看一次", "没人应")).contains("由负责的同事打电话").doesNotContain("微信发不到");
        assertThat(hears(convenor, "还没有人见到孙奶奶")).contains("13900001111");

        assertThat(convenor.says("路灯不亮")).contains("？");
        assertThat(convenor.says("没打通")).contains("请马上上门");
        hears(stewardChen, "孙奶奶（5号楼1单元301）联系不上");
        assertThat(convenor.says("打通了她女儿的电话")).contains("请马上上门");
        assertThat(convenor.says("打通了")).contains("孙奶奶联系上了");
        hears(stewardChen, "孙奶奶联系上了");
        assertThat(convenor.says("打通了")).contains("已经有结果了");
        assertThat(program.rows("select 1 from ticket where resident_id = " + idOf(convenor)))
                .isEmpty();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void anUnreachedRecipientIsAnEmergencyInTheInbox() throws Exception {
        theVisitIsDue("韩奶奶");
        stewardChen.says("邻居说两天没见她了");
        assertThat(emergencies()).isEmpty();

        convenor.says("没打通");

        TicketNumber number = emergencies().get(0);
        Clerk colleague = new Clerk(program);
        colleague.logIn("wangfang", "never-used");
        assertThat(shown(colleague, "/inbox").text()).contains("独居");
        assertThat(shown(colleague, "/inbox/tickets/" + number).text())
                .contains("管理员、陈秀英")
                .doesNotContain("韩奶奶", "5号楼1单元301", "13900001111");
        clock.goOn(Duration.ofMinutes(31));
        hears(convenor, "韩奶奶（5号楼1单元301）联系不上");
        assertThat(emergencies()).containsExactly(number);

        assertThat(stewardChen.says("见到人了")).contains("联系上了");
        assertThat(emergencies()).isEmpty();
    }

    @Test
    void silenceRaisesAnAlarmForEachRecipient() throws Exception {
        theVisitIsDue("杨奶奶", "朱爷爷");
        clock.becomes(today() + "T15:32");
        hears(convenor, "还没有人见到杨奶奶");
        hears(convenor, "还没有人见到朱爷爷");

        clock.becomes(today() + "T16:33");

        List<TicketNumber> both = await().until(VisitStoriesIT::emergencies, all -> all.size() == 2);
        assertThat(tries("/inbox/tickets/" + both.get(0), "/merge", "other=" + both.get(1)))
                .contains("personal-alarm");
    }

    @Test
    void worseNewsRaisesALoweredAlarm() throws Exception {
        theVisitIsDue("秦奶奶");
        stewardChen.says("邻居说两天没见她了");
        clock.goOn(Duration.ofMinutes(61));
        TicketNumber number = await().until(VisitStoriesIT::emergencies, all -> !all.isEmpty())
                .get(0);
        sends("/inbox/tickets/" + number, "/priority", "no-danger=true");
        assertThat(emergencies()).isEmpty();

        convenor.says("没打通");

        assertThat(emergencies()).containsExactly(number);
    }

    @Test
    void aRecipientStaysListedDuringTheirEmergency() throws Exception {
        theVisitIsDue("许奶奶");
        stewardChen.says("敲门没人应，电话也打不通");
        convenor.says("没打通");

        assertThat(page(tries(VISITS, "/remove")).text()).contains("工单还没办完", "许奶奶");

        stewardChen.says("见到人了");
        assertThat(page(sends(VISITS, "/remove")).text()).doesNotContain("许奶奶");
    }

    private static List<TicketNumber> emergencies() {
        return program.rows("select number from ticket where open and urgent").stream()
                .map(row -> new TicketNumber((long) row.get("number")))
                .toList();
    }

    @Test
    void visitsArePrivateAndConsentIsRevocable() throws Exception {
        theVisitIsDue("吴爷爷");
        assertThat(stewardChen.says("吴爷爷见到了，挺好的")).contains("联系上了");
        Clerk colleague = new Clerk(program);
        colleague.logIn("wangfang", "never-used");
        assertThat(shown(colleague, VISITS).text()
                        + page("/inbox/residents/" + idOf(stewardChen)).text())
                .doesNotContain("吴爷爷");
        assertThat(program.value("select position(convert_to('吴爷爷', 'UTF8') in sealed) from visit_recipient"))
                .isEqualTo(0);
        assertThat(page("/inbox/audit").text()).contains("看了看望名单");
        clock.goOn(Duration.ofDays(7));
        await("next week's visit")
                .until(() -> program.rows("select 1 from visit").size() == 2);
        sends(VISITS, "/remove");
        assertThat(program.rows("select 1 from message m where m::text like '%吴爷爷%' union all select 1 from visit"))
                .isEmpty();
    }

    @Test
    void aVisitWithoutAFindingIsEscalated() throws Exception {
        TestResident dispatcher = linked("王芳");
        theVisitIsDue("老周");
        clock.becomes(today() + "T15:32");
        hears(convenor, "还没有人见到老周");
        clock.becomes(today() + "T16:33");
        hears(stewardChen, "到现在还没有消息");
        assertThat(hears(dispatcher, "负责的同事：管理员、陈秀英")).doesNotContain("老周");
        sends(VISITS, "/finding", "finding=REACHED");
        hears(stewardChen, "老周联系上了");
    }

    @Test
    void withTwoVisitsTheStewardIsAskedWhich() throws Exception {
        theVisitIsDue("钱奶奶", "郑爷爷");
        assertThat(stewardChen.says("见到人了")).contains("哪一位");
        assertThat(stewardChen.says("郑爷爷")).contains("郑爷爷联系上了");
        assertThat(stewardChen.says("没人应")).contains("钱奶奶家没人应");
    }

    @Test
    void staffAreWarnedOfAnUndeliverableAlarm() throws Exception {
        theVisitIsDue("冯奶奶");
        clock.becomes(today() + "T15:32");
        hears(convenor, "还没有人见到冯奶奶");
        program.rows("update resident set followed = false where id = " + idOf(stewardChen));
        assertThat(convenor.says("电话没人接")).contains("微信发不到陈秀英那里");
        assertThat(page(VISITS).text()).contains("警报可能送不到");
        assertThat(enters("褚爷爷")).contains("undeliverable");
    }

    @Test
    void theLastMessageOfTheQuotaIsReservedForAnAlarm() {
        TestResident resident = livingAt("2号楼1单元101");
        List<ResidentId> to = List.of(new ResidentId(Long.parseLong(idOf(resident))));
        NotificationService notifications = program.bean(NotificationService.class);
        IntStream.range(0, 6)
                .forEach(i ->
                        notifications.send(to, Notice.of("activity-see-you")).block());
        await("the ordinary notices")
                .until(() ->
                        program.rows("select 1 from delivery where status = 'held' and resident_id = " + idOf(resident))
                                        .size()
                                == 2);
        notifications
                .send(to, Notice.of("visit-alarm").with("name", "卫奶奶").urgent())
                .block();
        weChat.awaitPush(resident.openId(), "卫奶奶");
        assertThat(weChat.pushesTo(resident.openId())).hasSize(5);
    }

    @Test
    void anAcknowledgementIsNotAFindingAndAFindingCanBeCorrected() throws Exception {
        theVisitIsDue("卫奶奶");
        assertThat(stewardChen.says("行")).contains("今天请去看看");
        assertThat(stewardChen.says("见到人了")).contains("联系上了");
        assertThat(stewardChen.says("点错了，没人应")).contains("由负责的同事打电话");
        hears(convenor, "还没有人见到卫奶奶");
    }

    @Test
    void illnessIsReportedToTheCoordinatorAndAFallOpensAnUrgentTicket() throws Exception {
        theVisitIsDue("蒋爷爷");
        assertThat(stewardChen.says("他两天没吃饭了")).contains("120");
        hears(convenor, "他两天没吃饭了");
        stewardChen.says("见到人了，大爷摔倒了起不来");
        assertThat(program.value("select place_text from ticket where urgent and resident_id = " + idOf(stewardChen)))
                .asString()
                .contains("5号楼1单元301");
    }

    @Test
    void aRemarkReachesACoordinatorWhoseMessagesAreUsedUp() throws Exception {
        theVisitIsDue("李奶奶");
        program.rows("update service_window set remaining = 0 where resident_id = " + idOf(convenor));

        assertThat(stewardChen.says("李奶奶发烧了，一个人躺着起不来")).contains("120").doesNotContain("微信发不到");

        await("a template")
                .untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", convenor.openId()))
                        .anyMatch(post -> post.toString().contains("请马上给一位邻居打电话")));
        assertThat(convenor.says("看望")).contains("李奶奶发烧了，一个人躺着起不来", "13900001111");
    }

    @Test
    void thePageShowsARemarkFirstAndForADay() throws Exception {
        assertThat(enters("何爷爷")).isEqualTo(VISITS);
        assertThat(enters("许奶奶")).isEqualTo(VISITS);

        stewardChen.says("许奶奶两天没吃饭了");

        hears(convenor, "许奶奶两天没吃饭了");
        assertThat(page(VISITS)
                        .select("section.card:first-of-type .alert-danger")
                        .text())
                .contains("许奶奶两天没吃饭了", "陈秀英");
        assertThat(program.value("select position(convert_to('吃饭', 'UTF8') in sealed) from visit_remark"))
                .isEqualTo(0);
        assertThat(stewardChen.says("见到人了")).contains("许奶奶联系上了");
        assertThat(page(VISITS).select(".alert-danger").text()).contains("两天没吃饭了");
        clock.goOn(Duration.ofHours(25));
        assertThat(page(VISITS).select(".alert-danger").text()).doesNotContain("两天没吃饭了");
        assertThat(page(VISITS).select("q").text()).contains("两天没吃饭了");
    }

    @Test
    void aRemarkCountsHoweverThePersonIsCalled() throws Exception {
        assertThat(enters("老周")).isEqualTo(VISITS);

        stewardChen.says("老周两天没吃饭了");

        hears(convenor, "老周两天没吃饭了");
    }

    @Test
    void aRemarkAfterGoodNewsOpensTheVisitAgain() throws Exception {
        theVisitIsDue("吕奶奶");
        assertThat(stewardChen.says("见到人了")).contains("联系上了");

        stewardChen.says("她说这两天头晕");

        hears(convenor, "她说这两天头晕");
        assertThat(convenor.says("打通了")).contains("吕奶奶联系上了");
    }

    @Test
    void aRemarkWithoutANameAsksForIt() throws Exception {
        theVisitIsDue("施奶奶", "张爷爷");

        assertThat(stewardChen.says("她两天没吃饭了")).contains("带上称呼", "施奶奶", "120");
    }

    @Test
    void theCoordinatorIsAlertedAtOnceIfNobodyAnswersDoorOrPhone() throws Exception {
        theVisitIsDue("沈奶奶");
        stewardChen.says("敲门没人应，电话也打不通");
        hears(convenor, "沈奶奶（5号楼1单元301）联系不上");
    }

    @Test
    void badNewsBetweenVisitsReachesTheCoordinator() throws Exception {
        assertThat(enters("郑奶奶")).isEqualTo(VISITS);

        assertThat(stewardChen.says("郑奶奶没开门")).contains("由负责的同事打电话");

        assertThat(hears(convenor, "还没有人见到郑奶奶")).contains("13900001111");
        assertThat(convenor.says("打通了")).contains("郑奶奶联系上了");
    }
}
