package org.bandeng.conversation.state;

import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives the states and inputs that the first release stored the field names of today. */
public final class FormerJson {

    private static final Map<String, String> FIELDS = Map.of(
            "asides",
            "queued",
            "drafts",
            "paused",
            "laps",
            "jumps",
            "trail",
            "answered",
            "floor",
            "undoLimit",
            "reading",
            "analysis",
            "matter",
            "script");

    private static final Map<String, String> VARIABLES =
            Map.of("deed", "command", "cancelled.matter", "cancelled.request");

    /** These objects have the names of slots and variables as keys. A slot may well be called "floor". */
    private static final Set<String> BY_VARIABLE = Set.of("answers", "known", "values");

    private FormerJson() {}

    /** Renames the fields in place and returns the node. Today's form stays as it is. */
    public static JsonNode upgrade(JsonNode node) {
        if (node instanceof ObjectNode object) {
            FIELDS.forEach((former, present) -> {
                if (object.has(former)) {
                    object.set(present, object.remove(former));
                }
            });
            object.properties().forEach(field -> {
                if (!BY_VARIABLE.contains(field.getKey())) {
                    upgrade(field.getValue());
                } else if (field.getValue() instanceof ObjectNode variables) {
                    addPresentNames(variables);
                }
            });
        } else {
            node.forEach(FormerJson::upgrade);
        }
        return node;
    }

    private static void addPresentNames(ObjectNode variables) {
        VARIABLES.forEach((former, present) -> {
            if (variables.has(former)) {
                variables.putIfAbsent(present, variables.get(former));
            }
        });
    }
}
