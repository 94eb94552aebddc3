package org.bandeng.interpreter.llm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.conversation.SpeechToText;
import org.bandeng.data.Settings;
import org.bandeng.data.outside.ServiceConnection;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.reactive.function.client.WebClient;

/** An administrator sets up both services on their page. Qwen's speech service has the chat route, so one fake serves both. */
@Tag(Tags.SLOW)
class ServiceSetupIT {

    private static final FakeModel MODEL = new FakeModel();
    private static final String KEY = "sk-of-the-office";

    private final TestProgram program = TestEnvironment.program();
    private final Clerk admin = new Clerk(program);

    @BeforeEach
    void logIn() throws Exception {
        MODEL.reset();
        MODEL.chooses("{'do':'Start','script':'elevator'}");
        admin.logIn("admin", Staff.PASSWORD);
    }

    @AfterEach
    void switchOff() throws Exception {
        save("llm", "provider", "");
        save("speech", "provider", "");
        assertThat(program.bean(ModelInterpreter.class).timeLimit()).isZero();
        assertThat(program.bean(SpeechToText.class).timeLimit()).isZero();
    }

    @AfterAll
    static void stop() {
        MODEL.close();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aConnectedModelReadsAReport() throws Exception {
        save("llm", "password", KEY, "always", "on");
        TestResident auntLi = TestResident.of(program);

        auntLi.says("6号楼2单元铁疙瘩又罢工了");

        await().untilAsserted(() -> assertThat(new ResidentTickets(program, auntLi).each("category"))
                .containsExactly("elevator"));
        assertThat(MODEL.lastPrompt()).contains("铁疙瘩");
    }

    /** Only the first instance of the tests polls, so the second one saves. */
    @Test
    void anotherInstanceAsksTheNewModel() {
        StoredSettings elsewhere = TestEnvironment.secondInstance().bean(StoredSettings.class);
        HttpChatClient model = program.bean(HttpChatClient.class);
        String connection = new ServiceConnection("QWEN", MODEL.url(), "", KEY, true, true).toJson();
        try {
            elsewhere.save(Map.of(model.setting(), connection)).block();
            await().until(model::isConfigured);

            TestResident.of(program).says("铁疙瘩又罢工了");

            assertThat(MODEL.lastPrompt()).contains("铁疙瘩", " => ");
        } finally {
            elsewhere.save(Map.of(model.setting(), "")).block();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"llm", "speech"})
    void theKeyGoesOnlyToItsOwnAddress(String service) throws Exception {
        save(service, "password", KEY);
        save(service, "model", "larger", "url", MODEL.url() + "chat/completions");
        assertThat(testedKey(service)).isEqualTo("Bearer " + KEY);
        assertThat(page().html()).doesNotContain(KEY);
        assertThat(program.rows("select encode(value, 'escape') from setting").toString())
                .doesNotContain(KEY);

        save(service, "url", MODEL.url().replace("localhost", "127.0.0.1"));
        assertThat(testedKey(service)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"url, 不知道", "url, http://", "provider, NOBODY", "password, 密钥"})
    void aMistakeIsRefusedWithoutShowingTheKey(String field, String value) throws Exception {
        HttpResponse<String> answer = save("llm", "password", KEY, field, value);

        assertThat(answer.statusCode()).isLessThan(500);
        assertThat(answer.body() + answer.headers().map() + page().html()).doesNotContain(KEY);
        assertThat(program.bean(ChatClient.class).isConfigured()).isFalse();
    }

    @Test
    void onlyANewConnectionStartsWithAlways() throws Exception {
        assertThat(page().select("[name=always][checked]")).hasSize(1);

        String connection = new ServiceConnection("QWEN", MODEL.url(), "", KEY, false, false).toJson();
        program.bean(StoredSettings.class)
                .save(Map.of(program.bean(HttpChatClient.class).setting(), connection))
                .block();

        assertThat(page().select("[name=always]:not([checked])")).hasSize(1);
    }

    @Test
    void aConnectionOfAnEarlierReleaseDoesNotConverse() throws Exception {
        assertThat(page().select("[name=converse][checked]")).hasSize(1);
        HttpChatClient model = program.bean(HttpChatClient.class);

        program.bean(StoredSettings.class)
                .save(Map.of(model.setting(), """
                {"provider":"QWEN","url":"%s","model":"","apiKey":"","always":true}""".formatted(MODEL.url())))
                .block();

        assertThat(model.isConfigured()).isTrue();
        assertThat(model.converses()).isFalse();
        assertThat(page().select("[name=converse]:not([checked])")).hasSize(1);
        assertThat(admin.get("/r/privacy").body()).contains("大模型服务").doesNotContain("改写");
        assertThat(guideStep()).contains("还没有打开");
    }

    @Test
    void theGuideAndThePrivacyNoticeFollowTheSwitch() throws Exception {
        assertThat(guideStep()).contains("建议接上", "1000 次对话");

        save("llm", "password", KEY, "converse", "on");

        assertThat(program.bean(ChatClient.class).converses()).isTrue();
        assertThat(admin.get("/r/privacy").body()).contains("改写过的回复", "较短资料的全文");
        assertThat(guideStep()).contains("已经打开");
    }

    @ParameterizedTest
    @CsvSource({"true, converse=true, true", "true, use=always, false", "false, converse=true, false"})
    void onlyAConfiguredModelWithTheSettingConverses(boolean connected, String setting, boolean converses) {
        LlmProperties configured = FakeModel.settings("url=" + (connected ? MODEL.url() : ""), setting);

        assertThat(new HttpChatClient(configured, _ -> "", WebClient.builder(), null, TestTime.CLOCK).converses())
                .isEqualTo(converses);
    }

    @Test
    void theServersOwnSettingWins() {
        LlmProperties configured = FakeModel.settings("url=" + MODEL.url());
        Settings stored = name -> new ServiceConnection("QWEN", MODEL.url(), "", KEY, true, true).toJson();

        assertThat(new HttpChatClient(configured, stored, WebClient.builder(), null, TestTime.CLOCK).properties())
                .isEqualTo(configured);
    }

    @Test
    @Tag(Tags.BROWSER)
    void theFormSaysWhatIsMissing() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/inbox/services").logIn("admin");
            browser.fill("#llm [name=provider]", "OTHER");
            browser.fill("#llm [name=url]", MODEL.url());
            browser.click("#llm .stack button");
            browser.awaitWords("body", "请填模型名");
            browser.fill("#llm [name=model]", "small");
            browser.click("#llm .stack button");
            browser.awaitWords("#llm", "保存了");
            browser.click("#llm summary");
            browser.awaitWords("#llm", "推荐");
            browser.photograph("service-setup-desktop");
            assertThat(browser.resize(Browser.PHONE).overflow()).isZero();
            assertThat(browser.seriousViolations()).isEmpty();
            browser.photograph("service-setup-phone");
        }
    }

    private String guideStep() throws Exception {
        return Jsoup.parse(admin.get("/inbox/setup").body())
                .select("#step-model.setup-done")
                .text();
    }

    private String testedKey(String service) throws Exception {
        admin.submit(page(), "/inbox/services/" + service + "/test", Map.of());
        return MODEL.requests().get(MODEL.requests().size() - 1).getHeader("Authorization");
    }

    private HttpResponse<String> save(String service, String... typed) throws Exception {
        Map<String, String> fields = new HashMap<>(Map.of("provider", "QWEN", "url", MODEL.url()));
        for (int i = 0; i < typed.length; i += 2) {
            fields.put(typed[i], typed[i + 1]);
        }
        return admin.submit(page(), "/inbox/services/" + service, fields);
    }

    private Document page() throws Exception {
        return Jsoup.parse(admin.get("/inbox/services").body());
    }
}
