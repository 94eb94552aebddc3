package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.MutableClock;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ProgramSnapshot;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.Disposable;
import tools.jackson.databind.JsonNode;

/**
 * 群众点单—支部派单—社志接单—群众评单 in simulated days: a resident, a neighbour, a steward and her stand-in in WeChat, a clerk at
 * her desk, and a clock that the test moves.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class ClosedLoopIT {

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final MutableClock clock = MutableClock.Time.clock();
    private TestProgram program;
    private TestResident auntLi;
    private TestResident uncleWang;
    private TestResident stewardChen;
    private TestResident stewardSun;
    private Staff wangFang;
    private ProgramSnapshot mondayMorning;

    @BeforeAll
    void openTheOffice() {
        program = TestProgram.start(
                PreparedData.directory(),
                List.of(MutableClock.Time.class),
                TestEnvironment.arguments("--bandeng.wechat.compatible=true"));
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("people.csv", """
                        name,role,scope,rank,duty
                        陈秀英,红管家,幸福里3号楼,1,
                        孙志强,红管家,幸福里3号楼,2,
                        钱师傅,物业维修,幸福里12号楼,1,
                        """)))
                .block();
        stewardChen = bound("陈秀英");
        stewardSun = bound("孙志强");
        wangFang = Staff.wangFang(program);
        mondayMorning = ProgramSnapshot.of(program);
    }

    @AfterAll
    void closeTheOffice() {
        program.close();
    }

    @BeforeEach
    void aNewWeekBegins() {
        weChat.works();
        clock.becomes("2026-11-23T10:00");
        program.resumeJobs();
        auntLi = TestResident.of(program);
        uncleWang = TestResident.of(program);
    }

    @AfterEach
    void theWeekIsTakenBack() {
        mondayMorning.restore();
    }

    @Test
    void theBotSaysItAlertedStaffOnlyIfTheyAreReachable() {
        TestResident fitterQian = bound("钱师傅");
        assertThat(auntLi.says("12号楼2单元着火了")).contains("正在发消息叫");

        fitterQian.event("unsubscribe", "");

        assertThat(uncleWang.says("12号楼1单元着火了")).contains("没有能直接叫到的人", "119");
    }

    private TestResident bound(String name) {
        TestResident person = TestResident.of(program);
        long id = (long) program.value("select id from staff where name = '" + name + "'");
        String code = program.bean(LinkCodes.class).issue(new StaffId(id)).block();
        assertThat(person.says("绑定 " + code.toLowerCase())).contains(name + "，欢迎您");
        assertThat(person.says("绑定 " + code)).as("a code is good once").contains("已经绑定过了");
        return person;
    }

    /** Reports noise, which is dispatched to the building's steward (小事不出楼栋). */
    private TicketNumber noise() {
        return auntLi.reports("3号楼2单元楼上半夜装修太吵了");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aStewardAcceptsDoesAndResolvesInWeChatAndTheResidentRates() {
        TicketNumber number = noise();
        assertThat(auntLi.says("查进度")).contains("编号 " + number, "社区服务中心最晚今天中午12点接单");

        JsonNode offer = weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);
        assertThat(offer.path("msgmenu").path("head_content").asString()).contains("幸福里3号楼2单元", "半夜装修", "最晚今天12:00接单");
        assertThat(taps(stewardChen, offer, "接单")).contains("接单了，编号 " + number);
        weChat.awaitPush(auntLi.openId(), "陈秀英已接单，最晚");

        assertThat(stewardChen.says("进展 " + number + " @王芳 楼上不开门")).contains("居民不该看到");
        assertThat(stewardChen.says("进展 " + number + " 跟楼上说好了，晚上不敲")).contains("我这就告诉居民");
        weChat.awaitPush(auntLi.openId(), "进展：跟楼上说好了");
        assertThat(stewardChen.says("办结")).contains("怎么办好的");
        assertThat(stewardChen.says("1")).as("that tells nobody anything").contains("请用一句话说清楚");
        assertThat(stewardChen.says("楼上改在白天施工")).contains("办结了", "辛苦您");
        assertThat(stewardChen.sendsPicture("media-of-an-agreement")).contains("照片记到编号 " + number);
        weChat.awaitPush(auntLi.openId(), "已办结：楼上改在白天施工");

        assertThat(auntLi.says("5")).contains("5 分");
        assertThat(history(number))
                .containsExactly(
                        "open resident",
                        "dispatch system",
                        "accept steward",
                        "note steward",
                        "resolve steward",
                        "rate resident",
                        "close system");
        assertThat(row(number)).containsEntry("status", "closed").containsEntry("outcome", "fixed");
        assertThat(pictures(number))
                .as("the steward's photo is with the ticket")
                .isEqualTo(1L);
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void anUnacceptedTicketIsReassignedAndThenEscalatedLevelByLevel() {
        TicketNumber number = noise();
        weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);

        Set<ResidentId> refreshed = ConcurrentHashMap.newKeySet();
        Disposable page = program.bean(ChangeFeed.class).changes().subscribe(refreshed::add);
        goOnUntil(number, Duration.ofMinutes(95), "remind system");
        weChat.awaitPush(stewardChen.openId(), "快到时间了，最晚今天12:00");
        long reporter = (long) program.value("select resident_id from ticket where number = " + number);
        await("the pages of the staff").until(() -> refreshed.contains(new ResidentId(reporter)));
        page.dispose();
        goOnUntil(number, Duration.ofMinutes(30), "dispatch system");
        weChat.awaitPush(stewardSun.openId(), "派给您一单，编号 " + number);
        weChat.awaitPush(stewardChen.openId(), "不在您手上了");
        assertThat(stewardChen.says("接单 " + number)).as("she is too late").contains("现在不能接");

        goOnUntil(number, Duration.ofHours(5), "escalate system");
        weChat.awaitPush(auntLi.openId(), "没有按时办，已上报幸福里物业服务中心");
        assertThat(row(number)).containsEntry("level", "compound").containsEntry("office", "幸福里物业服务中心");

        goOnUntil(number, Duration.ofDays(1), "escalate system");
        assertThat(row(number)).containsEntry("level", "community");
        goOnUntil(number, Duration.ofDays(3), "overdue system");
        assertThat(row(number)).as("nobody of the street is in the directory").containsEntry("level", "community");

        assertThat(program.rows(
                        "select e.cause from ticket_event e join ticket t on t.id = e.ticket_id where e.type = 'escalate' and t.number = "
                                + number))
                .extracting(event -> event.get("cause"))
                .as("every escalation has its cause")
                .containsExactly("not-accepted", "not-accepted");
        wangFang.does(TicketAction.ACCEPT, number, "");
        assertThat(told(number, "accepted")).contains("王芳已接单");
    }

    @Test
    void aStewardDeclinesOrReassignsATicketWithAReason() {
        TicketNumber number = noise();
        JsonNode offer = weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);

        assertThat(taps(stewardChen, offer, "退回")).contains("为什么要换人办");
        assertThat(stewardChen.says("我在外地")).contains("退回了");
        JsonNode second = weChat.awaitPush(stewardSun.openId(), "派给您一单，编号 " + number);
        assertThat(taps(stewardSun, second, "接单")).contains("接单了");
        assertThat(stewardSun.says("转派 " + number + " 陈秀英认识他们家")).contains("转给谁");
        assertThat(stewardSun.says("王二麻子")).contains("没有转成");
        assertThat(stewardSun.says("转派 " + number + " 陈秀英认识他们家")).contains("转给谁");
        assertThat(stewardSun.says("陈秀英")).contains("已转给陈秀英");

        assertThat(history(number))
                .containsExactly(
                        "open resident", "dispatch system", "decline steward", "accept steward", "dispatch steward");
        assertThat(program.rows(
                        "select e.note from ticket_event e join ticket t on t.id = e.ticket_id where t.number = "
                                + number + " order by e.version"))
                .extracting(event -> event.get("note"))
                .contains("我在外地", "陈秀英认识他们家");
    }

    @Test
    void anUnratedTicketClosesAsUnconfirmedAndALateRatingCounts() {
        TicketNumber number = resolved();

        goOnUntil(number, Duration.ofHours(25), "remind system");
        weChat.awaitPush(auntLi.openId(), "想再听您一句");
        goOnUntil(number, Duration.ofDays(2), "close system");
        assertThat(row(number)).containsEntry("status", "closed").containsEntry("outcome", "unconfirmed");
        assertThat(told(number, "unconfirmed")).contains("先记作“未确认”");

        assertThat(auntLi.says("非常满意")).contains("5 分");
        assertThat(row(number)).containsEntry("status", "closed").containsEntry("outcome", "fixed");
    }

    @Test
    void aLowRatingReopensTheTicketOneLevelHigher() {
        TicketNumber number = resolved();

        assertThat(auntLi.says("不满意")).contains("重新打开", "往上报了一级");
        auntLi.says("没有");

        assertThat(history(number)).endsWith("rate resident", "reopen system");
        assertThat(row(number))
                .containsEntry("status", "dispatched")
                .containsEntry("level", "compound")
                .containsEntry("outcome", null);
    }

    @Test
    void aTicketThatCannotBeFixedClosesAsExplained() {
        TicketNumber number = noise();
        weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);
        stewardChen.says("接单 " + number);
        assertThat(stewardChen.says("办不了 " + number)).contains("6. 按规定不能这样办");
        assertThat(stewardChen.says(number + " 明天下午3点上门")).contains("为什么办不了");
        assertThat(stewardChen.says("6，白天合规装修，社区不能拦")).contains("跟居民说明了");
        weChat.awaitPush(auntLi.openId(), "跟您说明一下：按规定不能这样办。白天合规装修");

        goOnUntil(number, Duration.ofDays(4), "close system");
        assertThat(row(number)).containsEntry("outcome", "explained");
    }

    @Test
    void everyReporterIsNotifiedAndRatesSeparately() {
        TicketNumber number = auntLi.reports("3号楼2单元501门口的楼道灯坏了");
        assertThat(uncleWang.says("3号楼2单元楼道灯不亮")).contains("您的邻居已经报过了");
        assertThat(uncleWang.says("是的")).contains("有进展我也告诉您");

        assertThat(uncleWang.says("查进度"))
                .as("the room is the neighbour's")
                .contains("编号 " + number)
                .doesNotContain("501");
        wangFang.does(TicketAction.ACCEPT, number, "");
        weChat.awaitPush(auntLi.openId(), "王芳已接单");
        weChat.awaitPush(uncleWang.openId(), "王芳已接单");
        wangFang.does(TicketAction.RESOLVE, number, "换了新灯泡");
        weChat.awaitPush(uncleWang.openId(), "已办结：换了新灯泡");

        assertThat(uncleWang.says("非常不满意")).contains("没让您满意", "您的意见记下了");
        assertThat(row(number))
                .as("half of them can still say that it is fixed")
                .containsEntry("status", "resolved");
        assertThat(auntLi.says("5")).contains("5 分");
        assertThat(row(number)).containsEntry("status", "closed").containsEntry("outcome", "fixed");
    }

    @Test
    void aResidentReopensATicketAtTheFourWeekFollowUp() {
        TicketNumber number = auntLi.reports("3号楼2单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.does(TicketAction.RESOLVE, number, "换了新灯泡");
        weChat.awaitPush(auntLi.openId(), "已办结");
        assertThat(auntLi.says("5")).contains("5 分");
        auntLi.says("没有");

        goOnUntil(number, Duration.ofDays(28).plusMinutes(5), "remind system");
        assertThat(told(number, "still-fixed")).contains("现在还好吗");
        assertThat(auntLi.says("又不亮了")).contains("编号 " + number, "已经重新打开");
        assertThat(row(number)).containsEntry("status", "dispatched").containsEntry("level", "community");
    }

    @Test
    void aTicketOnHoldResumesWhenTheHoldExpires() {
        TicketNumber number = noise();
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.waits(number, clock.instant().plus(Duration.ofDays(2)));
        weChat.awaitPush(auntLi.openId(), "在等您：什么时候在家");

        goOnUntil(number, Duration.ofDays(2).plusMinutes(1), "resume system");
        assertThat(row(number)).containsEntry("status", "in_progress").containsEntry("waiting_for", null);
    }

    @Test
    void aStewardWaitsForPartsAndGoesOnInWeChat() {
        TicketNumber number = noise();
        stewardChen.says("接单 " + number);

        assertThat(stewardChen.says("等配件 " + number + " 隔音垫要到厂里订")).contains("大概要等几天");
        assertThat(stewardChen.says("3天")).contains("最晚等到", "接着办");
        weChat.awaitPush(auntLi.openId(), "在等配件：隔音垫要到厂里订。最晚");
        assertThat(row(number)).containsEntry("status", "waiting").containsEntry("waiting_for", "parts");

        assertThat(stewardChen.says("接着办")).contains("记为正在处理");
        assertThat(row(number)).containsEntry("status", "in_progress");
    }

    @Test
    void resolvingATicketAcceptsIt() {
        TicketNumber number = noise();

        assertThat(stewardChen.says("办结 " + number + " 说好了")).contains("办结了");
    }

    @Test
    void aPictureSentWhileResolvingIsAddedToTheResolvedTicket() {
        TicketNumber patrol = stewardChen.reports("3号楼1单元楼道灯坏了");
        TicketNumber number = noise();
        stewardChen.says("接单 " + number);
        assertThat(stewardChen.says("办结")).contains("怎么办好的");
        assertThat(stewardChen.sendsPicture("media-in-between")).contains("照片收到了");
        assertThat(stewardChen.says("楼上改在白天施工")).contains("办结了");
        assertThat(stewardChen.sendsPicture("media-afterwards")).contains("照片记到编号 " + number);

        assertThat(pictures(number)).isEqualTo(2L);
        assertThat(pictures(patrol)).as("what she reported herself on patrol").isEqualTo(0L);
    }

    private Object pictures(TicketNumber number) {
        return program.value(
                "select count(*) from message m join media e on e.id = m.media_id join ticket t on t.id = m.ticket_id where t.number = "
                        + number);
    }

    @Test
    void aCommentOnAMergedTicketGoesToTheTargetTicket() {
        TicketNumber first = noise();
        TicketNumber second = wangFang.registersFor(auntLi.openId(), "noise", "3号楼2单元", "半夜敲墙");
        program.bean(TicketRelations.class)
                .merge(
                        second,
                        program.bean(TicketRepository.class)
                                .byNumber(second)
                                .block()
                                .version(),
                        first,
                        wangFang.id())
                .block();

        assertThat(auntLi.says(second + " 敲的是北边卧室那面墙")).contains("编号 " + first);
        assertThat(program.rows("select note from ticket_event e join ticket t on t.id = e.ticket_id where t.number = "
                        + first))
                .anySatisfy(
                        event -> assertThat(String.valueOf(event.get("note"))).contains("北边卧室那面墙"));
    }

    @Test
    void staffAreNotifiedOfAnUnassignedTicketInWeChat() {
        TestResident wangFangsPhone = bound("王芳");
        TicketNumber number = noise();

        wangFang.does(TicketAction.ESCALATE, number, "要和物业一起上门");
        goOnUntil(number, Duration.ofDays(1), "escalate system");

        assertThat(told(number, "work-unassigned")).contains("还没有人接", "半夜装修", "现在归社区服务中心");
        assertThat(wangFangsPhone.says("接单 " + number)).contains("接单了");
        assertThat(row(number)).containsEntry("status", "accepted");
    }

    @AfterEach
    void wangFangPutsHerPhoneAway() {
        program.bean(DatabaseClient.class)
                .sql("update staff set resident_id = null where name = '王芳'")
                .then()
                .block();
    }

    @Test
    void aReopenedTicketSkipsTheStewardWhoDeclinedIt() {
        TicketNumber number = noise();
        stewardChen.says("退回 " + number + " 我在外地");
        weChat.awaitPush(stewardSun.openId(), "派给您一单，编号 " + number);
        stewardSun.says("接单 " + number);
        stewardSun.says("办结 " + number + " 说好了");

        wangFang.does(TicketAction.REOPEN, number, "还在吵");

        assertThat(program.value(
                        "select s.name from ticket t join staff s on s.id = t.assignee_id where t.number = " + number))
                .isEqualTo("孙志强");
    }

    @Test
    void twoInstancesEscalateATicketOnlyOnce() {
        TicketNumber number = noise();
        try (TestProgram other =
                TestProgram.start(TestEnvironment.temporary(), List.of(MutableClock.Time.class), together(program))) {
            goOnUntil(number, Duration.ofDays(1), "dispatch system");
            clock.goOn(Duration.ofDays(1));
            for (int i = 0; i < 10; i++) {
                program.bean(SlaJobs.class)
                        .run()
                        .mergeWith(other.bean(SlaJobs.class).run())
                        .blockLast();
            }
        }
        assertThat(history(number)).containsOnlyOnce("escalate system");
    }

    private static String[] together(TestProgram first) {
        return java.util.stream.Stream.concat(
                        java.util.Arrays.stream(first.storesAsArguments()),
                        java.util.Arrays.stream(TestEnvironment.arguments("--bandeng.wechat.compatible=true")))
                .toArray(String[]::new);
    }

    private TicketNumber resolved() {
        TicketNumber number = noise();
        weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);
        stewardChen.says("接单 " + number);
        assertThat(stewardChen.says("办结 " + number + " 楼上改在白天施工")).contains("办结了");
        weChat.awaitPush(auntLi.openId(), "已办结");
        return number;
    }

    private static String taps(TestResident who, JsonNode menu, String caption) {
        for (JsonNode each : menu.path("msgmenu").path("list")) {
            if (each.path("content").asString().equals(caption)) {
                return who.taps(each.path("id").asString(), caption);
            }
        }
        throw new AssertionError(caption + " is not in " + menu);
    }

    /** Advances the clock and waits until the given event is the ticket's latest. */
    private void goOnUntil(TicketNumber number, Duration time, String last) {
        int before = history(number).size();
        clock.goOn(time);
        await(last).until(() -> {
            List<String> history = history(number);
            return history.size() > before && history.get(history.size() - 1).equals(last);
        });
    }

    /** Returns the text of a notification about the ticket, on any channel. */
    private String told(TicketNumber number, String notice) {
        return String.valueOf(program.value(
                "select m.content from message m join ticket t on t.id = m.ticket_id where m.notice = '%s' and t.number = %s"
                        .formatted(notice, number)));
    }

    private List<String> history(TicketNumber number) {
        return program
                .rows("select type, actor from ticket_event e join ticket t on t.id = e.ticket_id where t.number = "
                        + number + " order by e.version")
                .stream()
                .map(event -> event.get("type") + " " + event.get("actor"))
                .toList();
    }

    private Map<String, Object> row(TicketNumber number) {
        return program.rows("select * from ticket where number = " + number).get(0);
    }

    @Test
    void aTicketThatRequiresAPhotoIsNotResolvedWithoutOne() {
        TicketNumber number = auntLi.reports("3号楼2单元楼道里堆满了垃圾");
        assertThat(wangFang.resolves(number, "清走了"))
                .as("nobody has accepted it")
                .isFalse();
        wangFang.does(TicketAction.ACCEPT, number, "");

        assertThat(wangFang.resolves(number, "清走了")).as("there is no picture").isFalse();
        wangFang.shows(number, FakeWeChat.JPEG);
        assertThat(wangFang.resolves(number, "清走了")).isTrue();
    }

    @Test
    void theAssigneeReceivesTheResidentsPhoto() {
        TicketNumber number = noise();
        JsonNode offer = weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);
        assertThat(auntLi.sendsPicture("media-of-the-noise")).contains("已加到编号 " + number);
        await("the picture")
                .until(() -> program.value(
                                "select count(*) from media where media_id = 'media-of-the-noise' and status = 'stored'")
                        .equals(1L));

        taps(stewardChen, offer, "接单");

        await("the picture")
                .until(() -> weChat.postsTo("/cgi-bin/message/custom/send", stewardChen.openId()).stream()
                        .anyMatch(body -> body.path("msgtype").asString().equals("image")));
    }

    @Test
    void aManualEscalationIsNotReportedAsAMissedDeadline() {
        TicketNumber number = noise();
        wangFang.does(TicketAction.ESCALATE, number, "要和物业一起上门");

        String told = weChat.awaitPush(auntLi.openId(), "转到幸福里物业服务中心办").toString();
        assertThat(told).doesNotContain("没有按时");
    }

    @Test
    void aResidentsMessageResumesATicketOnHold() {
        TicketNumber number = noise();
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.waits(number, clock.instant().plus(Duration.ofDays(2)));
        weChat.awaitPush(auntLi.openId(), "在等您：什么时候在家");

        assertThat(auntLi.says("晚上七点以后都在")).contains("已经记到编号 " + number);

        assertThat(history(number)).endsWith("add resident", "resume system");
        assertThat(row(number)).containsEntry("status", "in_progress");
    }

    @Test
    void aStewardOnPatrolReportsLikeEverybodyElse() {
        TicketNumber number = stewardChen.reports("3号楼4单元楼梯扶手松了");

        assertThat(history(number)).containsExactly("open steward", "dispatch system");
    }

    @Test
    void erasureAlsoRemovesTheResidentsTextFromStewardNotifications() {
        TicketNumber number = noise();
        JsonNode offer = weChat.awaitPush(stewardChen.openId(), "派给您一单，编号 " + number);
        auntLi.sendsPicture("media-of-somebody-who-leaves");
        await("the picture")
                .until(() -> program.value(
                                "select count(*) from media where media_id = 'media-of-somebody-who-leaves' and status = 'stored'")
                        .equals(1L));
        taps(stewardChen, offer, "接单");
        stewardChen.says("办结 " + number + " 说好了");

        auntLi.event("unsubscribe", "");
        clock.goOn(Duration.ofDays(8));

        await("she is forgotten")
                .until(() -> program.value("select count(*) from ticket where words_forgotten and number = " + number)
                        .equals(1L));
        assertThat(program.rows("select m.content from message m join ticket t on t.id = m.ticket_id where t.number = "
                                + number)
                        .toString())
                .doesNotContain("半夜装修");
        assertThat(program.rows(
                                "select e.note from ticket_event e join ticket t on t.id = e.ticket_id where t.number = "
                                        + number)
                        .toString())
                .doesNotContain("半夜装修");
    }
}
