package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.media.speech.FakeSpeechService.qwen;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.VisitService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An office has configured Qwen's speech recognition. */
@ExtendWith(ConsoleCapture.class)
@Isolated("Replies must be ready in four seconds, and race with delayed transcripts")
@Tag(Tags.SLOW)
class SpeechRecognitionIT {

    private static final FakeSpeechService SERVICE = new FakeSpeechService();
    private static final String NARROW = "#!AMR\n8 kHz";
    private static final String WIDE = "#!AMR-WB\n16 kHz";
    private static final String LAMP = "3号楼2单元楼道灯坏了。";
    private static final String NUMBERS = "马上打 119、110 或 120";
    private static final String ROBOT = "/robot/speech";

    /** Ends before the recovery of abandoned messages could make up for a lost reply. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static TestProgram program;
    private static ConfidentialScript noise;

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);

    @BeforeAll
    static void start() {
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.wechat.reply-within=4s",
                        "--bandeng.robot.url=" + TestEnvironment.weChat().address() + ROBOT + "?key=K",
                        "--bandeng.speech.provider=qwen",
                        "--bandeng.speech.api-key=sk-of-the-office",
                        "--bandeng.speech.url=" + SERVICE.url()));
        noise = new ConfidentialScript(program);
    }

    @AfterAll
    static void stop() {
        noise.close();
        program.close();
        SERVICE.close();
    }

    @BeforeEach
    void everythingWorks() {
        weChat.works();
        weChat.answers(ROBOT, 0, "ok");
        weChatHas("narrow", ok(NARROW).withHeader("Content-Type", "audio/amr"));
        weChatHas("wide", ok(WIDE).withHeader("Content-Type", "audio/amr"));
        program.rows("delete from outside_service_day returning day");
        SERVICE.answers(qwen(""));
        // A successful test ends the rest after an earlier failure.
        assertThat(program.bean(SpeechService.class).test().block().isSuccess()).isTrue();
        SERVICE.answers(qwen(LAMP));
    }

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
                qwen(""), status(429), status(401), status(500), okJson("{\"choices\": 孙女的电话"), ok("<html>孙女</html>"));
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
        assertThat(speaks(TestResident.of(program))).contains(NUMBERS);
        assertThat(SERVICE.requests()).hasSize(1);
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
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(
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
    void anEmergencyBehindASlowTranscriptAlertsTheGroupAtOnce() {
        SERVICE.answers(qwen(LAMP).withFixedDelay(12_000));
        var slow = auntLi.postsSoon(voice(auntLi));
        await().atMost(PATIENCE).until(() -> SERVICE.requests().size() == 1);

        assertThat(auntLi.says("7号楼4单元着火了")).contains("119");
        assertThat(slow.join().statusCode()).isEqualTo(200);

        await().untilAsserted(() -> assertThat(weChat.postsTo(ROBOT))
                .anyMatch(alert -> alert.getBodyAsString().contains("还没登记，请马上去看：7号楼4单元着火了")));
        await().atMost(PATIENCE).until(() -> replies(auntLi).size() == 2);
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

    private static StaffId addColleague() {
        return program.bean(StaffRepository.class)
                .add("zheng" + System.nanoTime(), "郑红", StaffMember.Role.DISPATCHER, "{noop}never-used")
                .block()
                .id();
    }

    private static TestResident phoneOf(StaffId id) {
        TestResident phone = TestResident.of(program);
        phone.says("绑定 " + program.bean(LinkCodes.class).issue(id).block());
        return phone;
    }

    private void weChatHas(String mediaId, ResponseDefinitionBuilder answer) {
        weChat.on(get(urlPathEqualTo("/cgi-bin/media/get"))
                .withQueryParam("media_id", equalTo(mediaId))
                .willReturn(answer));
    }

    private static String speaks(TestResident resident, String heard) {
        SERVICE.answers(qwen(heard));
        return speaks(resident);
    }

    /** Returns the reply, whether it was passive or pushed. */
    private static String speaks(TestResident resident) {
        resident.posts(voice(resident));
        return (String)
                await().atMost(PATIENCE).until(() -> program.value("""
                select max(reply.content) from message reply join message voice on voice.id = reply.reply_to
                    join resident r on r.id = voice.resident_id
                where voice.kind = 'voice' and open_id = '%s'""".formatted(resident.openId())), Objects::nonNull);
    }

    private static String voice(TestResident resident) {
        return resident.message(
                "voice",
                "<MediaId>narrow</MediaId><Format>amr</Format><MediaId16K>wide</MediaId16K><MsgId>%d</MsgId>"
                        .formatted(TestResident.nextMsgId()));
    }

    private static List<String> replies(TestResident resident) {
        return program.rows("""
                select content from message m join resident r on r.id = m.resident_id
                where reply_to is not null and open_id = '%s' order by m.id""".formatted(resident.openId())).stream()
                .map(row -> (String) row.get("content"))
                .toList();
    }

    private static long id(TestResident resident) {
        return (long) program.value("select id from resident where open_id = '" + resident.openId() + "'");
    }

    private static String base64(String recording) {
        return Base64.getEncoder().encodeToString(recording.getBytes(UTF_8));
    }
}
