package org.bandeng.notification;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import lombok.With;
import org.bandeng.data.Coded;
import org.jspecify.annotations.Nullable;

/**
 * A question that a feature asks in the chat. A tapped or typed answer runs a chat command.
 *
 * @param command the command's name
 * @param subject the id of the question's subject
 * @param options if empty, the options of the notice {@code COMMAND-options} apply; free text has none
 * @param context text that an answer may repeat, such as a title; for free text, the comment passed to the command
 * @param followUp whether only the next message can answer it
 * @param unclear the unclear answer that caused it to be repeated; null the first time
 * @param category that of the problem which it is about, so that words of this kind are no new report; may be empty
 */
public record ChatQuestion(
        String command,
        long subject,
        Type type,
        @With List<Option> options,
        @With String context,
        boolean followUp,
        @Nullable String unclear,
        @With String category) {

    public ChatQuestion {
        // It is missing in questions that an earlier version stored.
        category = Objects.requireNonNullElse(category, "");
    }

    public ChatQuestion(
            String command,
            long subject,
            Type type,
            List<Option> options,
            String context,
            boolean followUp,
            @Nullable String unclear) {
        this(command, subject, type, options, context, followUp, unclear, "");
    }

    /** What counts as an answer. */
    public enum Type implements Coded {
        SINGLE_CHOICE,
        MULTIPLE_CHOICE,
        /** A rating from 1 to 5. */
        RATING,
        /** The next message. */
        TEXT,
        /** Every message except emergencies and commands, until the command no longer replies. */
        STATEMENTS,
        /** Every message, until the command no longer replies. */
        DICTATION,
        /** Nothing, because it only tells something. Words reach its command while it is their subject. */
        NONE
    }
    /**
     * A selectable answer.
     *
     * @param value the value passed to the command
     * @param wordings the caption, followed by synonyms
     */
    public record Option(String value, List<String> wordings) {
        public static Option of(long value, String caption) {
            return new Option(String.valueOf(value), List.of(caption));
        }

        public String caption() {
            return wordings.get(0);
        }
    }

    public static ChatQuestion of(Type type, String command, long subject) {
        return new ChatQuestion(command, subject, type, List.of(), "", type == Type.TEXT, null);
    }

    public static ChatQuestion choice(String command, long subject) {
        return of(Type.SINGLE_CHOICE, command, subject);
    }

    /** Creates a question that takes an opinion for days, but only a text that reads as one. */
    public static ChatQuestion opinion(String command, long subject, String title) {
        return new ChatQuestion(command, subject, Type.TEXT, List.of(), title, false, null);
    }

    public ChatQuestion asFollowUp() {
        return new ChatQuestion(command, subject, type, options, context, true, unclear, category);
    }

    public ChatQuestion askedAgainAfter(String words) {
        return new ChatQuestion(command, subject, type, options, context, followUp, words, category);
    }
    /** Returns whether a topic, its poll or a mediation asks it. The command's name says so, also in what earlier releases stored. */
    @JsonIgnore
    public boolean isAboutTopic() {
        return command.startsWith("topic-") || isPoll() || isAboutMediation();
    }

    @JsonIgnore
    public boolean isPoll() {
        return command.startsWith("poll");
    }

    @JsonIgnore
    public boolean isAboutMediation() {
        return command.startsWith("negotiation-");
    }

    /** Returns whether an activity or a duty list asks it. */
    @JsonIgnore
    public boolean isAboutActivity() {
        return command.startsWith("activity-") || command.startsWith("duty-");
    }

    @JsonIgnore
    public boolean isAboutVolunteersTask() {
        return command.startsWith("volunteer-task");
    }

    /** Whether it stays open after an answer. */
    public boolean continuous() {
        return type == Type.STATEMENTS || type == Type.DICTATION;
    }

    /** Returns whether the next text answers it, whatever it says. */
    public boolean takesText() {
        return continuous() || (type == Type.TEXT && followUp);
    }

    /** Returns how long typed answers are accepted. Taps identify their question and have no time limit. */
    public Duration lifetime() {
        if (followUp) {
            return type == Type.TEXT ? Duration.ofMinutes(15) : Duration.ofHours(12);
        }
        return Duration.ofDays(continuous() ? 365 : type == Type.NONE ? 8 : 30);
    }
}
