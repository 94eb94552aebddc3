package org.bandeng.media.speech;

import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.media.speech.FakeSpeechService.qwen;

import com.github.tomakehurst.wiremock.http.Request;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.time.Duration;
import org.bandeng.data.outside.CallResult;
import org.bandeng.media.speech.SpeechRecognizer.Audio;
import org.bandeng.support.Patience;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.codec.DecodingException;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import tools.jackson.databind.json.JsonMapper;

/** What each adapter sends, and how it reads its provider's answers. */
class SpeechRecognizerTest {

    private static final FakeSpeechService SERVICE = new FakeSpeechService();
    private static final Audio AUDIO = Audio.of("#!AMR\n".getBytes(UTF_8)).orElseThrow();
    private static final JsonMapper JSON = new JsonMapper();

    @AfterAll
    static void stop() {
        SERVICE.close();
    }

    @Test
    void qwenGetsTheRecordingAsAChatMessage() {
        SERVICE.answers(qwen("灯坏了。"));

        assertThat(recognize(SpeechProvider.QWEN, "sk-1", "幸福里，东门")).isEqualTo(CallResult.success("灯坏了。", 54));
        LoggedRequest request = SERVICE.requests().get(0);
        assertThat(request.getUrl()).isEqualTo("/v1/chat/completions");
        assertThat(request.getHeader("Authorization")).isEqualTo("Bearer sk-1");
        assertThat(JSON.readTree(request.getBody())).isEqualTo(JSON.readTree("""
                {"model": "qwen3-asr-flash", "stream": false, "asr_options": {"enable_itn": true}, "messages": [
                  {"role": "system", "content": [{"text": "幸福里，东门"}]},
                  {"role": "user", "content": [
                    {"type": "input_audio", "input_audio": {"data": "data:audio/amr;base64,IyFBTVIK"}}]}]}"""));
    }

    @Test
    void funAsrGetsTheRecordingAsAForm() {
        SERVICE.answers(okJson("{\"text\": \"灯坏了\"}"));

        assertThat(recognize(SpeechProvider.FUNASR, "", "").text()).isEqualTo("灯坏了");
        LoggedRequest request = SERVICE.requests().get(0);
        assertThat(request.getUrl()).isEqualTo("/v1/audio/transcriptions");
        assertThat(request.containsHeader("Authorization")).isFalse();
        assertThat(request.getParts())
                .map(Request.Part::getName)
                .containsExactly("file", "model", "language", "response_format");
        assertThat(request.getBodyAsString()).contains("filename=\"voice.amr\"");
        assertThat(request.getPart("file").getBody().asBytes()).isEqualTo(AUDIO.bytes());
        assertThat(request.getPart("model").getBody().asString()).isEqualTo("sensevoice");
    }

    @Test
    void whisperGetsTheLanguageAndTheHints() {
        SERVICE.answers(okJson("{\"text\": \" 灯坏了\\n\"}"));

        assertThat(recognize(SpeechProvider.WHISPER, "", "幸福里，东门").text()).contains("灯坏了");
        LoggedRequest request = SERVICE.requests().get(0);
        assertThat(request.getPart("language").getBody().asString()).isEqualTo("zh");
        assertThat(request.getPart("prompt").getBody().asString()).isEqualTo("幸福里，东门");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QWEN    | {"choices": [{"message": {"content": ""}}]}
            QWEN    | {"choices": [{"message": {"content": null}}]}
            FUNASR  | {"text": ""}
            WHISPER | {"text": ""}
            """)
    void silenceIsASuccessWithoutText(SpeechProvider provider, String answer) {
        SERVICE.answers(okJson(answer));

        assertThat(recognize(provider, "", "")).isEqualTo(CallResult.success("", 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QWEN    | {"choices": []}
            QWEN    | {"error": {"message": "The audio is empty", "code": "invalid_parameter_error"}}
            FUNASR  | "灯坏了"
            FUNASR  | {"text": ["灯坏了"]}
            WHISPER | {"error": "FFmpeg conversion failed."}
            """)
    void anAnswerOfAnotherShapeIsAFailure(SpeechProvider provider, String answer) {
        SERVICE.answers(okJson(answer));

        assertThat(recognize(provider, "", "")).isEqualTo(SpeechRecognizer.NO_TRANSCRIPT);
    }

    @ParameterizedTest
    @EnumSource
    void anEmptyBodyIsAFailure(SpeechProvider provider) {
        SERVICE.answers(ok().withHeader("Content-Type", "application/json"));

        assertThat(recognize(provider, "", "")).isEqualTo(SpeechRecognizer.NO_TRANSCRIPT);
    }

    @ParameterizedTest
    @EnumSource
    void brokenJsonFails(SpeechProvider provider) {
        SERVICE.answers(okJson("{\"text\": \"灯"));

        assertThatThrownBy(() -> recognize(provider, "", "")).isInstanceOf(DecodingException.class);
    }

    @ParameterizedTest
    @EnumSource
    void tooManyRequestsFails(SpeechProvider provider) {
        SERVICE.answers(jsonResponse("{\"error\": {\"code\": \"limit_requests\"}}", 429));

        assertThatThrownBy(() -> recognize(provider, "", ""))
                .isInstanceOf(WebClientResponseException.TooManyRequests.class);
    }

    @Test
    void aUrlNeedsItsSchemeAndAProvider() {
        assertThatThrownBy(() -> properties("speech:8000", SpeechProvider.FUNASR, ""))
                .hasMessageContaining("base URL");
        assertThatThrownBy(() -> properties(SERVICE.url(), null, "")).hasMessageContaining("bandeng.speech.provider");
    }

    private static CallResult recognize(SpeechProvider provider, String key, String hints) {
        return provider.recognizer(properties(SERVICE.url(), provider, key), WebClient.builder())
                .recognize(AUDIO, hints)
                .block(Patience.LIMIT);
    }

    private static SpeechProperties properties(String url, SpeechProvider provider, String key) {
        return new SpeechProperties(url, provider, "", key, Duration.ofSeconds(15), Duration.ZERO, 0, false);
    }
}
