package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.inbound.DeferredProcessing;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundService;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Patience;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.rights.AccountKind;
import org.bandeng.wechat.rights.AccountRights;
import org.bandeng.wechat.rights.AccountStatus;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sandbox plays each kind of official account, and the application makes the best of it. */
@Tag(Tags.SLOW)
class AccountKindsIT {

    private static final Map<Object, Phone> COLLEAGUES = new LinkedHashMap<>();

    private static TestProgram program;
    private static Staff wangFang;
    private static Clerk admin;

    @BeforeAll
    static void start() throws Exception {
        program = TestEnvironment.sandbox();
        wangFang = Staff.wangFang(program);
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        for (Map<String, Object> row :
                program.rows("select id from staff where name in ('陈秀英', '孙志强', '赵师傅', '钱师傅')")) {
            Phone phone = newPhone();
            says(
                    phone,
                    "绑定 "
                            + program.bean(LinkCodes.class)
                                    .issue(new StaffId((long) row.get("id")))
                                    .block());
            COLLEAGUES.put(row.get("id"), phone);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReportIsAnsweredAcceptedResolvedAndRated(AccountKind kind) {
        assertThat(play(kind).kind()).isEqualTo(kind);
        COLLEAGUES.values().forEach(colleague -> says(colleague, "取消"));
        Phone auntLi = newPhone();

        TicketNumber number = TestResident.numberIn(says(auntLi, "3号楼2单元楼道灯坏了"));
        wangFang.writes(number, "师傅下午过去");
        gets(auntLi, "师傅下午过去");

        Phone assignee = Objects.requireNonNull(COLLEAGUES.get(ticket(number, "assignee_id")));
        Phone.Line offer = gets(assignee, "派给您一单，编号 " + number);
        assertThat(offer.choices().isEmpty()).isEqualTo(kind != AccountKind.VERIFIED_SERVICE);
        says(assignee, offer.text().contains("1. 接单") ? "1" : "接单 " + number);
        gets(auntLi, "已接单");

        assertThat(wangFang.resolves(number, "换了灯泡")).isTrue();
        gets(assignee, "替您办结了");
        assertThat(gets(auntLi, "换了灯泡").text().contains("点一下")).isEqualTo(kind == AccountKind.VERIFIED_SERVICE);
        says(auntLi, "5");

        assertThat(program.value("select score from survey where ticket_id = " + ticket(number, "id")))
                .hasToString("5");
        await().untilAsserted(() -> assertThat(program.rows(
                        "select d.status, d.problem from delivery d join message m on m.id = d.message_id where d.status <> 'sent' and m.ticket_id = "
                                + ticket(number, "id")))
                .isEmpty());
    }

    @Test
    void theBotPromisesOnlyWhatTheAccountCanDo() {
        play(AccountKind.UNVERIFIED_SUBSCRIPTION);
        assertThat(says(newPhone(), "人工")).contains("给您留言", "请回复“消息”").doesNotContain("回复您");

        play(AccountKind.VERIFIED_SUBSCRIPTION);
        assertThat(says(newPhone(), "人工")).contains("在这里回复您", "两天没消息");

        play(AccountKind.VERIFIED_SERVICE);
        assertThat(says(newPhone(), "人工")).doesNotContain("留言", "两天");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void staffSeeThatAReplyIsHeldUntilItArrives() throws Exception {
        play(AccountKind.UNVERIFIED_SERVICE);
        Phone zhou = newPhone();
        TicketNumber number = TestResident.numberIn(says(zhou, "1号楼1单元楼道灯坏了"));
        wangFang.writesImportantly(number, "明早停水");
        await().untilAsserted(
                        () -> assertThat(page("/inbox/tickets/" + number)).contains("不能主动发消息。您写的话先留着", "等居民下次说话时再发"));
        await().until(() -> openHomeVisits(zhou) == 1);

        assertThat(says(zhou, "查进度")).contains("您登记的事情", "王芳：明早停水");

        assertThat(page("/inbox/tickets/" + number)).contains("已随回复送到").doesNotContain("等居民下次说话时再发");
        assertThat(openHomeVisits(zhou)).isZero();
        assertThat(says(zhou, "消息")).startsWith("现在没有新消息");
    }

    @Test
    void aRefusedMessageIsHeldAndTeachesTheKind() {
        play(AccountKind.VERIFIED_SERVICE);
        Phone zhou = newPhone();
        TicketNumber number = TestResident.numberIn(says(zhou, "1号楼2单元楼道灯坏了"));
        program.bean(SimulatedRights.class).play(AccountKind.UNVERIFIED_SERVICE);

        wangFang.writes(number, "认证过期了");

        await().until(
                        () -> "held"
                                .equals(
                                        program.value(
                                                "select d.status from delivery d join message m on m.id = d.message_id where m.content like '%认证过期了%'")));
        assertThat(says(zhou, "消息")).contains("认证过期了");
    }

    @Test
    void heldMessagesGoOutAfterTheVerification() {
        play(AccountKind.UNVERIFIED_SERVICE);
        Phone zhou = newPhone();
        wangFang.writes(TestResident.numberIn(says(zhou, "6号楼1单元楼道灯坏了")), "认证下来了");
        await().until(() -> program.rows(
                        "select 1 from delivery where status in ('pending', 'sending') and due_at <= now()")
                .isEmpty());

        program.bean(SimulatedRights.class).play(AccountKind.VERIFIED_SERVICE);
        program.bean(AccountRights.class).check().block();

        assertThat(gets(zhou, "认证下来了").text()).startsWith("王芳");
    }

    @Test
    void aRepeatedCallGetsTheSameHeldMessages() {
        play(AccountKind.UNVERIFIED_SUBSCRIPTION);
        Phone zhou = newPhone();
        wangFang.writes(TestResident.numberIn(says(zhou, "2号楼1单元楼道灯坏了")), "配件到了");
        InboundMessage call = text(zhou, "消息");
        InboundService inbound = program.bean(InboundService.class);

        String first = inbound.receive(call, Patience.LIMIT, DeferredProcessing.NONE)
                .block()
                .text();

        assertThat(first).contains("配件到了");
        assertThat(inbound.receive(call, Patience.LIMIT, DeferredProcessing.NONE)
                        .block()
                        .text())
                .isEqualTo(first);
    }

    @Test
    void aReplyThatMissesItsCallLosesNothing() {
        play(AccountKind.UNVERIFIED_SUBSCRIPTION);
        Phone zhou = newPhone();
        wangFang.writes(TestResident.numberIn(says(zhou, "2号楼2单元楼道灯坏了")), "周一来修");

        program.bean(InboundService.class).resume(text(zhou, "查进度")).block();

        assertThat(says(zhou, "消息")).contains("周一来修", "您登记的事情");
    }

    @Test
    void aSurveyHeldForWeeksCanStillBeAnswered() {
        play(AccountKind.UNVERIFIED_SUBSCRIPTION);
        Phone zhou = newPhone();
        TicketNumber number = TestResident.numberIn(says(zhou, "5号楼2单元楼道灯坏了"));
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "修好了");
        program.rows(
                "update survey set asked_at = asked_at - interval '20 days' where ticket_id = " + ticket(number, "id"));

        gets(zhou, "请回复 1 到 5");
        says(zhou, "4");

        assertThat(program.value("select score from survey where ticket_id = " + ticket(number, "id")))
                .hasToString("4");
    }

    @Test
    void aHeldPictureArrivesAsALink() throws Exception {
        play(AccountKind.UNVERIFIED_SUBSCRIPTION);
        Phone zhou = newPhone();
        wangFang.shows(TestResident.numberIn(says(zhou, "5号楼1单元楼道灯坏了")), FakeWeChat.JPEG);

        HttpResponse<String> picture = new Clerk(program).get(linkIn(says(zhou, "消息")));

        assertThat(picture.headers().firstValue("content-type")).contains("image/jpeg");
    }

    @Test
    void aSignedLinkStandsInForTheWebLogin() throws Exception {
        play(AccountKind.VERIFIED_SUBSCRIPTION);
        Phone zhou = newPhone();
        Clerk visitor = new Clerk(program);
        assertThat(visitor.get("/r/report").body()).contains("我的记录");

        String link = linkIn(says(zhou, "我的记录"));

        assertThat(visitor.get(link.replace("/login/", "/login/x")).statusCode())
                .isEqualTo(404);
        assertThat(visitor.get(link).headers().firstValue("location")).contains("/r/report");
        assertThat(visitor.get("/r/me").body()).contains("登记一件新的事");
        assertThat(program.bean(AccountMenu.class).entries().get(1).entries())
                .contains(new AccountMenu.Entry("办到哪一步", "click", "我的记录", List.of()));
    }

    @Test
    void aTypedDoorCodeRegistersTheHome() throws Exception {
        play(AccountKind.UNVERIFIED_SERVICE);
        String code = Jsoup.parse(admin.get("/inbox/qr/posters?account=X").body())
                .select(".poster:contains(3号楼2单元) .poster-code")
                .first()
                .text();

        assertThat(says(newPhone(), code.toLowerCase(Locale.ROOT))).contains("您住在幸福里3号楼2单元");
        assertThat(says(newPhone(), "MP0124")).contains("可能打错了");
    }

    @Test
    void whatIsKnownBelongsToOneAppId() {
        play(AccountKind.VERIFIED_SERVICE);
        program.rows(
                "insert into account_rights (app_id, version, denied) values ('wxother', 999, '{service-messages}')");

        assertThat(program.bean(AccountRights.class).check().block().denied()).isEmpty();
    }

    @Test
    @Tag(Tags.BROWSER)
    void aLastingConsentOutlivesItsFirstNotice() {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            play(AccountKind.VERIFIED_SERVICE);
            browser.go(program.address() + "/simulator").awaitWords("#chat", "小板凳");
            browser.says("订阅");
            browser.awaitWords("#chat", "点这里选您想收到的通知");
            browser.click("#chat a");
            browser.awaitWords("main", "以后一直能收到");
            browser.click("[template=sandbox-invitation] button");
            browser.awaitWords("main", "您同意了");
            browser.photograph("portal-notices-phone");
            assertThat(browser.accessibility()).isEmpty();
            assertThat(browser.complaints()).isEmpty();
            browser.script("document.dispatchEvent(new Event('WeixinOpenTagsError'))");
            assertThat(browser.text("main")).contains("升级以后").doesNotContain("以后一直能收到");
            browser.photograph("portal-notices-outdated-phone");
            ResidentId resident = new ResidentId((long) program.value("select resident_id from template_consent"));
            program.rows("delete from service_window where resident_id = " + resident.value());
            // An earlier release has counted the consent down.
            program.rows("update template_consent set remaining = 0");

            for (String title : List.of("义诊", "包饺子")) {
                program.bean(NotificationService.class)
                        .send(
                                List.of(resident),
                                Notice.of("activity-invitation").with("title", title))
                        .block();
            }

            assertThat(browser.go(program.address() + "/simulator").awaitWords("#chat", "包饺子"))
                    .contains("【服务通知】\n有活动：义诊");
        }
    }

    @Test
    @Tag(Tags.BROWSER)
    void thePagesExplainAnUnverifiedAccount() throws Exception {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            play(AccountKind.VERIFIED_SERVICE);
            browser.go(program.address() + "/simulator").awaitWords("#chat", "小板凳");
            browser.find("#kind option[value=UNVERIFIED_SUBSCRIPTION]").click();
            // The page reloads itself, which would cancel the way to the next one.
            browser.find("#kind option[value=UNVERIFIED_SUBSCRIPTION][selected]");
            await().until(() -> program.bean(AccountRights.class).onlyReplies());
            browser.go(program.address() + "/r/me").awaitWords("main", "我的记录");
            browser.photograph("portal-login-phone");

            browser.resize(Browser.DESKTOP)
                    .go(program.address() + "/inbox/wechat")
                    .logIn("admin");
            browser.awaitWords("#rights", "看起来是没有认证的订阅号");
            browser.press("再问一次微信");
            browser.awaitWords("main", "问过微信了");
            browser.photograph("kinds-wechat");
            assertThat(browser.complaints()).isEmpty();
            for (String path : List.of("wechat", "qr", "qr/posters?size=a6&account=X")) {
                assertThat(page("/inbox/" + path)).doesNotContain("??");
            }
        }
    }

    private static AccountStatus play(AccountKind kind) {
        // The offers of earlier tests would use up the colleagues' five messages.
        program.rows("update delivery set status = 'failed' where status <> 'sent'");
        program.bean(SimulatedRights.class).play(kind);
        program.bean(ApiCircuitBreaker.class).reset().block();
        return program.bean(AccountRights.class).check().block();
    }

    private static Phone newPhone() {
        Phone phone = program.bean(Phones.class)
                .find("oSandbox" + RandomCodes.hex(10))
                .orElseThrow();
        phone.setFollowing(true);
        return phone;
    }

    /** Returns what the phone showed meanwhile. */
    private static String says(Phone phone, String words) {
        int before = phone.lines().size();
        phone.renewQuota(Phone.Interaction.WROTE, TestTime.now());
        program.bean(WebhookClient.class)
                .sendMessage(phone, "text", Map.of("Content", words))
                .block();
        return phone.lines().stream().skip(before).map(Phone.Line::text).collect(Collectors.joining("\n"));
    }

    /** Waits for a message. Where nothing is pushed, the person asks for it, as the bot has told them to. */
    private static Phone.Line gets(Phone phone, String words) {
        Callable<Optional<Phone.Line>> found = () -> {
            if (program.bean(AccountRights.class).onlyReplies()) {
                says(phone, "消息");
            }
            return phone.lines().stream()
                    .filter(line -> line.text().contains(words))
                    .findFirst();
        };
        return await(words).until(found, Optional::isPresent).orElseThrow();
    }

    private static InboundMessage text(Phone phone, String words) {
        return new InboundMessage(
                new OpenId(phone.openId()),
                "gh_sandbox",
                RandomCodes.hex(10),
                TestTime.now(),
                MessagingWindow.MESSAGE,
                new InboundMessage.Content.Text(words, ""));
    }

    private static Object ticket(TicketNumber number, String column) {
        return program.value("select " + column + " from ticket where number = " + number);
    }

    private static long openHomeVisits(Phone phone) {
        return (long) program.value(
                "select count(*) from home_visit_task t join resident r on r.id = t.resident_id where done_at is null and open_id = '"
                        + phone.openId() + "'");
    }

    private static String page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body()).text();
    }

    private static String linkIn(String text) {
        return URI.create(Jsoup.parse(text).select("a").attr("href")).getPath();
    }
}
