package org.bandeng.conversation.state;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Objects;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** States and inputs of conversations as JSON. */
public final class DialogJson {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addMixIn(Input.class, ByKind.class)
            // Methods such as isEmpty() only repeat what the components say.
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
            .build();

    private DialogJson() {}

    /**
     * The recorded input of one turn.
     *
     * @param inputs in order, including the outcomes of actions
     * @param message the text that was interpreted; empty for other content, and in turns that an earlier release stored
     */
    public record TurnInput(List<Input> inputs, Variables facts, String message) {
        public TurnInput {
            inputs = List.copyOf(inputs);
            message = Objects.requireNonNullElse(message, "");
        }
    }

    public static String write(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    public static <T> T read(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    public static TurnInput readTurnInput(String json) {
        return MAPPER.treeToValue(FormerJson.upgrade(MAPPER.readTree(json)), TurnInput.class);
    }

    public static ConversationState readState(String json) {
        return MAPPER.treeToValue(FormerJson.upgrade(MAPPER.readTree(json)), ConversationState.class);
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Input.Words.class, name = "words"),
        @JsonSubTypes.Type(value = Input.Command.class, name = "command"),
        @JsonSubTypes.Type(value = Input.Picture.class, name = "picture"),
        @JsonSubTypes.Type(value = Input.Position.class, name = "position"),
        @JsonSubTypes.Type(value = Input.Event.class, name = "event"),
        @JsonSubTypes.Type(value = Input.Outcome.class, name = "outcome"),
        @JsonSubTypes.Type(value = Input.Silence.class, name = "silence")
    })
    private interface ByKind {}
}
