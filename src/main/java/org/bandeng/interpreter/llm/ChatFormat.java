package org.bandeng.interpreter.llm;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.bandeng.data.outside.CallResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes the requests and reads the responses of <a href="https://platform.openai.com/docs/api-reference/chat/create">POST /chat/completions</a>. */
final class ChatFormat {

    /** The order of {@code Map.of} differs between runs, and a recorded request must not. */
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /** A server without a reasoning parser leaves the thoughts in the content, some without the opening tag. */
    private static final Pattern THOUGHTS = Pattern.compile("(?s)^.*</think>|^\\s*<think>.*");

    private static final Pattern CODE_FENCE = Pattern.compile("^```[a-z]*|```$");

    private final LlmProperties properties;
    private final JsonNode extraFields;

    /** @throws IllegalArgumentException if the extra fields are no JSON object */
    ChatFormat(LlmProperties properties) {
        this.properties = properties;
        this.extraFields = parse(properties.extraFields().isBlank() ? "{}" : properties.extraFields());
        if (!extraFields.isObject()) {
            throw new IllegalArgumentException(
                    "\"bandeng.llm.extra-fields\" must be a JSON object, such as {\"enable_thinking\": false}");
        }
    }

    /** Returns the format for these settings, which may have changed since the start. */
    ChatFormat with(LlmProperties current) {
        return current.equals(properties) ? this : new ChatFormat(current);
    }

    /** Returns a missing node for a text that is no JSON. */
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            return JSON.missingNode();
        }
    }

    String body(ChatRequest request) {
        ObjectNode body = JSON.createObjectNode()
                .put("model", properties.modelName())
                .put("temperature", 0)
                .put("max_tokens", request.maxTokens())
                .putPOJO(
                        "messages",
                        List.of(
                                Map.of("role", "system", "content", request.system()),
                                Map.of("role", "user", "content", request.user())));
        Map<String, Object> schema = request.schema();
        if (schema != null) {
            body.putPOJO(
                    "response_format",
                    properties.preset().isSelfHosted()
                            ? Map.of("type", "json_schema", "json_schema", Map.of("name", "answer", "schema", schema))
                            : Map.of("type", "json_object"));
        }
        properties.preset().withoutThinking().forEach(body::putPOJO);
        for (Map.Entry<String, JsonNode> field : extraFields.properties()) {
            if (field.getValue().isNull()) {
                body.remove(field.getKey());
            } else {
                body.set(field.getKey(), field.getValue());
            }
        }
        return JSON.writeValueAsString(body);
    }

    static CallResult read(String response, ChatRequest request) {
        JsonNode all = parse(response);
        JsonNode choice = all.path("choices").path(0);
        JsonNode message = choice.path("message");
        long tokens = Math.max(0, all.path("usage").path("total_tokens").asLong(0));
        if (!message.isObject()) {
            return CallResult.failure("no chat completion", tokens);
        }
        String content = text(message, "content");
        String answer = CODE_FENCE
                .matcher(THOUGHTS.matcher(content).replaceFirst("").strip())
                .replaceAll("")
                .strip();
        boolean thought = content.contains("think>")
                || !(text(message, "reasoning_content") + text(message, "reasoning")).isBlank();
        if (answer.isEmpty() || text(choice, "finish_reason").equals("length")) {
            return CallResult.failure(
                    (answer.isEmpty() ? "empty answer" : "cut off") + (thought ? " after thinking" : ""), tokens);
        }
        return request.schema() == null || parse(answer).isObject()
                ? CallResult.success(answer, tokens)
                : CallResult.failure("no JSON object", tokens);
    }

    /** Returns an empty string for a field that is missing, null or no scalar. */
    static String text(JsonNode object, String field) {
        JsonNode value = object.path(field);
        return value.isString() || value.isNumber() ? value.asString() : "";
    }
}
