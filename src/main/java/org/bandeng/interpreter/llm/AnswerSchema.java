package org.bandeng.interpreter.llm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the JSON schema of an object that a model is to write. llama.cpp enforces the order of the properties, so add them in the
 * order of the instructions' examples.
 */
public final class AnswerSchema {

    public static final Map<String, Object> TEXT = Map.of("type", "string");

    /** {@link ChatFormat} sorts the keys of a map, but leaves those of a node in order. */
    private final ObjectNode properties = ChatFormat.JSON.createObjectNode();

    private final List<String> required = new ArrayList<>();

    public AnswerSchema required(String name, Map<String, ?> type) {
        required.add(name);
        return optional(name, type);
    }

    public AnswerSchema optional(String name, Map<String, ?> type) {
        properties.set(name, ChatFormat.JSON.valueToTree(type));
        return this;
    }

    public Map<String, Object> build() {
        return Map.of(
                "type",
                "object",
                "properties",
                properties.deepCopy(),
                "required",
                List.copyOf(required),
                "additionalProperties",
                false);
    }
}
