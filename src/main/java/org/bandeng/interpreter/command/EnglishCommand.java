package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Locale;
import lombok.With;
import org.bandeng.dialog.Input;
import org.bandeng.nlu.danger.Hazard;

/**
 * A step of the main loop in English.
 *
 * @param ticket the number of the ticket that gets the words; empty if there is none yet
 * @param words with the place, the category and the priority that the ticket is to get, if any
 * @param hazards the dangers whose advice opens the reply, the leading one first
 * @param score 1 to 5 for a rating
 */
public record EnglishCommand(
        Kind kind,
        String ticket,
        Input.Words words,
        @With List<Hazard> hazards,
        @With int score) implements Command {

    public EnglishCommand(Kind kind, String ticket, Input.Words words) {
        this(kind, ticket, words, List.of(), 0);
    }

    /** What the sender does. */
    public enum Kind {
        GREETING(Verb.START),
        THANKS(Verb.START),
        REPORT(Verb.START),
        ALARM(Verb.RAISE_ALARM),
        /** Supplies or corrects the place or the category. */
        UPDATE(Verb.ADD_DETAIL),
        NOTE(Verb.COMMENT),
        PICTURE(Verb.COMMENT),
        STATUS(Verb.SHOW_STATUS),
        PERSON(Verb.REQUEST_PERSON),
        RATING(Verb.RATE),
        /** Comments on finished work. */
        REMARK(Verb.COMMENT),
        REOPEN(Verb.NOT_FIXED);

        private final Verb verb;

        Kind(Verb verb) {
            this.verb = verb;
        }

        /** Returns what staff see beside the message. */
        public Verb verb() {
            return verb;
        }

        /** Returns the value of the variable {@code english.step}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
