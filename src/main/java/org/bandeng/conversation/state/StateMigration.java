package org.bandeng.conversation.state;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts the conversation states of earlier releases, so that their open dialogs go on. */
final class StateMigration {

    private StateMigration() {}

    /** Returns the state in the latest form that it can be brought to. Each change of the form adds a step here. */
    static JsonNode migrate(JsonNode stored) {
        if (stored instanceof ObjectNode state && state.path("version").asInt(0) == 2) {
            state.set("dialogState", FormerJson.upgrade(state.path("talk")));
            state.set("pendingMessageId", state.remove("waits"));
            state.set("holdingReplyAt", state.remove("comfortedAt"));
            state.put("question", "").put("version", 4).remove("talk");
        }
        return stored;
    }
}
