package org.bandeng.knowledge.document;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.nlu.passage.Passage;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes and reads the JSON of a request that gives a model passages. In JSON, a resident's words cannot pose as a passage. */
public final class Prompts {

    /** Sorted keys make the same situation give the same prompt in each run. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Prompts() {}

    /** Returns the packaged instructions with this name. */
    public static String instructions(String name) {
        try {
            return new ClassPathResource("prompts/" + name + ".txt").getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged prompt '" + name + "' cannot be read", e);
        }
    }

    /** Numbers the passages from 1 and masks them. A notice may name a steward and their telephone. */
    public static List<Map<String, Object>> numbered(List<Passage> passages, Masker masker) {
        return numbered(passages, 1, masker);
    }

    static List<Map<String, Object>> numbered(List<Passage> passages, int first, Masker masker) {
        return IntStream.range(0, passages.size())
                .mapToObj(i -> Map.<String, Object>of(
                        "id", first + i,
                        "source", masker.mask(passages.get(i).source()),
                        "text", masker.mask(withSubject(passages.get(i)))))
                .toList();
    }

    /** A fact such as 每月200元 does not say by itself what it is about. */
    public static String withSubject(Passage passage) {
        return passage.quotation().contains(passage.item())
                ? passage.quotation()
                : passage.item() + "\n" + passage.quotation();
    }

    public static String write(Map<String, ?> values) {
        return JSON.writeValueAsString(values);
    }

    /** Reads the object in a model's answer, which may stand in a code fence. Returns empty if there is none. */
    public static Optional<JsonNode> read(String answer) {
        int from = answer.indexOf('{');
        int to = answer.lastIndexOf('}');
        try {
            return from < 0 || to < from
                    ? Optional.empty()
                    : Optional.of(JSON.readTree(answer.substring(from, to + 1)));
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
    }
}
