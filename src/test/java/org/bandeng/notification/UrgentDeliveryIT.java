package org.bandeng.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.http.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An urgent message waits behind nothing. The clock stands still unless a test moves it, so no wait ends by itself. */
@Tag(Tags.FAULTS)
class UrgentDeliveryIT extends TownStories {

    private static final String SERVICE = "/cgi-bin/message/custom/send";
    static final String TEMPLATE = "/cgi-bin/message/template/send";

    /** The target of 30 s, less the usual interval at which the relay polls. */
    private static final Duration IN_TIME = Duration.ofSeconds(25);

    private TestResident steward;
    private ResidentId id;

    @BeforeEach
    void aStewardHasJustWritten() {
        steward = livingAt("5号楼1单元101");
        id = new ResidentId(Long.parseLong(idOf(steward)));
    }

    @AfterEach
    void nothingIsLeftOver() {
        program.rows("delete from delivery where status <> 'sent' and resident_id = " + id.value());
        program.bean(ApiCircuitBreaker.class).reset().block();
    }

    @Test
    void overtakesAnInterruptedSend() {
        crashWhileSending(message("灯坏了"));

        awaitStatus(put(message("着火了").urgent()), "sent");
    }

    @Test
    void overtakesAMessageInBackOff() {
        weChat.answersSending(-1, "system error");
        awaitProblem(put(message("灯坏了")), "-1");
        weChat.works();

        awaitStatus(put(message("着火了").urgent()), "sent");
        assertThat(weChat.pushesTo(steward.openId())).containsExactly("着火了");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 45011, 45009, 40164, 48004})
    void isSentSoonAfterALongOutageOfWeChat(int errcode) {
        weChat.answersSending(errcode, "out of order");
        weChat.answers(TEMPLATE, errcode, "out of order");
        long alarm = put(message("着火了").urgent());
        for (int attempt = 1; attempt < 7; attempt++) {
            awaitRow(alarm, "status = 'pending' and attempts = " + attempt);
            clock.goOn(Duration.ofMinutes(10));
        }
        awaitRow(alarm, "status = 'pending' and attempts = 7");
        ApiCircuitBreaker breaker = program.bean(ApiCircuitBreaker.class);
        assertThat(breaker.isTripped().block()).isEqualTo(errcode != -1);

        weChat.works();
        clock.goOn(IN_TIME);

        awaitStatus(alarm, "sent");
    }

    @Test
    void passesAPausedApiAndOpensItForOthers() {
        weChat.answersSending(40164, "invalid ip");
        long lamp = put(message("灯坏了"));
        awaitProblem(lamp, "40164");
        weChat.works();

        awaitStatus(put(message("着火了").urgent()), "sent");

        clock.goOn(Duration.ofMinutes(5));
        awaitStatus(lamp, "sent");
    }

    @Test
    void takesTheMessageThatOthersLeft() {
        messagesLeft(1);
        awaitStatus(put(message("灯坏了").keepingReserve()), "held");

        awaitStatus(put(message("着火了").urgent().keepingReserve()), "sent");
    }

    @Test
    void usesItsTemplateEvenAfterARefusal() {
        messagesLeft(0);
        program.bean(MessageQuota.class)
                .recordConsent(id, "TEMPLATE_visit", false)
                .block();

        program.bean(NotificationService.class)
                .send(List.of(id), Notice.of("visit-alarm").with("number", 7).urgent())
                .block();

        await().until(() -> weChat.postsTo(TEMPLATE, steward.openId()).size() == 1);
    }

    @Test
    void withoutATemplateItCallsTheRecipientAndFollows() {
        messagesLeft(0);
        long alarm = put(message("李奶奶起不来").urgent());

        awaitStatus(alarm, "held");
        assertThat(weChat.postsTo(TEMPLATE, steward.openId()))
                .singleElement()
                .asString()
                .contains("TEMPLATE_urgent", "回一句话")
                .doesNotContain("李奶奶");

        steward.says("在");
        weChat.awaitPush(steward.openId(), "李奶奶起不来");
    }

    @Test
    void theCallTellsAColleagueWhereToGo() {
        messagesLeft(0);
        Notice details =
                Notice.of("work-details").with("ticket.place", "幸福里3号楼2单元501").with(StaffMessages.RECIPIENT, 1);

        program.bean(NotificationService.class)
                .send(List.of(id), details.urgent())
                .block();

        await().untilAsserted(() -> assertThat(weChat.postsTo(TEMPLATE, steward.openId()))
                .singleElement()
                .asString()
                .contains("TEMPLATE_urgent", "急：幸福里3号楼2单元501", "回一句话"));
    }

    @Test
    void theCallKeepsHazardAndMarkWhenCut() {
        messagesLeft(0);
        Notice details = Notice.of("work-details")
                .with(NoticeTemplates.LABEL_PREFIX, "【燃气泄漏】")
                .with(NoticeTemplates.PLACE, "登记住址：阳光水岸花园东区12号楼3单元1502")
                .with(StaffMessages.RECIPIENT, 1);

        program.bean(NotificationService.class)
                .send(List.of(id), details.urgent())
                .block();

        await().untilAsserted(() -> assertThat(
                        weChat.postsTo(TEMPLATE, steward.openId()).toString())
                .contains("【燃气泄漏】登记住址：12-3-1502", "回一句话"));
    }

    @Test
    void isRepeatedAfterACrashThatTookTheLastMessage() {
        long alarm = crashWhileSending(message("着火了").urgent());
        messagesLeft(0);

        clock.goOn(IN_TIME);

        awaitStatus(alarm, "sent");
        assertThat(weChat.pushesTo(steward.openId())).containsExactly("着火了");
    }

    @Test
    void isRepeatedWhenWeChatsAnswerIsLost() {
        messagesLeft(1);
        weChat.answersSending(aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER));
        long alarm = put(message("着火了").urgent());
        awaitProblem(alarm, "connection broke");

        weChat.works();
        clock.goOn(IN_TIME);

        awaitStatus(alarm, "sent");
        assertThat(weChat.pushesTo(steward.openId())).containsExactly("着火了");
    }

    @ParameterizedTest
    @CsvSource({"null, unconfirmed, 0", "'''retry''', sent, 1", "'''sent''', sent, 0"})
    void anOrdinaryInterruptedSendSoonStopsBlocking(String outcome, String status, int repeats) {
        long first = crashWhileSending(message("灯坏了"));
        program.rows("update delivery_attempt set outcome = %s where message_id = %d".formatted(outcome, first));
        long second = put(message("门坏了"));

        clock.goOn(IN_TIME);

        awaitStatus(second, "sent");
        awaitStatus(first, status);
        assertThat(weChat.pushesTo(steward.openId())).hasSize(repeats + 1).endsWith("门坏了");
    }

    @Test
    void weChatsAnswerOutlastsAFailingDatabase() {
        program.rows("alter table delivery_attempt add constraint is_away check (outcome is null) not valid");
        long lamp;
        try {
            lamp = put(message("灯坏了"));
            weChat.awaitPush(steward.openId(), "灯坏了");
            clock.goOn(IN_TIME);
            awaitStatus(lamp, "unconfirmed");
        } finally {
            program.rows("alter table delivery_attempt drop constraint is_away");
        }

        awaitStatus(lamp, "sent");
        assertThat(weChat.postsTo(SERVICE, steward.openId())).hasSize(1);
    }

    private OutgoingMessage message(String text) {
        return OutgoingMessage.ofSystem(id, "reply", text);
    }

    static long put(OutgoingMessage message) {
        program.bean(Outbox.class).put(message).block();
        return (Long) program.value("select max(id) from message where resident_id = "
                + message.resident().value());
    }

    /** Leaves the rows of an instance that died during its call to WeChat. */
    private long crashWhileSending(OutgoingMessage message) {
        long stored = put(new OutgoingMessage(
                id, message.author(), null, message.text(), message.options(), Duration.ofDays(1), message.priority()));
        program.rows("""
                with claimed as (
                    update delivery set status = 'sending', attempts = 1, channel = 'service', claimed_until = '%s'
                    where message_id = %d returning message_id)
                insert into delivery_attempt (message_id, channel, started_at) select message_id, 'service', now() from claimed""".formatted(clock.instant().plus(DeliveryQueue.LEASE), stored));
        return stored;
    }

    private void messagesLeft(int left) {
        program.rows("update service_window set remaining = %d where resident_id = %d".formatted(left, id.value()));
    }

    static void awaitStatus(long message, String status) {
        awaitRow(message, "status = '" + status + "'");
    }

    private static void awaitProblem(long message, String words) {
        awaitRow(message, "status = 'pending' and problem like '%" + words + "%'");
    }

    private static void awaitRow(long message, String condition) {
        await().untilAsserted(() -> {
            Map<String, Object> row = program.rows(
                            "select *, %s as met from delivery where message_id = %d".formatted(condition, message))
                    .get(0);
            assertThat(row).as(condition).containsEntry("met", true);
        });
    }
}
