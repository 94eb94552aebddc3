package org.bandeng.interpreter.command;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import lombok.With;

/**
 * A command as a model names it and as a labelled turn writes it. {@code CommandBuilder} reads its values.
 *
 * @param kind tells the variants of a verb apart, such as {@code cost} for {@code AskAbout}; may be empty
 * @param target the ticket's number, or the position of the question among the open ones; empty if there is none
 * @param words the part of the message that it stands for
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Label(
        @JsonProperty("do") Verb verb,
        String kind,
        @JsonProperty("ticket") String target,
        @With String words) {

    public Label {
        // A labelled turn leaves out what is empty.
        kind = Objects.requireNonNullElse(kind, "");
        target = Objects.requireNonNullElse(target, "");
        words = Objects.requireNonNullElse(words, "");
    }

    /** Returns the verb and the kind: {@code AskAbout:cost}. */
    public String name() {
        return kind.isEmpty() ? verb.wireName() : verb.wireName() + ":" + kind;
    }

    /** Returns whether it only reports, or only asks, that water, power, gas, heating or a lift is off. */
    @JsonIgnore
    public boolean isOutage() {
        return kind.equals("outage");
    }

    /** Returns whether it opens a ticket. Thanks and small talk also start scripts. */
    @JsonIgnore
    public boolean isReport() {
        return verb == Verb.START && !kind.equals("thanks") && !kind.equals("chat");
    }

    /** Returns whether the words are about something else in life, and so none of the commands. */
    @JsonIgnore
    public boolean isAside() {
        return verb == Verb.UNCLEAR && kind.equals("aside");
    }

    /** Returns whether the words only address the reader or say who is writing. */
    @JsonIgnore
    public boolean isSalutation() {
        return verb == Verb.UNCLEAR && kind.equals("salutation");
    }

    /** Returns whether the sender says that they have left the community. */
    @JsonIgnore
    public boolean isMoveAway() {
        return verb == Verb.SET_HOME && kind.equals("away");
    }

    /** Returns whether it is a greeting, thanks or other talk that wants nothing done. */
    @JsonIgnore
    public boolean isSmallTalk() {
        return verb == Verb.START && (kind.equals("chat") || kind.equals("thanks"));
    }
}
