package org.bandeng.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.yaml.NotificationFiles;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error of WeChat affects only the message, the person or the API that it is about. */
@Tag(Tags.FAULTS)
class WeChatErrorsIT extends TownStories {

    private static final String SERVICE = "/cgi-bin/message/custom/send";
    private static final String TEMPLATE = "/cgi-bin/message/template/send";
    private static final Notice CANCELLED = Notice.of("activity-cancelled")
            .with("number", 7)
            .with("title", "义诊")
            .with("note", "下雪");

    private TestResident auntLi;

    @BeforeEach
    void aResidentHasJustWritten() {
        auntLi = livingAt("5号楼1单元101");
    }

    @AfterEach
    void nothingIsLeftOver() {
        program.rows("delete from delivery where status <> 'sent' and resident_id = " + idOf(auntLi));
        program.bean(ApiCircuitBreaker.class).reset().block();
    }

    @Test
    void aRefusalEndsWhenTheResidentFollowsAgain() {
        refusesTheTemplate();

        auntLi.event("unsubscribe", "");
        auntLi.event("subscribe", "");
        hears(auntLi, "义诊");
        closeWindow(auntLi);

        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("sent");
    }

    @Test
    void aRefusedTemplateIsTriedAgainTheNextDay() {
        refusesTheTemplate();

        clock.goOn(Duration.ofHours(25));

        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("sent");
    }

    private void refusesTheTemplate() {
        closeWindow(auntLi);
        weChat.answers(TEMPLATE, 43101, "user refuse to accept the msg");
        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("held");
        weChat.works();
        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("held");
    }

    @Test
    void aBannedTemplateApiPausesOnlyTemplates() {
        TestResident zhou = livingAt("5号楼1单元102");
        closeWindow(auntLi);
        weChat.answers(TEMPLATE, 48004, "api forbidden for irregularities");
        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("pending");

        assertThat(statusAfter(zhou, CANCELLED)).isEqualTo("sent");
        assertThat(statusAfter(auntLi, Notice.of("visit-well").with("number", 7)))
                .isEqualTo("pending");
        assertThat(weChat.postsTo(TEMPLATE)).as("paused for every template").hasSize(1);
    }

    @Test
    void aTextForABannedApiDoesNotBlockTemplates() {
        weChat.answersSending(48004, "api forbidden for irregularities");
        assertThat(statusAfter(auntLi, Notice.of("hand-back"))).isEqualTo("pending");

        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo("sent");
    }

    @ParameterizedTest
    @CsvSource({"40249, failed, 1", "40252, unconfirmed, 1", "40241, sent, 1", "43117, pending, 2"})
    void anErrorAboutOneMessagePausesNobodyElse(int errcode, String status, int callsInTwoHours) {
        TestResident zhou = livingAt("5号楼1单元102");
        closeWindow(auntLi);
        closeWindow(zhou);
        answers(TEMPLATE, auntLi.openId(), errcode);

        assertThat(statusAfter(auntLi, CANCELLED)).isEqualTo(status);
        clock.goOn(Duration.ofMinutes(30));
        assertThat(statusAfter(zhou, CANCELLED)).isEqualTo("sent");
        assertThat(weChat.postsTo(TEMPLATE, auntLi.openId())).hasSize(1);

        clock.goOn(Duration.ofMinutes(90));
        assertThat(statusAfter(zhou, CANCELLED)).isEqualTo("sent");
        await().untilAsserted(() ->
                assertThat(weChat.postsTo(TEMPLATE, auntLi.openId())).hasSize(callsInTwoHours));
    }

    @Test
    void aNumberAcceptsAJobWhoseMenuWasRefused() {
        answers(SERVICE, "msgmenu", 40200);
        TicketNumber number = auntLi.reports("5号楼1单元楼道灯坏了");
        TestResident assignee = assigneeOf(number);
        awaitText(assignee, "1. 接单\n2. 退回\n3. 转给别人");

        assertThat(assignee.says("１")).contains(number.toString());

        assertThat(ticket(number).status()).isEqualTo(TicketStatus.ACCEPTED);
    }

    @Test
    void aNumberAnswersTheLaterQuestionOfADialog() {
        answers(SERVICE, "msgmenu", 40200);
        TicketNumber number = auntLi.reports("5号楼2单元楼道灯坏了");
        TestResident assignee = assigneeOf(number);
        awaitText(assignee, "1. 接单");
        aMomentPasses();
        assignee.says("换地址");

        assignee.says("1");

        assertThat(ticket(number).status()).isEqualTo(TicketStatus.DISPATCHED);
    }

    @Test
    void aRatingKeepsItsScoresAsNumbers() {
        answers(SERVICE, "msgmenu", 40200);
        TicketNumber number = auntLi.reports("6号楼1单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.does(TicketAction.RESOLVE, number, "换了灯泡");
        assertThat(awaitText(auntLi, "5 是非常满意")).doesNotContain("1. ");

        auntLi.says("5");

        assertThat(program.value(
                        "select score from survey s join ticket t on t.id = s.ticket_id where t.number = " + number))
                .hasToString("5");
    }

    @Test
    void aLongInvitationKeepsItsNumberedChoices() throws Exception {
        answers(SERVICE, "msgmenu", 40200);
        String activity = sends(
                "/inbox/activities",
                "",
                "kind=COLLECTION",
                "title=旧书回收",
                "place=5号楼",
                "venue=门卫",
                "start=" + today() + "T10:00",
                "end=" + today().plusDays(3) + "T17:00");
        awaitText(auntLi, "1. 我参加\n2. 不参加");
        program.bean(NotificationService.class)
                .send(
                        List.of(id(auntLi)),
                        Notice.of("activity-invitation")
                                .with("summary", "旧书".repeat(400))
                                .asking(ChatQuestion.choice(
                                        "activity-sign-up", Long.parseLong(found(activity, "(\\d+)")))))
                .block();

        assertThat(awaitText(auntLi, "旧书旧书")).endsWith("2. 不参加");
        assertThat(auntLi.says("1")).contains("报上了：旧书回收");
    }

    @Test
    void everyNoticeToStaffHasATemplateOfItsOwnLook() {
        closeWindow(auntLi);
        NoticeTemplates templates = program.bean(NoticeTemplates.class);
        List<String> notices = NotificationFiles.names().stream()
                .filter(
                        name -> name.matches(
                                "(work|visit|duty)-.*|works-complaint|volunteer-news|poll-ended|negotiation-attention|topic-done|negotiation-terms"))
                .filter(name -> templates.routesFor(name).stream().anyMatch(WeChatErrorsIT::isTemplate))
                .toList();
        Map<String, String> facts = Map.of(
                "number",
                "7",
                "title",
                "楼道灯",
                "ticket.number",
                "1010",
                "ticket.title",
                "楼道灯",
                "ticket.place",
                "5号楼",
                "time",
                "2026-11-23 09:00",
                "text",
                "太吵",
                "note",
                "做完了");

        notices.forEach(name -> assertThat(statusAfter(auntLi, new Notice(name, facts, null, 1, false, null)))
                .as(name)
                .isEqualTo("sent"));

        assertThat(weChat.postsTo(TEMPLATE, auntLi.openId()))
                .map(body -> body.path("data").toString())
                .hasSameSizeAs(notices)
                .doesNotHaveDuplicates()
                .anyMatch(data -> data.contains("居民在催：楼道灯"));
    }

    private static boolean isTemplate(DeliveryRoute route) {
        return route.channel() == Channel.TEMPLATE;
    }

    private static TestResident assigneeOf(TicketNumber number) {
        return String.valueOf(ticket(number).assignee().value()).equals(staffId("陈秀英")) ? stewardChen : fitterZhao;
    }

    private static String awaitText(TestResident resident, String words) {
        await(words).until(() -> texts(resident).stream().anyMatch(text -> text.contains(words)));
        return texts(resident).stream()
                .filter(text -> text.contains(words))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> texts(TestResident resident) {
        return weChat.postsTo(SERVICE, resident.openId()).stream()
                .map(body -> body.at("/text/content").asString(""))
                .toList();
    }

    private static void answers(String path, String ifBodyHas, int errcode) {
        weChat.on(post(urlPathEqualTo(path))
                .withRequestBody(containing(ifBodyHas))
                .willReturn(okJson("{\"errcode\":%d,\"errmsg\":\"no\"}".formatted(errcode))));
    }

    private static void closeWindow(TestResident resident) {
        program.rows("delete from service_window where resident_id = " + idOf(resident));
    }

    private static ResidentId id(TestResident resident) {
        return new ResidentId(Long.parseLong(idOf(resident)));
    }

    /** Sends a notice, and returns its status after the first try. */
    private static Object statusAfter(TestResident resident, Notice notice) {
        program.bean(NotificationService.class)
                .send(List.of(id(resident)), notice)
                .block();
        String tried = """
                select status from delivery where attempts > 0 and status <> 'sending'
                    and message_id = (select max(message_id) from delivery where resident_id = %s)""".formatted(idOf(resident));
        return await().until(() -> program.rows(tried), rows -> !rows.isEmpty())
                .get(0)
                .get("status");
    }
}
