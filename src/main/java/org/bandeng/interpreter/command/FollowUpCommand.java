package org.bandeng.interpreter.command;

import java.time.LocalDateTime;
import java.util.Map;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.jspecify.annotations.Nullable;

/** A command about a ticket that the sender has reported or follows. */
public sealed interface FollowUpCommand extends Command {

    /** The replies that depend only on the type. */
    Map<Class<?>, String> REPLIES = Map.ofEntries(
            Map.entry(ShowStatus.class, "choice"),
            Map.entry(Restore.class, "choice"),
            Map.entry(Urge.class, "urge"),
            Map.entry(Complain.class, "complain"),
            Map.entry(RaisePriority.class, "today"),
            Map.entry(Relocate.class, "correct"),
            Map.entry(Fixed.class, "done"),
            Map.entry(NotFixed.class, "undone"),
            Map.entry(Withdraw.class, "cancel"),
            Map.entry(Rate.class, "mark"));

    KnownTicket ticket();

    Input.Words words();

    /** Returns the value of the variable {@code reply} in the script {@code follow-up}, or of {@code asks} in {@code ticket-question}. */
    default String reply() {
        return REPLIES.getOrDefault(getClass(), "words");
    }

    @Override
    default boolean addsWords() {
        return isNote() || reply().equals("complain") || reply().equals("question");
    }

    /**
     * Adds the words to the ticket.
     *
     * @param reply {@code words}, {@code visit-time}, {@code anonymous} or {@code picture}
     */
    record Comment(KnownTicket ticket, String reply, Input.Words words) implements FollowUpCommand {

        public static Comment plain(KnownTicket ticket, Input.Words words) {
            return new Comment(ticket, "words", words);
        }

        @Override
        public boolean isNote() {
            return reply.equals("words") || reply.equals("detail");
        }
    }

    /**
     * Asks about the job.
     *
     * @param reply {@code registered}, {@code when}, {@code who}, {@code cost}, {@code be-at-home}, {@code notify},
     *     {@code privacy} or {@code question}
     */
    record AskAbout(KnownTicket ticket, String reply, Input.Words words) implements FollowUpCommand {}

    /**
     * Takes a step in agreeing on a visit. The assignee sends it too.
     *
     * @param time the time that a proposal names; null for the other steps
     * @param certain whether the words are clear enough to undo an agreed time
     */
    record Schedule(KnownTicket ticket, Step step, @Nullable Period time, boolean certain, Input.Words words)
            implements FollowUpCommand {

        /** What the sender does. */
        public enum Step {
            PROPOSE,
            AGREE,
            DECLINE,
            CANCEL,
            ASK
        }

        /** A moment has the same start and end. */
        public record Period(LocalDateTime start, LocalDateTime end) {}

        @Override
        public String reply() {
            return step == Step.ASK ? "when" : "visit-time";
        }
    }

    /** Asks how far the ticket is. */
    record ShowStatus(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Asks for speed. */
    record Urge(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Is angry about how the ticket is handled. */
    record Complain(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Says that the problem has got worse and cannot wait for the next working day. */
    record RaisePriority(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Moves the ticket to the place in the words' analysis. */
    record Relocate(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /**
     * Corrects what is wrong.
     *
     * @param script the new category; empty if only the ticket's text changes
     */
    record Recategorize(KnownTicket ticket, String script, Input.Words words) implements FollowUpCommand {
        @Override
        public String reply() {
            return script.isEmpty() ? "reworded" : "category";
        }
    }

    /** Says that the problem is gone. */
    record Fixed(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /**
     * Says that the problem is still there, or is back.
     *
     * @param sure whether a finished ticket is reopened without a question
     */
    record NotFixed(KnownTicket ticket, boolean sure, Input.Words words) implements FollowUpCommand {
        public NotFixed(KnownTicket ticket, Input.Words words) {
            this(ticket, false, words);
        }
    }

    /** Calls the job off. */
    record Withdraw(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Takes a withdrawal back. */
    record Restore(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /**
     * Rates the result, or corrects the rating.
     *
     * @param score 1 to 5; 0 to ask for it
     * @param stated whether the words name the score, so that it is no guess
     * @param remark what the sender says besides; may be empty
     */
    record Rate(KnownTicket ticket, int score, boolean stated, String remark, Input.Words words)
            implements FollowUpCommand {
        public Rate withoutScore() {
            return new Rate(ticket, 0, false, remark, words);
        }
    }

    /** Says that the report which the bot is taking was only more about this ticket. */
    record SameProblem(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}

    /** Says that another ticket of the sender is about the same matter as this one, which stays. */
    record Merge(KnownTicket ticket, KnownTicket duplicate, Input.Words words) implements FollowUpCommand {}

    /** Says that the neighbour's ticket is not the sender's problem. */
    record OtherProblem(KnownTicket ticket, Input.Words words) implements FollowUpCommand {}
}
