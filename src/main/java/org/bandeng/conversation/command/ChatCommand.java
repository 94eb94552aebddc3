package org.bandeng.conversation.command;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.conversation.MessageContext;
import org.bandeng.notification.Notice;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * An action of a feature, triggered by an answer to a {@code ChatQuestion}, a tap, a QR code or typed text.
 *
 * @param name identifies it in taps and QR codes, whose ids are NAME:NUMBER or NAME:NUMBER:WORDS
 * @param line the text pattern that triggers it without a question; null if there is none
 */
public record ChatCommand(String name, @Nullable Pattern line, Set<Flag> flags, Action action) {

    /** The reply placeholder whose value is then handled as an ordinary message. */
    public static final String FORWARD = "forward";

    /** How the conversation treats a command. */
    public enum Flag {
        /** The inbox shows neither the message nor the reply. */
        CONFIDENTIAL,
        /** The command takes precedence over all dialogs and other commands. */
        URGENT,
        /** A picture also answers the command's question. The text is then empty. */
        PICTURES,
        /** The first option has serious consequences. An answer that differs from its wording is passed in full as the comment. */
        STRICT,
        /** Typed text runs it only for staff. Its pattern may be wide, because it costs residents' messages nothing. */
        STAFF,
        /** A QR code may run it. A tap may not. */
        SCANNED
    }
    /**
     * The arguments of a command.
     *
     * @param number the id of the question's subject; 0 if there is none
     * @param words the option's value or the text; for multiple choice, comma-separated values in which rejected ones are
     *     negative
     * @param comment any additional text
     */
    public record Arguments(long number, String words, String comment) {
        /** Returns the value of the chosen option; 0 if the text is not a number. */
        public int option() {
            return words.matches("[0-9]{1,9}") ? Integer.parseInt(words) : 0;
        }
    }
    /** The action of a command, run in the turn's transaction. It must authorize the sender, because anybody can forge a tap. */
    @FunctionalInterface
    public interface Action {
        /** Runs the command and returns its reply. Returns empty if it did nothing; the message is then handled normally. */
        Mono<Notice> run(Arguments arguments, MessageContext context);
    }
    /** Creates a command that handles the answers to a question. */
    public static ChatCommand of(String name, Action action, Flag... flags) {
        return new ChatCommand(name, null, Set.of(flags), action);
    }
    /** Creates a command for typed text. The regex must match the whole line; its group {@code words} becomes the argument. */
    public static ChatCommand typed(String regex, Action action, Flag... flags) {
        Pattern line = Pattern.compile("(?:" + regex + ")[。.!！?？~\\s]{0,9}", Pattern.DOTALL);
        if (line.matcher("").groupCount() > 0 && !regex.contains("(?<words>")) {
            throw new IllegalArgumentException("Name the group (?<words>…), or write (?:…) in " + regex);
        }
        return new ChatCommand("", line, Set.of(flags), action);
    }

    boolean hasFlag(Flag flag) {
        return flags.contains(flag);
    }

    Optional<Arguments> parseArguments(String said) {
        return Optional.ofNullable(line)
                .map(pattern -> pattern.matcher(said))
                .filter(Matcher::matches)
                .map(found -> new Arguments(
                        0,
                        found.groupCount() == 0
                                ? ""
                                : Objects.requireNonNullElse(found.group("words"), "")
                                        .strip(),
                        ""));
    }
}
