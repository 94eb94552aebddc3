package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.sandbox.SandboxChats.PATIENCE;
import static org.bandeng.sandbox.SandboxChats.hears;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.bandeng.activity.Announcements;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.rights.AccountKind;
import org.bandeng.wechat.rights.AccountRights;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** People know only what was delivered. No answer is taken for a question that did not arrive, and nothing outdated arrives. */
class DeliveredKnowledgeIT {

    private static TestProgram program;
    private static SandboxChats chats;
    private static Staff wangFang;
    private static Clerk admin;
    private static Browser browser;

    private Phone zhou;
    private TicketNumber number;

    @BeforeAll
    static void start() throws Exception {
        program = TestEnvironment.sandbox();
        chats = new SandboxChats(program);
        browser = Browser.open(Browser.DESKTOP);
        wangFang = Staff.wangFang(program);
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    /** An open ticket would make the next report a duplicate. */
    @AfterEach
    void tidyUp() {
        program.bean(Faults.class).set(Set.of());
        program.bean(ApiCircuitBreaker.class).reset().block();
        program.rows("update announcement set stopped = true");
        if (number != null && ticket("open").equals(true)) {
            wangFang.does(TicketAction.WITHDRAW, number, "不用办了");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNVERIFIED_SERVICE", "VERIFIED_SUBSCRIPTION"})
    void aDigitRatesNoUnseenSurvey(AccountKind kind) {
        reports(kind);
        wangFang.writes(number, "请问是几楼的灯？");
        chats.says(zhou, kind == AccountKind.UNVERIFIED_SERVICE ? "消息" : "你好");
        hears(zhou, "请问是几楼的灯？");
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");

        chats.says(zhou, "2");

        assertThat(score()).isNull();
        assertThat(ticket("status")).isEqualTo("resolved");
        assertThat(hears(zhou, "换了灯泡")).contains("1 到 5").doesNotContain("已接单");
        chats.says(zhou, "5");
        assertThat(score()).hasToString("5");
    }

    @Test
    void aClerksQuestionComesWithoutTheSurvey() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.writes(number, "请问是几楼的灯？");
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");

        assertThat(chats.says(zhou, "消息")).contains("几楼的灯").doesNotContain("1 到 5");
        assertThat(chats.says(zhou, "2")).contains("1 到 5");
        assertThat(score()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"可以", "好的", "行，没问题"})
    void aYesAgreesToNoUnseenVisit(String yes) {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(2);

        assertThat(chats.says(zhou, yes)).contains("想约").doesNotContain("约好了");
        assertThat(chats.says(zhou, "可以")).contains("约好了");
    }

    @Test
    void aYesAcceptsNoUnseenJob() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        StaffId zhao = new StaffId((long) program.value("select id from staff where name = '赵师傅'"));
        Phone phone = chats.newPhone();
        chats.says(phone, "绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
        program.bean(TicketService.class)
                .change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(zhao))
                .block();

        assertThat(chats.says(phone, "好的")).contains("派给您一单，编号 " + number);
        assertThat(ticket("status")).isEqualTo("dispatched");
        chats.says(phone, "1");
        assertThat(ticket("status")).isEqualTo("accepted");
    }

    @Test
    void aLateNoticeNamesThePresentPlace() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");

        assertThat(chats.says(zhou, number + " 地点说错了，是3号楼1单元"))
                .contains("3号楼1单元")
                .doesNotContain("3号楼2单元）又接着办了");
    }

    @Test
    void anExpiredNoticeIsNotRetried() {
        reports(AccountKind.VERIFIED_SERVICE);
        program.bean(Faults.class).set(Set.of(Fault.BUSY));
        announces("今晚消杀");
        await().atMost(PATIENCE)
                .until(() -> program.rows("select 1 from broadcast").isEmpty());
        settles();

        program.rows("update delivery set expires_at = due_at - interval '1 hour' where unasked");
        program.bean(Faults.class).set(Set.of());
        wangFang.writes(number, "师傅下午过去");

        await().atMost(PATIENCE)
                .until(() -> program.rows("select 1 from delivery where unasked and status in ('pending', 'sending')")
                        .isEmpty());
        assertThat(hears(zhou, "师傅下午过去")).doesNotContain("今晚消杀");
    }

    @ParameterizedTest
    @EnumSource(names = {"UNVERIFIED_SERVICE", "VERIFIED_SUBSCRIPTION"})
    void onlyWhatIsStillTrueArrives(AccountKind kind) {
        reports(kind);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(2);
        wangFang.writes(number, "灯泡要现买");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");
        settles();

        chats.says(zhou, "你好");

        assertThat(hears(zhou, "又接着办了")).contains("灯泡要现买").doesNotContain("已接单", "想约", "换了灯泡", "1 到 5");
    }

    @Test
    void thePresentStateReplacesADroppedNotice() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");
        settles();
        program.rows(
                "update delivery set status = 'failed' where message_id in (select id from message where notice = 'reopened')");

        assertThat(chats.says(zhou, "消息")).containsOnlyOnce("现在是：已派单").doesNotContain("换了灯泡");
    }

    @Test
    void aLateNoticeNamesDates() {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(1);
        wangFang.writes(number, "明天带梯子来");
        settles();
        program.rows("update message set created_at = created_at - interval '1 day' where ticket_id = " + ticket("id"));
        int before = zhou.lines().size();

        chats.says(zhou, "你好");

        hears(zhou, "】王芳：明天带梯子来");
        assertThat(zhou.lines().subList(before, zhou.lines().size()))
                .filteredOn(line -> line.text().contains("想约"))
                .singleElement()
                .matches(line -> !line.text().contains("明天"));
    }

    @Test
    void aLateReplyGoesByTemplate() throws Exception {
        reports(AccountKind.VERIFIED_SERVICE);
        fallsSilent(zhou);
        assertThat(page("/inbox/tickets/" + number)).contains("会用模板消息告诉居民");

        wangFang.writes(number, "请问是几楼的灯？");

        hears(zhou, "给您留言：照明报修");
        String link = program.bean(TicketLinks.class)
                .pageOf(program.bean(TicketRepository.class).byNumber(number).block())
                .orElseThrow();
        browser.resize(Browser.PHONE).go(program.address() + URI.create(link).getPath());
        browser.awaitWords("#replies", "请问是几楼的灯？");
        browser.photograph("portal-replies-phone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void picturesAndAnnouncementsLeaveRoomForTheResult(boolean silent) {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        if (silent) {
            fallsSilent(zhou);
        }
        ResidentId resident = new ResidentId((long) ticket("resident_id"));
        for (int i = 0; i < 5; i++) {
            announces("第" + i + "次消杀" + silent);
            wangFang.shows(number, FakeWeChat.JPEG);
            program.bean(NotificationService.class)
                    .send(List.of(resident), Notice.of("outage-over"))
                    .block();
        }
        await().atMost(PATIENCE)
                .until(() -> program.rows("select 1 from broadcast").isEmpty());
        settles();
        wangFang.does(TicketAction.ACCEPT, number, "");
        settles();
        wangFang.resolves(number, "换了灯泡");
        if (silent) {
            chats.says(zhou, "你好");
        }

        assertThat(hears(zhou, "换了灯泡")).contains("1 到 5");
    }

    @Test
    void aRefusalIsShownAndRepliesCarryWhatWaits() throws Exception {
        reports(AccountKind.VERIFIED_SERVICE);
        program.bean(Faults.class).set(Set.of(Fault.ADDRESS_NOT_LISTED, Fault.TOKENS_REFUSED));
        wangFang.writes(number, "师傅下午过去");
        await().atMost(PATIENCE).until(() -> program.bean(AccountRights.class).isRefused());
        settles();

        assertThat(page("/inbox")).contains("40164", "API IP 白名单");
        assertThat(page("/inbox/tickets/" + number)).contains("微信现在不收我们的消息").doesNotContain("能直接送到");
        browser.resize(Browser.DESKTOP)
                .go(program.address() + "/inbox/tickets/" + number)
                .logIn("admin");
        browser.awaitWords("#refused-wechat", "白名单");
        browser.photograph("refused-desktop");
        browser.resize(Browser.PHONE).go(program.address() + "/inbox").awaitWords("#nobody-alerted", "不一定能提醒到手机");
        browser.photograph("refused-phone");
        assertThat(chats.says(zhou, "查进度")).contains("王芳：师傅下午过去");

        program.bean(Faults.class).set(Set.of());
        program.bean(ApiCircuitBreaker.class).reset().block();
        assertThat(page("/inbox/tickets/" + number)).contains("能直接送到");
        assertThat(page("/inbox")).doesNotContain("API IP 白名单");
    }

    @ParameterizedTest
    @ValueSource(strings = {"别再给我发通知了", "退订"})
    void announcementsStopAndResume(String stop) {
        reports(AccountKind.VERIFIED_SERVICE);
        Object tickets = program.value("select count(*) from ticket");

        assertThat(chats.says(zhou, stop)).contains("不再发给您", "您自己报的事", "恢复通知");
        announces("周六义诊");
        await().atMost(PATIENCE)
                .until(() -> program.rows("select 1 from broadcast").isEmpty());
        wangFang.writes(number, "师傅下午过去");

        assertThat(hears(zhou, "师傅下午过去")).doesNotContain("周六义诊");
        assertThat(chats.says(zhou, "最近有什么通知")).contains("周六义诊");
        assertThat(chats.says(zhou, "通知")).contains("周六义诊");
        assertThat(chats.says(zhou, "恢复通知")).contains("照常发给您");
        announces("周日理发");
        hears(zhou, "周日理发");
        assertThat(program.value("select count(*) from ticket")).isEqualTo(tickets);
    }

    @ParameterizedTest
    @ValueSource(strings = {"以后不要给我推送这些通知了", "你们的通知我不想收了", "活动邀请别发给我了"})
    void otherWordsStopAnnouncementsToo(String words) {
        assertThat(chats.says(chats.newPhone(), words)).contains("不再发给您");
    }

    @Test
    void otherWordsListAnnouncementsToo() {
        announces("周三停车场画线");

        assertThat(chats.says(chats.newPhone(), "这两天社区有啥通知吗？")).contains("最近的通知", "周三停车场画线");
    }

    private void reports(AccountKind kind) {
        settles();
        program.bean(SimulatedRights.class).play(kind);
        program.bean(ApiCircuitBreaker.class).reset().block();
        program.bean(AccountRights.class).check().block();
        zhou = chats.newPhone();
        String answer = chats.says(zhou, "3号楼2单元楼道灯坏了");
        number = TestResident.numberIn(answer.contains("登记好了") ? answer : chats.says(zhou, "不是"));
    }

    private void proposes(int inDays) {
        Instant time = TestTime.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(inDays));
        program.bean(AppointmentService.class)
                .propose(number, Actor.staff(wangFang.id()), new Appointment(time, time), "")
                .block();
    }

    private static void announces(String text) {
        program.bean(Announcements.class)
                .send(text, List.of(), Duration.ofDays(3), wangFang.id())
                .block();
    }

    private static void fallsSilent(Phone phone) {
        program.rows("delete from service_window where resident_id = (select id from resident where open_id = '%s')"
                .formatted(phone.openId()));
    }

    /** Waits until the relay has tried every message that does not wait behind another. */
    private static void settles() {
        await().atMost(PATIENCE).until(() -> program.rows("""
                select 1 from delivery d where status = 'sending' or status = 'pending' and not exists (
                    select 1 from delivery where resident_id = d.resident_id and status = 'pending' and problem is not null)""").isEmpty());
    }

    private Object ticket(String column) {
        return program.value("select " + column + " from ticket where number = " + number);
    }

    private Object score() {
        return program.rows("select score from survey where ticket_id = " + ticket("id"))
                .get(0)
                .get("score");
    }

    private static String page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body()).text();
    }
}
