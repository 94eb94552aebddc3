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
 * Something that a feature does for a message. An answer to a {@code ChatQuestion}, a tap, a QR code or typed words run it.
 *
 * @param name taps and QR codes are called NAME:NUMBER or NAME:NUMBER:WORDS
 * @param line the words that run it without a question; null: there are none
 */
public record ChatCommand(String name, @Nullable Pattern line, Set<Flag> flags, Action action) {

    /** The blank of a reply whose words are then handled as an ordinary message. */
    public static final String FORWARD = "forward";

    /** How the conversation treats a command. */
    public enum Flag {
        /** The inbox shows neither the message nor the reply. */
        CONFIDENTIAL,
        /** It comes before every dialog and every other command. */
        URGENT,
        /** A picture answers its question, too. The words are then empty. */
        PICTURES,
        /** Its first option has grave consequences. An answer in other words than the option's comes whole as the comment. */
        STRICT,
        /** A QR code may run it. A tap may not. */
        SCANNED
    }
    /**
     * What somebody said with a command.
     *
     * @param number the subject of the question; 0: none
     * @param words the value of the option, or the text. Of a multiple choice the values with commas, rejected ones negative
     * @param comment what was said besides
     */
    public record Arguments(long number, String words, String comment) {
        /** The value of the chosen option; 0 if the words are no number. */
        public int option() {
            return words.matches("[0-9]{1,9}") ? Integer.parseInt(words) : 0;
        }
    }
    /** What a command does, in the turn's transaction. It must check who asks: anybody can forge a tap. */
    @FunctionalInterface
    public interface Action {
        /** Returns the reply; empty: nothing was done, and the message is handled like any other. */
        Mono<Notice> run(Arguments arguments, MessageContext context);
    }
    /** A command for the answers to a question. */
    public static ChatCommand of(String name, Action action, Flag... flags) {
        return new ChatCommand(name, null, Set.of(flags), action);
    }
    /** A command for words. The regex must match the whole line; its group {@code words} becomes the argument. */
    public static ChatCommand typed(String regex, Action action, Flag... flags) {
        return new ChatCommand(
                "", Pattern.compile("(?:" + regex + ")[。.!！?？~\\s]{0,9}", Pattern.DOTALL), Set.of(flags), action);
    }

    boolean is(Flag flag) {
        return flags.contains(flag);
    }

    Optional<Arguments> ofLine(String said) {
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
