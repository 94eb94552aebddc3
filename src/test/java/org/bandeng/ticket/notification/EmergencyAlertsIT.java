package org.bandeng.ticket.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fire in 11号楼 goes to its own fitter 周师傅, then to 赵师傅, then to the community's office. */
@Tag(Tags.SLOW)
class EmergencyAlertsIT extends TownStories {

    private static final String FIRE = "11号楼1单元着火了";
    private static final int BUSY = -1;
    private static final int ADDRESS_NOT_ALLOWED = 40164;
    private static final int UNFOLLOWED = 43004;

    private final TestResident fitterZhou = fitterZhou();
    private final TestResident resident = TestResident.of(program);

    private static TestResident fitterZhou() {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile(
                        "people.csv", "name,role,scope,rank,duty\n周师傅,物业维修,幸福里11号楼,1,\n")))
                .block();
        return linked("周师傅");
    }

    @Test
    void anOldRepairIsWatchedOnceItIsAnAlarm() {
        TicketNumber number = resident.reports("11号楼1单元电梯按钮不亮");
        wangFang.does(TicketAction.ACCEPT, number, "");
        aMomentPasses();
        clock.goOn(Duration.ofHours(4));
        weChatRefuses(fitterZhou, UNFOLLOWED);

        program.bean(PriorityService.class).raiseAlarm(number, "里面有人").block();

        hears(fitterZhao, "编号 " + number);
        assertThat(assigneeOf(number)).isEqualTo("赵师傅");
    }

    @Test
    void theOfferOfAnOldRepairIsNoAlert() {
        TicketNumber number = resident.reports("11号楼1单元电梯按钮不亮");
        hears(fitterZhou, "编号 " + number);
        aMomentPasses();
        weChatRefusesAllStaff(UNFOLLOWED);

        program.bean(PriorityService.class).raiseAlarm(number, "里面有人").block();

        hears(resident, "还没有叫到人");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aRefusedAlertGoesToTheNextPersonAtOnce() {
        weChatRefuses(fitterZhou, UNFOLLOWED);

        TicketNumber number = TestResident.numberIn(resident.says(FIRE));

        hears(fitterZhao, "编号 " + number);
        assertThat(assigneeOf(number)).isEqualTo("赵师傅");
        assertThat(noticesTo(resident)).isEmpty();
    }

    @Test
    void theResidentIsWarnedOnceIfEveryAlertFails() {
        weChatRefusesAllStaff(UNFOLLOWED);

        resident.says(FIRE);

        assertThat(hears(resident, "还没有叫到人")).startsWith("请马上打 119");
        assertThat(noticesTo(resident)).containsExactly("emergency-unreached");
    }

    @Test
    void aFireWithoutAPlaceReachesTheOnlyEstate() {
        String reply = resident.says("着火了");
        TicketNumber number = TestResident.numberIn(reply);

        assertThat(reply).contains("正在发消息叫", "在哪里");
        assertThat(assigneeOf(number)).isEqualTo("赵师傅");
        assertThat(ticket(number).place()).isNull();
        hears(fitterZhao, "着火了");
        assertThat(fitterZhao.says("接单 " + number)).contains(number.toString());
        assertThat(ticket(number).allows(TicketAction.ACCEPT)).isFalse();
    }

    @Test
    void aDispatcherWhoWasAlertedCountsAsReached() {
        weChatRefuses(fitterZhou, BUSY);
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        awaitFailedAttempt(fitterZhou, number);
        hears(convenor, "编号 " + number);

        assertThat(resident.says("怎么还没来人")).doesNotContain("还没有叫到人");
    }

    @Test
    void aLaterFailureDoesNotUndoAnAlertThatArrived() {
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        hears(fitterZhou, "编号 " + number);
        weChatRefuses(fitterZhou, UNFOLLOWED);

        program.bean(TicketCorrections.class)
                .locate(number, ticket(number).place(), ticket(number).placeText() + "601")
                .block();

        hears(fitterZhao, "编号 " + number);
        assertThat(noticesTo(resident)).doesNotContain("emergency-unreached");
    }

    @Test
    void aDangerAtAFinerPlaceReachesSomebody() {
        TicketNumber number = TestResident.numberIn(resident.says("11号楼2单元楼道的灭火器过期了"));

        assertThat(resident.says("11号楼2单元601着火了")).contains("编号 " + number).doesNotContain("没有能直接叫到的人");
        assertThat(ticket(number).placeText()).endsWith("601");
        hears(fitterZhou, "601");
    }

    @Test
    void aCorrectedPlaceCountsAsAnAlert() {
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        hears(fitterZhou, "编号 " + number);

        program.bean(TicketCorrections.class)
                .locate(number, ticket(number).place(), ticket(number).placeText() + "601")
                .block();
        hears(fitterZhou, "地点改了：编号 " + number);
        program.bean(EmergencyAlerts.class).watch().block();

        assertThat(assigneeOf(number)).isEqualTo("周师傅");
        assertThat(noticesTo(resident)).isEmpty();
    }

    @Test
    void aStuckAlertGoesToTheNextPersonWithinAMinute() {
        weChatRefuses(fitterZhou, BUSY);
        weChatRefuses(convenor, BUSY);
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        awaitFailedAttempt(fitterZhou, number);
        assertThat(assigneeOf(number)).isEqualTo("周师傅");

        clock.goOn(Duration.ofSeconds(50));

        hears(fitterZhao, "编号 " + number);
        hears(resident, "还没有叫到人");
    }

    @Test
    void twoFailuresReachTheOffice() throws Exception {
        weChatRefuses(fitterZhou, UNFOLLOWED);
        weChatRefuses(fitterZhao, UNFOLLOWED);

        TicketNumber number = TestResident.numberIn(resident.says(FIRE));

        hears(convenor, "编号 " + number + "（" + ticket(number).title() + "）还没有人接，请安排");
        assertThat(ticket(number).level()).isEqualTo(Level.COMMUNITY);
        assertThat(noticesTo(resident)).isEmpty();
        assertThat(page("/inbox/tickets/" + number).text()).contains("急单的消息没有发到");
    }

    @Test
    void theFirstReplyAdmitsThatSendingIsBlocked() {
        weChatRefuses(fitterZhou, ADDRESS_NOT_ALLOWED);
        try {
            TicketNumber first = TestResident.numberIn(TestResident.of(program).says(FIRE));
            awaitFailedAttempt(fitterZhou, first);

            assertThat(resident.says("11号楼2单元有人晕倒了"))
                    .contains("没有能直接叫到的人", "120")
                    .doesNotContain("发消息叫");
        } finally {
            weChat.works();
            program.rows("update delivery set status = 'failed' where status <> 'sent' and resident_id = "
                    + idOf(fitterZhou));
            program.bean(ApiCircuitBreaker.class).reset().block();
        }
    }

    @Test
    void aReplySaysWhetherAnybodyWasReached() {
        weChatRefusesAllStaff(BUSY);
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        awaitFailedAttempt(convenor, number);
        awaitFailedAttempt(fitterZhou, number);

        assertThat(resident.says("怎么还没来人")).contains("还没有叫到人", "119").doesNotContain("催了");

        wangFang.does(TicketAction.ACCEPT, number, "");
        assertThat(resident.says("怎么还没来人")).contains("催了");
    }

    @Test
    void theResidentHearsThatNobodyHasAccepted() {
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        hears(fitterZhou, "编号 " + number);

        clock.goOn(Duration.ofMinutes(16));

        hears(fitterZhao, "编号 " + number);
        assertThat(hears(resident, "还没有人接单")).contains("119");
        assertThat(noticesTo(resident)).containsExactly("emergency-unaccepted");
    }

    @Test
    void anUnsentWarningIsDroppedOnceSomebodyAccepts() {
        weChatRefusesAllStaff(UNFOLLOWED);
        weChatRefuses(resident, BUSY);
        TicketNumber number = TestResident.numberIn(resident.says(FIRE));
        awaitFailedAttempt(resident, number);

        wangFang.does(TicketAction.ACCEPT, number, "");
        weChat.works();
        clock.goOn(Duration.ofMinutes(2));

        hears(resident, "已接单");
        assertThat(heard(resident, "emergency")).isEmpty();
    }

    private void weChatRefusesAllStaff(int errcode) {
        List.of(fitterZhou, fitterZhao, convenor).forEach(each -> weChatRefuses(each, errcode));
    }

    private static void weChatRefuses(TestResident person, int errcode) {
        weChat.on(post(urlPathMatching("/cgi-bin/message/.*/send"))
                .atPriority(1)
                .withRequestBody(containing(person.openId()))
                .willReturn(okJson("{\"errcode\":" + errcode + ",\"errmsg\":\"refused\"}")));
    }

    private static void awaitFailedAttempt(TestResident person, TicketNumber number) {
        String recipient = idOf(person);
        String deliveries = """
                select m.resident_id::text as recipient, m.notice, d.status, d.problem, d.attempts
                from message m join delivery d on d.message_id = m.id where m.ticket_id = %d""".formatted(ticket(number).id().value());
        await("a failed attempt to reach " + recipient)
                .untilAsserted(() -> assertThat(program.rows(deliveries))
                        .anyMatch(delivery -> delivery.get("recipient").equals(recipient)
                                && delivery.get("status").equals("pending")
                                && delivery.get("problem") != null));
    }

    private static Object assigneeOf(TicketNumber number) {
        return program.value("select name from staff s join ticket t on t.assignee_id = s.id where number = " + number);
    }

    private static List<Object> noticesTo(TestResident person) {
        return program.rows("select notice from message where notice <> '' and resident_id = " + idOf(person)).stream()
                .map(row -> row.get("notice"))
                .toList();
    }
}
