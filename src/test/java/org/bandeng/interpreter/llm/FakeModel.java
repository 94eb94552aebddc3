package org.bandeng.interpreter.llm;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;

/** A service with OpenAI's chat API on this machine. */
final class FakeModel implements AutoCloseable {

    private static final String PATH = "/v1/chat/completions";

    private final WireMockServer server = new WireMockServer(wireMockConfig().dynamicPort());

    FakeModel() {
        server.start();
    }

    /** Reads settings such as {@code use=always}. A later one wins. */
    static LlmProperties settings(String... settings) {
        Map<String, String> values = new HashMap<>();
        for (String setting : settings) {
            int sign = setting.indexOf('=');
            values.put("llm." + setting.substring(0, sign), setting.substring(sign + 1));
        }
        return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("llm", LlmProperties.class);
    }

    static ResponseDefinitionBuilder completion(String content) {
        return completion(Map.of("role", "assistant", "content", content), "stop");
    }

    static ResponseDefinitionBuilder completion(Map<String, ?> message, String finishReason) {
        return jsonResponse(
                Map.of(
                        "choices", List.of(Map.of("index", 0, "message", message, "finish_reason", finishReason)),
                        "usage", Map.of("prompt_tokens", 90, "completion_tokens", 10, "total_tokens", 100)),
                200);
    }

    String url() {
        return "http://localhost:%d/v1/".formatted(server.port());
    }

    void answers(ResponseDefinitionBuilder response) {
        server.stubFor(post(urlEqualTo(PATH)).willReturn(response));
    }

    /** Answers only the requests that have these words. */
    void answers(String words, ResponseDefinitionBuilder response) {
        server.stubFor(post(urlEqualTo(PATH))
                .atPriority(1)
                .withRequestBody(containing(words))
                .willReturn(response));
    }

    /** Returns the instructions and the prompt of each request that has these words. */
    List<String> promptsWith(String words) {
        return requests().stream()
                .map(request -> ChatFormat.parse(request.getBodyAsString()))
                .map(body -> body.at("/messages/0/content").asString()
                        + body.at("/messages/1/content").asString())
                .filter(prompt -> prompt.contains(words))
                .toList();
    }

    /** Answers with commands that are written with single quotes. */
    void chooses(String commands) {
        answers(completion(commands(commands)));
    }

    static String commands(String commands) {
        return "{\"commands\": [" + commands.replace('\'', '"') + "]}";
    }

    List<LoggedRequest> requests() {
        return server.findAll(postRequestedFor(urlEqualTo(PATH)));
    }

    JsonNode lastBody() {
        return ChatFormat.parse(requests().get(requests().size() - 1).getBodyAsString());
    }

    String lastPrompt() {
        return lastBody().at("/messages/1/content").asString();
    }

    void reset() {
        server.resetAll();
    }

    @Override
    public void close() {
        server.stop();
    }
}
