package org.bandeng.interpreter;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A clause in which a resident wants to know something. */
public record AskedQuestion(String words, Topic topic) {

    /** What is asked. */
    public enum Topic {
        /** Whether a person or a program answers. */
        BOT,
        WHO_MAY_REPORT,
        TELEPHONE,
        ADDRESS,
        HOURS,
        COST,
        BE_AT_HOME,
        PRIVACY,
        NOTIFY,
        WHO,
        WHEN,
        /** Whether the ticket exists, and how far it is. */
        REGISTERED,
        /** Anything else about the job. */
        OTHER,
        /** Something that is not about a job. */
        GENERAL;

        /** Returns the name in scripts and labelled turns, such as {@code be-at-home}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns whether the program's own settings answer it. */
        public boolean isAboutOffice() {
            return compareTo(HOURS) <= 0;
        }

        public boolean isDetailOfOffice() {
            return this == TELEPHONE || this == ADDRESS || this == HOURS;
        }

        /** Returns whether the script {@code ticket-question} answers it. */
        public boolean isScripted() {
            return !isAboutOffice() && compareTo(OTHER) < 0;
        }

        /** Returns whether a ticket's status answers it. */
        public boolean isAboutProgress() {
            return this == WHEN || this == REGISTERED;
        }
    }

    /** Returns the words of several questions as one text. */
    public static String join(List<AskedQuestion> questions) {
        return questions.stream().map(AskedQuestion::words).collect(Collectors.joining(" "));
    }
}
