package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;

/** The main path of speech, on the shared program. {@link SpeechRecognitionIT} has the others, which need real time. */
class SpokenReportIT {

    @Test
    void aConnectedServiceTurnsAVoiceMessageIntoATicket() throws Exception {
        TestProgram program = TestEnvironment.program();
        TestEnvironment.weChat()
                .on(get(urlPathEqualTo("/cgi-bin/media/get"))
                        .willReturn(ok("#!AMR\n8 kHz").withHeader("Content-Type", "audio/amr")));
        try (FakeSpeechService service = new FakeSpeechService()) {
            service.answers(FakeSpeechService.qwen("5号楼2单元楼道灯坏了。"));
            Clerk admin = new Clerk(program);
            admin.logIn("admin", Staff.PASSWORD);
            admin.submit(
                    Jsoup.parse(admin.get("/inbox/services").body()),
                    "/inbox/services/speech",
                    Map.of("provider", "QWEN", "url", service.url(), "password", "sk-of-the-office"));
            TestResident auntLi = TestResident.of(program);

            auntLi.posts(auntLi.message(
                    "voice",
                    "<MediaId>lamp</MediaId><Format>amr</Format><MsgId>%d</MsgId>"
                            .formatted(TestResident.nextMsgId())));

            await().untilAsserted(() -> assertThat(new ResidentTickets(program, auntLi).each("summary"))
                    .containsExactly("5号楼2单元楼道灯坏了"));
        }
    }
}
