package org.bandeng.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A danger counts on every page on which somebody types a report or adds words. */
@Tag(Tags.SLOW)
class DangerOnFormsIT extends TownStories {

    private static final String REPORT = "/inbox/report";
    private static final String TRAPPED = "电梯里困了个老人";
    private static final String GAS = "楼道里煤气味很重";

    private final TestResident li = livingAt("5号楼1单元101");
    private final Clerk phone = new Clerk(program);

    @Test
    void aReportSentWithoutTheWarningIsUrgent() throws Exception {
        String next = sends(REPORT, "", "words=" + TRAPPED, "category=elevator", "place=5号楼1单元", "name=刘大爷");
        sends("/inbox/residents/" + idOf(li), "/tickets", "words=" + GAS, "category=lighting", "place=2号楼");

        assertThat(alarms()).containsExactly("幸福里5号楼1单元 " + TRAPPED, "幸福里2号楼 " + GAS);
        assertThat(page(next).select(".danger-card").text()).contains("念给", "扒门");
        hears(fitterZhao, TRAPPED);
    }

    @Test
    void aRejectedReportShowsTheCardAndTheTick() throws Exception {
        Document form = Jsoup.parse(
                clerk.submit(page(REPORT), REPORT, Map.of("words", TRAPPED)).body());

        assertThat(form.select(".danger-card:not([hidden])").text()).contains("扒门");
        assertThat(form.select("[name=urgent][checked]")).hasSize(1);
    }

    @Test
    void overrulingOneDangerLetsNoOtherPass() throws Exception {
        clerk.submit(
                page(REPORT),
                REPORT,
                Map.of("words", TRAPPED, "category", "elevator", "place", "5号楼", "warned", "gas"));

        assertThat(alarms()).hasSize(1);
    }

    @Test
    @Tag(Tags.BROWSER)
    void theClerkSeesTheCardAndOverrulesIt() {
        try (Browser desk = Browser.open(Browser.DESKTOP)) {
            desk.go(program.address() + REPORT).logIn("admin");
            // The longest report must fit into the request.
            desk.fill("#words", "。".repeat(490));
            desk.type("#words", GAS);
            desk.awaitWords(".danger-card", "119");
            desk.fill("#words", "");
            desk.type("#words", TRAPPED);
            desk.awaitWords(".danger-card", "扒门");
            assertThat(desk.find("#report-form [name=urgent]").isSelected()).isTrue();
            assertThat(desk.find("#category").getDomProperty("value")).isEqualTo("emergency");
            desk.photograph("report-danger-desktop");
            desk.resize(Browser.PHONE).photograph("report-danger-phone");

            desk.click("#report-form [name=urgent]");
            desk.type("#place", "5号楼1单元");
            await().until(() -> "elevator".equals(desk.find("#category").getDomProperty("value")));
            desk.click("#report-form .btn-primary");
            desk.awaitWords("#detail", "工单");
            assertThat(desk.complaints()).isEmpty();
        }

        assertThat(program.value("select urgent from ticket where words = '" + TRAPPED + "'"))
                .isEqualTo(false);
    }

    @Test
    @Tag(Tags.BROWSER)
    void aNoteAboutADangerGetsAWarning() {
        String page = "/inbox/tickets/" + lamp();
        try (Browser desk = Browser.open(Browser.DESKTOP)) {
            desk.go(program.address() + page).logIn("admin");
            desk.press("内部备注");

            desk.type("#note", "居民来电话说" + GAS);

            desk.awaitWords("#note-form .danger-card", "备注不会叫人");
            desk.photograph("note-danger-desktop");
            desk.resize(Browser.PHONE).photograph("note-danger-phone");
            assertThat(desk.complaints()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"rating, 5", "rating, ''", "withdraw, ''"})
    void aRemarkOnATicketRaisesTheAlarm(String form, String score) throws Exception {
        String page = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(lamp()));

        Document next = follow(phone.post(page + "/" + form, Map.of("score", score, "words", GAS)));

        assertThat(next.select(".alarm").text()).contains("119");
        assertThat(alarms()).singleElement().asString().contains("5号楼1单元", GAS);
    }

    @Test
    void anEmergencyIsRegisteredBeforeItsPlace() throws Exception {
        TestResident stranger = TestResident.of(program);
        stranger.says("你好");
        Clerk own = phoneOf(stranger);

        Document next =
                follow(own.upload(shown(own, "/r/report"), "/r/report", "picture", Map.of("text", TRAPPED), Map.of()));
        assertThat(alarms()).hasSize(1);

        phone.post(next.expectFirst("form[action$=/place]").attr("action"), Map.of("words", "2号楼1单元"));
        assertThat(alarms()).containsExactly("幸福里2号楼1单元 " + TRAPPED);
    }

    @Test
    void aCallForHelpOnATopicIsNotPublished() throws Exception {
        String topic = sends("/inbox/topics", "", "title=椅子换不换", "place=5号楼");
        String path = topic.replace("/inbox", "/r");
        Clerk own = phoneOf(li);

        Document next = follow(own.submit(shown(own, path), path, Map.of("words", "我老伴晕倒了叫不醒")));

        assertThat(next.select(".alarm").text()).contains("120");
        assertThat(alarms()).containsExactly("幸福里5号楼1单元101 我老伴晕倒了叫不醒");
        assertThat(publicText(topic)).doesNotContain("晕倒");
    }

    @ParameterizedTest
    @ValueSource(strings = {"message", "decline", "wait"})
    void aRepairersWordsRaiseOneAlarm(String action) throws Exception {
        String form = jobPage(lamp()) + "/" + action;

        assertThat(phone.post(form, Map.of("words", GAS)).body()).contains("tel:119", "紧急情况，编号");
        phone.post(form, Map.of("words", GAS));

        assertThat(alarms()).singleElement().asString().contains("5号楼1单元", GAS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我家插座坏了 | 插座冒火花，已更换 | 0
            我家燃气灶打不着火 | 燃气软管漏气，换了新管 | 0
            楼道灯坏了 | 灯换了，旁边配电箱在冒烟 | 1
            楼道灯坏了 | 屋里老人晕倒了，灯换好了 | 1
            楼道灯坏了 | 楼道里煤气味很重，灯换好了 | 1
            水管爆了，水止不住 | 水管爆了，已经换好 | 1
            水管爆了，水止不住 | 阀门关了，屋里老人晕倒了叫不醒 | 2
            """)
    void onlyTheJobsOwnFaultWakesNobody(String report, String result, int raised) throws Exception {
        String job = jobPage(li.reports("5号楼1单元101" + report));
        phone.post(job + "/accept", Map.of());

        assertThat(phone.post(job + "/resolve", Map.of("words", result)).statusCode())
                .isLessThan(400);

        assertThat(alarms()).hasSize(raised);
    }

    @Test
    void anOutsidePartysAnswerRaisesTheAlarm() throws Exception {
        String ticket = "/inbox/tickets/" + lamp();
        sends(ticket, "/referrals", "party=供电所", "request=请查一下线路", "days=1");
        String link = URI.create(
                        page(ticket).select("#referrals input[readonly]").val())
                .getPath();

        assertThat(phone.post(link, Map.of("words", GAS)).body()).contains("tel:119");

        hears(fitterZhao, GAS);
        assertThat(alarms()).hasSize(1);
        assertThat(page(ticket).select("#referrals").text()).contains(GAS);
    }

    private TicketNumber lamp() {
        return li.reports("5号楼1单元楼道灯坏了");
    }

    private static String jobPage(TicketNumber number) {
        String link = program.bean(WorkLinks.class)
                .linkTo(ticket(number).assignee(), number.value())
                .block();
        return URI.create(link).getPath() + "/" + number;
    }

    private Document follow(HttpResponse<String> answer) throws Exception {
        return shown(phone, answer.headers().firstValue("location").orElseThrow());
    }

    private static List<Object> alarms() {
        return program.rows("select place_text || ' ' || words as line from ticket where urgent order by id").stream()
                .map(row -> row.get("line"))
                .toList();
    }
}
