package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.media.speech.FakeSpeechService.qwen;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** A program with a fake speech service, and a resident who speaks to it. */
abstract class SpeechFixture {

    static final FakeSpeechService SERVICE = new FakeSpeechService();
    static final String NARROW = "#!AMR\n8 kHz";
    static final String WIDE = "#!AMR-WB\n16 kHz";
    static final String LAMP = "3号楼2单元楼道灯坏了。";
    static final String NUMBERS = "马上打 119、110 或 120";
    static final String ROBOT = "/robot/speech";

    /** Ends before the recovery of abandoned messages could make up for a lost reply. */
    static final Duration PATIENCE = Duration.ofSeconds(40);

    static TestProgram program;
    static ConfidentialScript noise;

    final FakeWeChat weChat = TestEnvironment.weChat();
    final TestResident auntLi = TestResident.of(program);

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
        program.rows("delete from pending_transcript returning message_id");
        program.rows("delete from outside_service_day returning day");
        SERVICE.answers(qwen(""));
        // A successful test ends the rest after an earlier failure.
        assertThat(program.bean(SpeechService.class).test().block().isSuccess()).isTrue();
        SERVICE.answers(qwen(LAMP));
    }

    void speaksUnheard() {
        SERVICE.answers(status(401));
        speaks(auntLi);
        program.rows("update pending_transcript set due_at = due_at + interval '1 hour' returning message_id");
    }

    static void transcribesLate() {
        program.rows("update pending_transcript set due_at = 'epoch' returning message_id");
        await().atMost(PATIENCE)
                .until(() -> program.rows("select message_id from pending_transcript")
                        .isEmpty());
    }

    /** Returns for each ticket that is not withdrawn whether it is an emergency. */
    static List<Object> urgencies(TestResident resident) {
        return program
                .rows("select urgent from ticket where status <> 'withdrawn' and resident_id = %d order by id"
                        .formatted(id(resident)))
                .stream()
                .map(row -> row.get("urgent"))
                .toList();
    }

    static StaffId addColleague() {
        return program.bean(StaffRepository.class)
                .add("zheng" + System.nanoTime(), "郑红", StaffMember.Role.DISPATCHER, "{noop}never-used")
                .block()
                .id();
    }

    static TestResident phoneOf(StaffId id) {
        TestResident phone = TestResident.of(program);
        phone.says("绑定 " + program.bean(LinkCodes.class).issue(id).block());
        return phone;
    }

    void weChatHas(String mediaId, ResponseDefinitionBuilder answer) {
        weChat.on(get(urlPathEqualTo("/cgi-bin/media/get"))
                .withQueryParam("media_id", equalTo(mediaId))
                .willReturn(answer));
    }

    static String speaks(TestResident resident, String heard) {
        SERVICE.answers(qwen(heard));
        return speaks(resident);
    }

    /** Returns the reply, whether it was passive or pushed. */
    static String speaks(TestResident resident) {
        resident.posts(voice(resident));
        return (String)
                await().atMost(PATIENCE).until(() -> program.value("""
                select max(reply.content) from message reply join message voice on voice.id = reply.reply_to
                    join resident r on r.id = voice.resident_id
                where voice.kind = 'voice' and open_id = '%s'""".formatted(resident.openId())), Objects::nonNull);
    }

    static String voice(TestResident resident) {
        return resident.message(
                "voice",
                "<MediaId>narrow</MediaId><Format>amr</Format><MediaId16K>wide</MediaId16K><MsgId>%d</MsgId>"
                        .formatted(TestResident.nextMsgId()));
    }

    static List<String> replies(TestResident resident) {
        return program.rows("""
                select content from message m join resident r on r.id = m.resident_id
                where reply_to is not null and open_id = '%s' order by m.id""".formatted(resident.openId())).stream()
                .map(row -> (String) row.get("content"))
                .toList();
    }

    static long id(TestResident resident) {
        return (long) program.value("select id from resident where open_id = '" + resident.openId() + "'");
    }

    static String base64(String recording) {
        return Base64.getEncoder().encodeToString(recording.getBytes(UTF_8));
    }
}
