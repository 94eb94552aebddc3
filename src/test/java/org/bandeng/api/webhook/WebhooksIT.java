package org.bandeng.api.webhook;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.community.StaffMember.Role.DISPATCHER;
import static org.bandeng.community.StaffMember.Role.VIEWER;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.bandeng.api.ApiClient;
import org.bandeng.chinese.Amount;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.crypto.Encryption;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.price.PriceService;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Sends webhooks to a receiver that the test runs itself. */
@Tag(Tags.SLOW)
class WebhooksIT {

    private static final WireMockServer RECEIVER = new WireMockServer(
            WireMockConfiguration.options().bindAddress("127.0.0.1").dynamicPort());

    private final TestProgram program = TestEnvironment.program();
    private final WebhookRepository webhooks = program.bean(WebhookRepository.class);
    private final ApiClient hotline = ApiClient.as(program, DISPATCHER);

    @BeforeAll
    static void start() {
        RECEIVER.start();
    }

    @AfterAll
    static void stop() {
        RECEIVER.stop();
    }

    @BeforeEach
    void theReceiverWorks() {
        RECEIVER.resetAll();
        RECEIVER.stubFor(post(anyUrl()).willReturn(ok()));
        allowLocal("true");
    }

    @AfterEach
    void leave() {
        webhooks.all().block().forEach(webhook -> webhooks.delete(webhook.id()).block());
        webhooks.all().block();
        allowLocal("");
        hotline.leave();
    }

    @Test
    void eventsArriveSignedAndInOrderAfterAFailure() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        Document page = Jsoup.parse(admin.submit(
                        Jsoup.parse(admin.get("/inbox/api").body()),
                        "/inbox/api/webhooks",
                        Map.of(
                                "name",
                                "物业",
                                "account",
                                String.valueOf(hotline.account().id().value()),
                                "url",
                                url("127.0.0.1") + "?key=theirs"))
                .body());
        byte[] key =
                Base64.getDecoder().decode(page.selectFirst("#secret").text().replace("whsec_", ""));
        assertThat(admin.submit(page, "/inbox/api/webhooks/test", Map.of()).body())
                .contains("对方收到了：HTTP 200");
        RECEIVER.stubFor(post(anyUrl()).willReturn(aResponse().withStatus(503)));

        String number = opens("facilities", "7号楼", "长椅断了");
        await().until(() -> !program.rows("select 1 from webhook_delivery where result = '503' and number = " + number)
                .isEmpty());
        String log = admin.get("/inbox/api").body();
        assertThat(log).contains("HTTP 503", "还没送到").doesNotContain("theirs", "whsec_");
        RECEIVER.stubFor(post(anyUrl()).willReturn(ok()));
        admin.submit(Jsoup.parse(log), "/inbox/api/webhooks/retry", Map.of());

        List<LoggedRequest> calls = await().until(
                        () -> about(number),
                        all -> !all.isEmpty()
                                && all.get(all.size() - 1).getBodyAsString().contains("ticket.dispatch"));
        assertThat(calls.subList(0, calls.size() - 1))
                .hasSizeGreaterThan(1)
                .extracting(call -> call.getHeader("webhook-id"))
                .containsOnly(calls.get(0).getHeader("webhook-id"));
        assertThat(calls.get(0).getBodyAsString())
                .contains("ticket.open", "长椅断了")
                .doesNotContain("13912349876");
        for (LoggedRequest call : calls) {
            String signed = String.join(
                    ".", call.getHeader("webhook-id"), call.getHeader("webhook-timestamp"), call.getBodyAsString());
            assertThat(call.getHeader("webhook-signature"))
                    .isEqualTo("v1," + Base64.getEncoder().encodeToString(Encryption.hmac(key, signed)));
            ApiClient.assertFits("WebhookMessage", JsonMapper.shared().readTree(call.getBody()));
        }
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aWebhookHearsOnlyWhatItsAccountMaySee() {
        add(ApiClient.as(program, VIEWER, "幸福里7号楼"), "127.0.0.1");
        String elsewhere = opens("facilities", "6号楼", "长椅断了");
        String masked = opens("facilities", "7号楼", "长椅断了，请打13800138000");

        await().until(() -> about(masked).size() >= 2);
        assertThat(about(elsewhere)).isEmpty();
        assertThat(about(masked).get(0).getBodyAsString()).contains("长椅").doesNotContain("13800138000");
    }

    @Test
    void aPriceGoesOnlyWhereTheWordsGo() {
        ConfidentialScript confidential = new ConfidentialScript(program);
        try (confidential) {
            assertThat(quoted("lighting", "楼道灯坏了")).contains("amount=45.67", "上门检查");
            assertThat(quoted("noise", "楼上半夜拖桌子")).contains("quote=null").doesNotContain("amount", "上门检查");
        }
    }

    private String quoted(String category, String words) {
        TicketNumber number = TicketNumber.valueOf(opens(category, "7号楼1单元", words));
        Actor clerk = Actor.staff(hotline.account().id());
        program.bean(TicketService.class)
                .change(number, TicketCommand.of(TicketAction.ACCEPT, clerk, ""))
                .block();
        return program.bean(PriceService.class)
                .quote(number, clerk, new Amount(4567), "上门检查")
                .flatMap(ticket ->
                        program.bean(WebhookRelay.class).message(TicketVisibility.ALL, number, ticket.version()))
                .block()
                .toString();
    }

    @Test
    void aConfidentialTicketGoesWithoutItsWords() {
        ConfidentialScript confidential = new ConfidentialScript(program);
        try (confidential) {
            TicketNumber noise = TicketNumber.valueOf(opens("noise", "7号楼1单元", "楼上半夜拖桌子"));

            assertThat(program.bean(WebhookRelay.class)
                            .message(TicketVisibility.ALL, noise, 1)
                            .block()
                            .toString())
                    .contains("confidential=true")
                    .doesNotContain("桌子", "1单元");
            assertThat(hotline.get("/tickets/" + noise).text("/description"))
                    .as("as on the pages")
                    .contains("桌子");
        }
    }

    @Test
    void aComplaintAboutANeighbourGoesWithoutItsWords() {
        add(hotline, "127.0.0.1");

        String number = opens("pets", "7号楼1单元302", "大刘家的狗咬人");

        await().until(() -> about(number).size() >= 2);
        assertThat(about(number))
                .allSatisfy(call -> assertThat(call.getBodyAsString())
                        .contains("\"confidential\":true")
                        .doesNotContain("大刘", "单元302"));
    }

    @Test
    void aWaitingEventGoesWithoutTheWordsOfAnErasedResident() {
        TicketNumber number = TicketNumber.valueOf(opens("facilities", "7号楼", "大刘说长椅断了"));
        String reporter = "(select resident_id from ticket where number = %s)".formatted(number);

        program.rows("update resident set erase_at = now() where id = %s returning id".formatted(reporter));

        await().until(() -> program.value("select erased_at is not null from resident where id = " + reporter)
                .equals(true));
        assertThat(program.bean(WebhookRelay.class)
                        .message(TicketVisibility.ALL, number, 1)
                        .block()
                        .toString())
                .contains("ticket.open")
                .doesNotContain("大刘");
    }

    @Test
    void aChangeThatIsRolledBackIsNeverSent() {
        String number = opens("sanitation", "7号楼", "垃圾没人清");
        add(hotline, "127.0.0.1");

        assertThat(hotline.post("/tickets/" + number + "/resolve", "{'note':'清走了'}")
                        .problem())
                .isEqualTo("409 photo-missing");
        hotline.post("/tickets/" + number + "/comments", "{'text':'等照片'}");

        assertThat(program.rows("select action from webhook_delivery where number = " + number))
                .containsExactly(Map.of("action", "note"));
    }

    @Test
    void aLocalAddressNeedsTheSettingAtEachCall() {
        for (String host : List.of("127.0.0.1", "localhost")) {
            Webhook webhook = add(hotline, host);
            allowLocal("");
            assertThat(ping(webhook)).as(host).isEqualTo(new WebhookSender.Result(false, "local"));
        }
        assertThat(RECEIVER.getAllServeEvents()).isEmpty();
    }

    @Test
    void aRedirectIsNotFollowed() {
        RECEIVER.stubFor(post("/in")
                .willReturn(aResponse().withStatus(307).withHeader("Location", url("127.0.0.1") + "/other")));

        assertThat(ping(add(hotline, "127.0.0.1"))).isEqualTo(new WebhookSender.Result(false, "307"));
        assertThat(RECEIVER.getAllServeEvents())
                .noneMatch(event -> event.getRequest().getUrl().contains("other"));
    }

    @Test
    void withoutAWebhookAnEventRunsNoStatement() {
        webhooks.all().block();
        WebhookOutbox withoutDatabase = new WebhookOutbox(null, webhooks, TestTime.CLOCK);

        assertThat(withoutDatabase.onEvent(null, null)).isSameAs(Mono.empty());
    }

    private Webhook add(ApiClient owner, String host) {
        return webhooks.add(owner.account().id(), "物业", URI.create(url(host))).block();
    }

    private WebhookSender.Result ping(Webhook webhook) {
        return program.bean(WebhookSender.class).ping(webhook).block();
    }

    private static String url(String host) {
        return "http://%s:%d/in".formatted(host, RECEIVER.port());
    }

    private void allowLocal(String value) {
        program.bean(StoredSettings.class)
                .save(Map.of(WebhookSender.LOCAL_SETTING, value))
                .block();
    }

    private String opens(String category, String place, String words) {
        return hotline.opens(category, place, words).replace("/tickets/", "");
    }

    private static List<LoggedRequest> about(String number) {
        return RECEIVER.findAll(
                postRequestedFor(anyUrl()).withRequestBody(containing("\"number\":\"" + number + "\"")));
    }
}
