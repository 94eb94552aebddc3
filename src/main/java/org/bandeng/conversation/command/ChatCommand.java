package org.bandeng.conversation.command;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.Notice;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * An action of a feature, triggered by an answer to a {@code ChatQuestion}, a tap, a QR code or typed text.
 *
 * @param name identifies it in taps and QR codes, whose ids are NAME:NUMBER or NAME:NUMBER:WORDS
 * @param reader finds the argument in a text that is exactly this command; null if only an interpreter or an id triggers it
 */
public record ChatCommand(String name, @Nullable Reader reader, Set<Flag> flags, Action action) {

    /** The reply placeholder whose value is then handled as an ordinary message. */
    public static final String FORWARD = "forward";

    /** Ends the name of a command that takes the words after an answer, if they choose no other option. */
    public static final String REMARK = "-remark";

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
        /** Only the messages of staff are read for it. */
        STAFF,
        /** A QR code may run it. A tap may not. */
        SCANNED,
        /** Only the resident's own words run it. */
        SPOKEN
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

        /** Returns the options that an answer to a multiple choice approves. */
        public List<Integer> options() {
            return Stream.of(words.split(","))
                    .filter(each -> each.matches("[0-9]{1,9}"))
                    .map(Integer::valueOf)
                    .toList();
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
    /**
     * Creates a command that residents ask for in their own words, which become its argument. Labelled turns teach it, as {@code
     * Feature} with its name as the kind.
     */
    public static ChatCommand learned(String name, Action action, Flag... flags) {
        return new ChatCommand(name, null, with(Flag.SPOKEN, flags), action);
    }

    /** Creates the command that answers a question from the message which asked {@code command}, while that is the subject. */
    public static ChatCommand forQuestions(String command, Action action) {
        return of(command + GeneralCommand.Feature.QUESTION, action, Flag.SPOKEN);
    }

    /** Creates the command for all other words that stay with that message. The comment is its question's context. */
    public static ChatCommand forNotes(String command, Action action, Flag... flags) {
        return new ChatCommand(command + GeneralCommand.Feature.NOTE, null, with(Flag.SPOKEN, flags), action);
    }

    /** Creates the command for a question without a subject that the office has no standard answer to. */
    public static ChatCommand forEarlierTopic(Action action) {
        return of(GeneralCommand.Feature.EARLIER_TOPIC, action, Flag.SPOKEN);
    }

    /** Creates a command for a text that needs no model, such as a code. */
    public static ChatCommand exact(String name, Reader reader, Action action, Flag... flags) {
        return new ChatCommand(name, reader, with(Flag.SPOKEN, flags), action);
    }

    private static Set<Flag> with(Flag first, Flag... others) {
        return EnumSet.of(first, others);
    }

    /** Recognizes an exact command. */
    @FunctionalInterface
    public interface Reader {

        /** Returns the command's argument; empty if the text is something else. */
        Optional<String> read(String text);

        /** Reads a text that the regex matches as a whole. Its first group is the argument. */
        static Reader matching(String regex) {
            Pattern line = Pattern.compile("(?:" + regex + ")[。.!！?？~\\s]{0,9}", Pattern.DOTALL);
            return text -> Optional.of(line.matcher(text))
                    .filter(Matcher::matches)
                    .map(found -> found.groupCount() == 0 ? "" : found.group(1).strip());
        }
    }

    boolean hasFlag(Flag flag) {
        return flags.contains(flag);
    }

    /** Returns whether the id in a QR code, or else that of a tap, may run it. */
    boolean isTriggeredBy(boolean scan) {
        return !hasFlag(Flag.SPOKEN) && hasFlag(Flag.SCANNED) == scan;
    }

    Optional<String> read(String text) {
        return reader == null ? Optional.empty() : reader.read(text);
    }
}
