package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Browser;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.WebElement;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Follows a recording from the simulated phone to the inbox, with FunASR as the service. */
@Tag(Tags.BROWSER)
class VoicePagesIT {

    private static final FakeSpeechService SERVICE = new FakeSpeechService();
    private static final Path RECORDING =
            Path.of("src/main/resources/sandbox/voice.amr").toAbsolutePath();

    private static TestProgram program;

    @BeforeAll
    static void start() {
        program = TestProgram.start(
                PreparedData.directory(), "--bandeng.speech.provider=funasr", "--bandeng.speech.url=" + SERVICE.url());
        String password = program.bean(PasswordEncoder.class).encode(Staff.PASSWORD);
        program.bean(StaffRepository.class)
                .add("zhou", "周敏", StaffMember.Role.ADMIN, password)
                .block();
    }

    @AfterAll
    static void stop() {
        program.close();
        SERVICE.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"desktop", "phone"})
    void staffHearCorrectAndTest(String width) {
        try (Browser browser = Browser.open(width.equals("phone") ? Browser.PHONE : Browser.DESKTOP)) {
            browser.go(program.address() + "/simulator").awaitWords("#chat", "小板凳");
            SERVICE.answers(status(400));
            sendRecording(browser, "119");
            browser.go(program.address() + "/inbox").logIn("zhou");
            browser.awaitWords("#entries", "语音留言");
            browser.photograph("voice-queue-" + width);

            SERVICE.answers(okJson("{\"text\": \"楼道等坏了\"}"));
            browser.go(program.address() + "/simulator");
            browser.click(".phone-more summary");
            browser.photograph("voice-simulator-" + width);
            sendRecording(browser, "语音");
            correctTranscript(browser, width);

            browser.go(program.address() + "/inbox/services").click("#speech button");
            browser.awaitWords("#speech", "调通了");
            browser.photograph("voice-services-" + width);

            browser.go(program.address() + "/r/privacy").awaitWords("main", "语音识别服务转成文字");
            assertThat(browser.accessibility()).isEmpty();
            browser.photograph("voice-privacy-" + width);
        }
    }

    private static void correctTranscript(Browser browser, String width) {
        browser.go(program.address() + "/inbox/residents/" + program.value("select max(resident_id) from message"));
        browser.awaitWords("#thread", "楼道等坏了");
        String form = "#transcript-" + program.value("select max(id) from message where kind = 'voice'");
        browser.click(form + " summary");
        browser.fill(form + " textarea", "楼道灯坏了");
        browser.click(form + " button");
        browser.awaitWords(form, "周敏改过");
        // The live update may show the name before the form's redirect has loaded the page again.
        browser.go(browser.address());
        browser.click(form + " summary");
        browser.awaitWords(form, "机器听成：楼道等坏了");
        // On a phone, the page's heading is in the hidden panel of tickets.
        assertThat(browser.accessibility()).allMatch(rule -> rule.getId().equals("page-has-heading-one"));
        browser.photograph("voice-transcript-" + width);
    }

    private static void sendRecording(Browser browser, String shown) {
        ((WebElement) browser.script("return document.getElementById('recording')")).sendKeys(RECORDING.toString());
        await().until(() -> !SERVICE.requests().isEmpty());
        browser.awaitWords("#chat", shown);
    }
}
