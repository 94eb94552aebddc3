package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.media.speech.FakeSpeechService.qwen;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.VisitService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An office has configured Qwen's speech recognition. */
@ExtendWith(ConsoleCapture.class)
@Isolated("Replies must be ready in four seconds, and race with delayed transcripts")
@Tag(Tags.SLOW)
class SpeechRecognitionIT extends SpeechFixture {

    @Test
    void aSpokenReportOpensATicket() {
        assertThat(speaks(auntLi, "5号楼2单元楼道灯坏了。")).contains("5号楼");

        assertThat(program.value("select content from message where kind = 'voice' and resident_id = " + id(auntLi)))
                .isEqualTo("5号楼2单元楼道灯坏了");
        assertThat(program.value("select tokens from outside_service_day")).isEqualTo(2 * 54L);
    }

    @Test
    void onlyTheWideRecordingAndPlaceNamesAreSent() {
        speaks(auntLi);

        assertThat(SERVICE.requests().get(0).getBodyAsString())
                .contains(base64(WIDE), "幸福里")
                .doesNotContain(auntLi.openId(), "wide");
    }

    @Test
    void theNarrowRecordingReplacesAMissingWideOne() {
        weChatHas("wide", okJson("{\"errcode\":40007,\"errmsg\":\"invalid media_id\"}"));

        assertThat(speaks(auntLi)).doesNotContain(NUMBERS);
        assertThat(SERVICE.requests().get(0).getBodyAsString()).contains(base64(NARROW));
    }

    @Test
    void aSpokenEmergencyRaisesTheAlarm() {
        assertThat(speaks(auntLi, "5号楼1单元着火了，快来人。")).contains("119");

        assertThat(program.value("select urgent from ticket where resident_id = " + id(auntLi)))
                .isEqualTo(true);
    }

    @Test
    void anAssigneeAcceptsByVoice() {
        TicketNumber number = auntLi.reports("6号楼2单元楼道灯坏了");
        TestResident colleague = phoneOf(addColleague());

        speaks(colleague, "接单" + number + "。");

        assertThat(program.value("select status from ticket where number = " + number))
                .isEqualTo("accepted");
    }

    static Stream<ResponseDefinitionBuilder> failures() {
        return Stream.of(
                qwen(""),
                qwen("字幕由Amara.org社区提供"),
                status(429),
                status(401),
                status(500),
                okJson("{\"choices\": 孙女的电话"),
                ok("<html>孙女</html>"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("failures")
    void aFailureGivesTheNumbersAndCallsStaff(ResponseDefinitionBuilder answer, ConsoleCapture.Output log) {
        SERVICE.answers(answer);

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(program.value("select with_staff_since from resident where id = " + id(auntLi)))
                .isNotNull();
        assertThat(log.all()).doesNotContain("孙女", "sk-of-the-office");
    }

    @Test
    void tooManyRequestsIsTriedOnceMore() {
        SERVICE.answers(status(429), qwen(LAMP));

        assertThat(speaks(auntLi)).doesNotContain(NUMBERS);
        assertThat(SERVICE.requests()).hasSize(2);
    }

    @Test
    void aSilentServiceGetsFifteenSecondsAndThenARest() {
        SERVICE.answers(qwen(LAMP).withFixedDelay(18_000));

        speaks(auntLi);

        weChat.awaitPush(auntLi.openId(), NUMBERS);
        assertThat(program.value("select last_error from outside_service_day")).isEqualTo("timeout");
        TestResident neighbour = TestResident.of(program);
        assertThat(speaks(neighbour)).contains(NUMBERS);
        assertThat(SERVICE.requests()).hasSize(1);

        SERVICE.answers(qwen("2号楼3单元着火了。"));
        program.bean(SpeechService.class).test().block();
        transcribesLate();

        assertThat(List.of(auntLi, neighbour))
                .allSatisfy(each -> assertThat(urgencies(each)).containsExactly(true));
    }

    @Test
    void aReportFromTheMenuIsNotDoubled() {
        speaksUnheard();
        auntLi.says("1");

        SERVICE.answers(qwen("西门路灯坏了"));
        transcribesLate();
        auntLi.says("西门");

        assertThat(urgencies(auntLi)).hasSize(1);
    }

    @Test
    void lateRecordingsMakeOneReport() {
        speaksUnheard();
        speaksUnheard();

        SERVICE.answers(qwen("楼道灯坏了。"), qwen("2号楼2单元。"));
        transcribesLate();

        weChat.awaitPush(auntLi.openId(), "语音听清了：“楼道灯坏了”");
        assertThat(urgencies(auntLi)).containsExactly(false);
    }

    @ParameterizedTest
    @CsvSource({
        "1号楼2单元, 嗯，是的, 1",
        "4号楼1单元, 5号楼1单元停水了, 2",
        "1号楼3单元, 1号楼3单元楼道灯不亮, 1",
        "3号楼1单元, 6号楼1单元着火了, 2",
        "5号楼3单元, 6号楼门口垃圾没人清, 2"
    })
    void lateWordsAnswerNoNewerQuestion(String place, String heard, int tickets) {
        speaksUnheard();
        auntLi.reports(place + "楼道灯坏了");
        program.bean(ResidentRepository.class)
                .handBack(new ResidentId(id(auntLi)))
                .block();
        auntLi.says("不用修了");

        SERVICE.answers(qwen(heard));
        transcribesLate();

        assertThat(urgencies(auntLi)).hasSize(tickets);
        assertThat(program.value("select content from message where kind = 'voice' and resident_id = " + id(auntLi)))
                .isEqualTo(heard);
    }

    @Test
    void aSlowTranscriptIsAnsweredOnceAndBeforeTheNextText() {
        SERVICE.answers(qwen("楼道灯坏了。").withFixedDelay(6_000));
        String voice = voice(auntLi);

        assertThat(auntLi.posts(voice).body()).isEqualTo("success");
        assertThat(
                        program.value(
                                "select count(*) from pg_stat_activity where state = 'idle in transaction' and xact_start < current_timestamp - interval '3 s'"))
                .isEqualTo(0L);
        var repeated = auntLi.postsSoon(voice);
        String passive = auntLi.says("1号楼1单元");

        await().atMost(PATIENCE).until(() -> replies(auntLi).size() == 2);
        assertThat(replies(auntLi).get(1)).contains("1号楼1单元");
        // The repeated delivery may fetch the first reply itself.
        String fetched = TestResident.textOf(repeated.join().body());
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                Stream.of(List.of(fetched), weChat.pushesTo(auntLi.openId()), List.of(passive))
                                        .flatMap(List::stream)
                                        .filter(text -> !text.isEmpty())
                                        .map(SpeechRecognitionIT::withoutLinks))
                        .containsExactlyElementsOf(replies(auntLi)));
        assertThat(SERVICE.requests()).hasSize(1);
    }

    @Test
    void aReplyDoesNotOvertakeOneThatIsBeingPushed() {
        weChat.answersSending(okJson("{\"errcode\":0}").withFixedDelay(4_000));
        SERVICE.answers(qwen("楼道灯坏了。").withFixedDelay(6_000));

        auntLi.posts(voice(auntLi));

        assertThat(auntLi.says("2号楼1单元")).isEmpty();
        weChat.awaitPush(auntLi.openId(), "2号楼1单元");
        assertThat(weChat.pushesTo(auntLi.openId()))
                .map(SpeechRecognitionIT::withoutLinks)
                .isEqualTo(replies(auntLi));
    }

    /** The transcript keeps only the words of a link. */
    private static String withoutLinks(String text) {
        return text.replaceAll("</?a\\b[^>]*>", "");
    }

    @Test
    void aTypedEmergencyOvertakesARecording() {
        SERVICE.answers(qwen(LAMP).withFixedDelay(12_000), qwen("6号楼3单元楼道灯坏了"));
        var slow = auntLi.postsSoon(voice(auntLi));
        await().atMost(PATIENCE).until(() -> SERVICE.requests().size() == 1);

        assertThat(auntLi.says("7号楼4单元着火了")).contains("119");
        assertThat(urgencies(auntLi)).containsExactly(true);
        assertThat(slow.join().statusCode()).isEqualTo(200);

        transcribesLate();
        assertThat(urgencies(auntLi)).containsExactly(true, false);
    }

    @Test
    void anEmergencyBehindAnotherInstanceAlertsTheGroupAtOnce() {
        ConversationLock lock = program.bean(ConversationLock.class);
        var elsewhere = (ConversationLock.Acquired)
                lock.acquire(new OpenId(auntLi.openId()), "voice").block();

        assertThat(auntLi.says("7号楼3单元着火了")).contains("119");

        await().untilAsserted(() -> assertThat(weChat.postsTo(ROBOT))
                .anyMatch(alert -> alert.getBodyAsString().contains("还没登记，请马上去看：7号楼3单元着火了")));
        lock.release(elsewhere).block();
        await().atMost(PATIENCE).until(() -> replies(auntLi).size() == 1);
    }

    @Test
    void aVoiceMessageOverTheRateLimitReachesStaff() {
        int most = Integer.parseInt(program.property("bandeng.conversation.rate-limit"));
        for (int i = 0; i < most; i++) {
            auntLi.says("在吗");
        }

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(program.value("select with_staff_since from resident where id = " + id(auntLi)))
                .isNotNull();
        assertThat(SERVICE.requests()).isEmpty();
    }

    @Test
    void anAnswerInAConfidentialDialogIsNotSent() {
        auntLi.says("噪音");

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(SERVICE.requests()).isEmpty();
    }

    @Test
    void theBudgetStopsTheCalls() {
        program.rows("update outside_service_day set calls = 2000 returning day");

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(SERVICE.requests()).isEmpty();
    }

    @Test
    void aMediationStatementIsNotSent() {
        Topic topic = program.bean(NegotiationService.class)
                .open(
                        new Topic.Draft("调解", true, null, "漏水赔偿", ""),
                        Staff.wangFang(program).id(),
                        List.of("楼上", "楼下"),
                        "")
                .block();
        auntLi.says("我的码是" + program.value("select min(code) from topic_participant where topic_id = " + topic.id()));

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(SERVICE.requests()).isEmpty();
    }

    @Test
    void anAnswerToABallotIsNotSent() {
        auntLi.says("你好");
        ChatQuestion ballot =
                ChatQuestion.choice(TopicNotifications.VOTE, 1).withOptions(List.of(ChatQuestion.Option.of(1, "同意")));
        program.bean(NotificationService.class)
                .send(
                        List.of(new ResidentId(id(auntLi))),
                        Notice.of("answer-not-meant").asking(ballot))
                .block();

        assertThat(speaks(auntLi)).contains(NUMBERS);
        assertThat(SERVICE.requests()).isEmpty();
    }

    @Test
    void aStewardsVisitNoteIsNotSent() {
        StaffId steward = addColleague();
        StaffId coordinator = addColleague();
        TestResident phone = phoneOf(steward);
        phoneOf(coordinator);
        var details = new Recipient.Details("李奶奶", "幸福里3号楼2单元", "", "", "", "本人当面同意");
        program.bean(VisitService.class)
                .save(new Recipient(0, details, steward, coordinator, DayOfWeek.MONDAY, LocalTime.of(10, 0)))
                .block();

        assertThat(speaks(phone)).contains(NUMBERS);
        assertThat(SERVICE.requests()).isEmpty();
    }
}
