package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Utility;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/** A command that is about no dialog, ticket or emergency of the sender. */
public sealed interface GeneralCommand extends Command {

    @Override
    default boolean mayDecline() {
        return is(AnswerIfKnown.class, Outage.class, TapRating.class, Work.class, Feature.class, AnswerFeature.class);
    }

    /** Asks the office something. The question's analysis names the script that answers. */
    record Ask(Input.Words question) implements GeneralCommand {}

    /**
     * Answers questions that no other command of the message answers, or passes them on.
     *
     * @param ticket the number of the ticket that gets those without an answer; may be empty
     * @param report the script of the unregistered report that gets them instead; may be empty
     */
    record AnswerQuestions(List<AskedQuestion> questions, String ticket, String report) implements GeneralCommand {

        public boolean isAboutOffice() {
            return questions.stream().anyMatch(question -> question.topic().isAboutOffice());
        }

        public boolean withReport() {
            return !report.isEmpty();
        }

        @Override
        public boolean addsWords() {
            return withReport() || !ticket.isEmpty();
        }
    }

    /** Answers a question from the office's knowledge, and declines if that has no answer. */
    record AnswerIfKnown(String question) implements GeneralCommand {}

    /**
     * Gives the sender's address.
     *
     * @param ticket the number of the report just made, whose assignee should read it; may be empty
     */
    record SetHome(String ticket, Input.Words words) implements GeneralCommand {}

    /** Confirms that the sender has left the community. No guess gives it. */
    record MoveAway() implements GeneralCommand {}

    /** Gives the sender's name, telephone number or both. */
    record SetContact(String name, String phone, String ticket, Input.Words words) implements GeneralCommand {}

    /**
     * Asks about an outage or reports one. The office's notices answer.
     *
     * @param utility null for a list
     * @param place its value is empty if it is not known
     */
    record Outage(Kind kind, @Nullable Utility utility, Candidate place) implements GeneralCommand {

        /** What the notices are wanted for. */
        public enum Kind {
            /** A question. Without a notice, the bot says that there is none. */
            ASK,
            /** A question that only a notice can show to be about an outage. */
            ASK_IF_ANNOUNCED,
            /** A report, which a running notice answers once. */
            REPORT,
            /** The place of a report that is being taken. A running notice ends that report. */
            PLACED,
            /** The notice comes before the usual reply. */
            MENTION,
            /** The notice, or the words that there is none, come before the usual reply. */
            MENTION_OR_DENY,
            LIST,
            /** A question that names no supply. It is about outages only if one concerns the sender. */
            LIST_IF_ANNOUNCED
        }
    }

    /** Asks for a member of staff. */
    record RequestPerson(Input.Words words) implements GeneralCommand {}

    /** Wants the bot again, instead of waiting for staff. */
    record ReturnToBot() implements GeneralCommand {}

    /** Is meant for the member of staff who has the conversation. */
    record MessageToStaff() implements GeneralCommand {}

    /** Asks for all of the sender's tickets. */
    record ListTickets(Input.Words words) implements GeneralCommand {}

    /** Asks for a ticket by a number that is not among the recent ones. */
    record LookUpTicket(String number) implements GeneralCommand {}

    /**
     * Rates a ticket with a button of its survey, however old that is.
     *
     * @param version that of the ticket when the button was sent
     */
    record TapRating(String ticket, int score, int version) implements GeneralCommand {

        private static final TextPattern ID = TextPattern.compile("rate:([0-9]{2,15}):([1-5])(?::([0-9]{1,9}))?");

        /** Reads rate:TICKET:SCORE:VERSION. A button of an earlier release has no version, and rates the latest resolution. */
        public static Optional<TapRating> of(String id) {
            return Optional.of(ID.matcher(id))
                    .filter(Matcher::matches)
                    .map(parts -> new TapRating(
                            parts.group(1),
                            Integer.parseInt(parts.group(2)),
                            parts.group(3) == null ? Integer.MAX_VALUE : Integer.parseInt(parts.group(3))));
        }
    }

    /** Does not want to be asked about the results of the tickets with these numbers. */
    record DeclineSurvey(List<String> tickets) implements GeneralCommand {}

    /** Is angry, but about no ticket. If the words name a problem, their analysis names its script. */
    record Complain(Input.Words words) implements GeneralCommand {

        /** A longer complaint says enough for staff to answer it. */
        public static final int LONGEST_GRUMBLE = 23;

        /** Returns whether it is short and names no place. */
        public boolean isBare() {
            return words.text().length() <= LONGEST_GRUMBLE && !words.place().named();
        }
    }

    /** Says too little to act on. */
    record Unclear(Input.Words words) implements GeneralCommand {}

    /**
     * Fits nothing that the bot knows, so a person must read it.
     *
     * @param notice the reply that says so
     */
    record PassOn(String notice) implements GeneralCommand {

        /** For words that their subject has got already. */
        public static final PassOn BESIDE_NOTE = new PassOn("passed-on-too");

        /** Returns whether nothing is known about the words. Other replies say that they answer a clerk or ask for something. */
        public boolean mayBeChatter() {
            return notice.equals("passed-on") || equals(BESIDE_NOTE);
        }
    }

    /** Holds nothing that the bot can read, such as a link or a placeholder of WeChat. */
    record Unreadable() implements GeneralCommand {}

    /** Gets a fixed text, after which an open question is asked again. */
    record Inform(String notice) implements GeneralCommand {}

    /** Says no to a confirmation. */
    record Deny(Confirmation asked) implements GeneralCommand {}

    /**
     * Answers a confirmation, but not with its exact words.
     *
     * @param tickets the tickets that are still in question
     */
    record AskAgain(Confirmation asked, List<String> tickets) implements GeneralCommand {}

    /**
     * An assignee's command.
     *
     * @param action the value of the variable {@code command} in the script {@code work}
     * @param ticket its number; empty if the sender has named none
     * @param certain whether the words can be nothing but a command, even if no ticket fits
     * @param told what the resident reads instead of the words, which are then internal; empty if the sender has worded it for them
     */
    record Work(String action, String ticket, String words, boolean certain, String told) implements GeneralCommand {

        public Work(String action, String ticket, String words, boolean certain) {
            this(action, ticket, words, certain, "");
        }
    }

    /**
     * Links the sender's WeChat to a staff account.
     *
     * @param code empty if the sender has given none
     */
    record LinkAccount(String code) implements GeneralCommand {}

    /**
     * Runs a command that a feature has registered.
     *
     * @param subject the id of what it is about; 0 if there is none
     * @param otherwise the notice to reply with if it does nothing; empty to try the next reading
     */
    record Feature(String name, Trigger trigger, long subject, String words, String comment, String otherwise)
            implements GeneralCommand {

        /** The command for a sender who says that their last words were no answer, so that those are read again. */
        public static final String NOT_MEANT = "answer-not-meant";

        /** Ends the name of the command that answers a question from the feature's last message, and otherwise declines. */
        public static final String QUESTION = "-question";

        /** Ends the name of the command that takes the words which stay with the feature's last message. */
        public static final String NOTE = "-note";

        /** The command that answers a question which names a topic, although that is no longer the subject. */
        public static final String EARLIER_TOPIC = "topic-earlier";

        /** The command for words that may name the sender's place in an activity or on a duty list. It declines if they do not. */
        public static final String OWN_PLACE = "activity-named";

        /** Its comment if the day alone names nothing, because a ticket may be meant. */
        public static final String BY_NAME = "by-name";

        /** Its comment if the title names nothing either, because a fault may be in a room of that name. */
        public static final String BY_PART = "by-part";

        /** The command for words that may name a job that the sender has taken as a volunteer. */
        public static final String OWN_TASK = "volunteer-named";

        /** Gives words to the message that asked a question. The ending is {@link #QUESTION} or {@link #NOTE}. */
        public static Feature about(ChatQuestion asked, String ending, String words) {
            return new Feature(asked.command() + ending, Trigger.LEARNED, asked.subject(), words, asked.context(), "");
        }

        public Feature(String name, Trigger trigger, String words) {
            this(name, trigger, 0, words, "", "");
        }

        /** It does if it takes words that stay with the feature's last message. */
        @Override
        public boolean addsWords() {
            return name.endsWith(NOTE);
        }

        /** Returns whether it puts a question to the feature's last message. */
        public boolean takesQuestion() {
            return name.endsWith(QUESTION);
        }

        /** How the sender has asked for it. */
        public enum Trigger {
            TAP,
            SCAN,
            /** The wording of an earlier release. */
            ALIAS,
            EXACT,
            /** One of the phrases that the notices list for it. */
            PHRASE,
            LEARNED
        }
    }

    /**
     * Answers a feature's question.
     *
     * @param value the chosen options or the text; empty to ask again
     * @param comment what the sender says besides
     * @param verbatim whether the words are just those of the first option
     */
    record AnswerFeature(ChatQuestion question, String value, String comment, String words, boolean verbatim)
            implements GeneralCommand {

        public static AnswerFeature of(OpenQuestion.OfFeature asked, OptionReader.Match match, String words) {
            boolean verbatim = match.value().equals("1") && new OptionReader(asked).isExactly("1", words);
            return new AnswerFeature(asked.question(), match.value(), match.comment(), words, verbatim);
        }

        /** Answers a question that takes any text. */
        public static AnswerFeature inWords(OpenQuestion.OfFeature asked, String words) {
            return new AnswerFeature(asked.question(), words, asked.question().context(), words, false);
        }
    }
}
