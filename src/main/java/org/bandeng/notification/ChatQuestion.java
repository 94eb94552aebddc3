package org.bandeng.notification;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A question that a feature asks in the chat. The answer runs a chat command, whether it is tapped or typed.
 *
 * @param command the name of that command
 * @param subject the id of what the question is about
 * @param options none: those of the notice {@code COMMAND-options}, or none at all for free text
 * @param context words that an answer may repeat, such as a title; for free text, what the command gets back as comment
 * @param followUp whether only the next message can answer it
 * @param unclear the words after which it is asked again; null: it is asked for the first time
 */
public record ChatQuestion(
        String command,
        long subject,
        Type type,
        List<Option> options,
        String context,
        boolean followUp,
        @Nullable String unclear) {

    /** What counts as an answer. */
    public enum Type {
        SINGLE_CHOICE,
        MULTIPLE_CHOICE,
        /** A mark from 1 to 5. */
        RATING,
        /** The next message. */
        TEXT,
        /** Every message except emergencies and commands, until the command no longer replies. */
        STATEMENTS,
        /** Every message, until the command no longer replies. */
        DICTATION
    }
    /**
     * An answer to choose.
     *
     * @param value what the command gets
     * @param wordings the caption, then other words for it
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

    public ChatQuestion withOptions(List<Option> others) {
        return new ChatQuestion(command, subject, type, others, context, followUp, unclear);
    }

    public ChatQuestion withContext(String words) {
        return new ChatQuestion(command, subject, type, options, words, followUp, unclear);
    }

    public ChatQuestion asFollowUp() {
        return new ChatQuestion(command, subject, type, options, context, true, unclear);
    }

    public ChatQuestion askedAgainAfter(String words) {
        return new ChatQuestion(command, subject, type, options, context, followUp, words);
    }
    /** Whether it stays open after an answer. */
    public boolean continuous() {
        return type == Type.STATEMENTS || type == Type.DICTATION;
    }
    /** How long typed words may answer it. Taps name their question and have no limit. */
    public Duration lifetime() {
        if (followUp) {
            return type == Type.TEXT ? Duration.ofMinutes(15) : Duration.ofHours(12);
        }
        return Duration.ofDays(continuous() ? 365 : 30);
    }
}
