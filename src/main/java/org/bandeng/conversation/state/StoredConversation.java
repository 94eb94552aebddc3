package org.bandeng.conversation.state;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import lombok.With;
import org.bandeng.conversation.answer.GivenAnswers;
import org.bandeng.dialog.ConversationState;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.jspecify.annotations.Nullable;

/**
 * The state of a conversation that is stored between turns.
 *
 * @param version the format version; a state with an unknown version is dropped, with its unfinished dialogs
 * @param dialogState the open dialogs
 * @param pendingMessageId the id of the message that the pending question replies to; 0 if no question is pending
 * @param askedAt when that question was asked; null if no question is pending
 * @param holdingReplyAt when the resident first got a holding reply since staff last wrote; null if never
 * @param question the resident's question that was just answered; empty after any other message
 * @param shown the numbers of the tickets just listed; empty after any other message
 * @param emergency the reported emergency; null if there is none
 * @param confirmation the guess that the resident was just asked about; null if there is none
 * @param answers the answers that the resident has got lately; null if there are none
 * @param lastQuestion the hash code of the question with which the last reply ended; null if it asked nothing
 * @param asked the ids of the questions that are still unanswered, once for each time that they were asked
 * @param subject what the last message was about; null if it had no subject
 * @param passedOnAt when the bot last handed words over without being asked to; null if it has not, or was asked to since
 * @param estate null unless there are several estates, and the resident has named one
 * @param danger null unless the resident has lately been asked about danger
 * @param lastReply null if there has been none
 */
public record StoredConversation(
        int version,
        @With ConversationState dialogState,
        long pendingMessageId,
        @Nullable Instant askedAt,
        @With @Nullable Instant holdingReplyAt,
        List<String> shown,
        String question,
        @With @Nullable Emergency emergency,
        @With @Nullable Confirmation confirmation,
        @With @Nullable GivenAnswers answers,
        @With @Nullable Integer lastQuestion,
        @With List<String> asked,
        @With @Nullable StoredSubject subject,
        @With @Nullable Instant passedOnAt,
        @With @Nullable StoredEstate estate,
        @With @Nullable StoredDanger danger,
        @With @Nullable StoredReply lastReply) {

    /**
     * An emergency that a resident reported.
     *
     * @param ticket the ticket number
     * @param alarm the kind of emergency
     * @param calledOffAt when the resident retracted it; null if they have not or it has recurred
     * @param said the hash codes of the sentences of advice that they have got
     */
    public record Emergency(
            String ticket,
            String alarm,
            Instant since,
            @With @Nullable Instant calledOffAt,

            @With List<Integer> said) {

        public Emergency {
            // It is missing in states that an earlier version stored.

            said = said == null ? List.of() : List.copyOf(said);
        }

        public Emergency(String ticket, String alarm, Instant since, @Nullable Instant calledOffAt) {
            this(ticket, alarm, since, calledOffAt, List.of());
        }

        /** Returns whether a message at this time may still be about the emergency. */
        public boolean isRecent(Instant now) {
            return !since.plus(Situation.Emergency.SAME_TALK).isBefore(now);
        }
    }

    public static final int VERSION = 4;

    /** The state without any open dialog. */
    public static final StoredConversation EMPTY = new StoredConversation(
            VERSION,
            ConversationState.EMPTY,
            0,
            null,
            null,
            List.of(),
            "",
            null,
            null,
            null,
            null,
            List.of(),
            null,
            null,
            null,
            null,
            null);

    public StoredConversation {
        shown = List.copyOf(shown);
        // It is missing in states that an earlier version stored.
        asked = asked == null ? List.of() : List.copyOf(asked);
    }

    /** Returns whether there is nothing to store. */
    public boolean isEmpty() {
        return dialogState.isEmpty()
                && holdingReplyAt == null
                && shown.isEmpty()
                && question.isEmpty()
                && emergency == null
                && confirmation == null
                && answers == null
                && lastQuestion == null
                && subject == null
                && passedOnAt == null
                && estate == null
                && danger == null
                && lastReply == null;
    }

    /** Returns the answers that the resident still has in sight. */
    public GivenAnswers answersGiven(Instant now) {
        return answers != null && answers.isRecent(now) ? answers : GivenAnswers.NONE;
    }

    /** Returns the last reply, if it belongs to the present conversation. */
    public StoredReply recentReply(Instant now) {
        return lastReply != null && lastReply.isRecent(now) ? lastReply : StoredReply.NONE;
    }

    /** Returns whether the resident has recently reported an emergency and has not called it off. */
    public boolean isInEmergency(Instant now) {
        return emergency != null && emergency.calledOffAt == null && emergency.isRecent(now);
    }

    /** Returns whether a bare yes would raise an alarm. */
    public boolean asksAboutDanger() {
        return confirmation != null && confirmation.kind() == Confirmation.Kind.DANGER;
    }

    /** Returns the kinds of emergency that the question about danger has covered in this talk; empty if it has not been asked. */
    public Set<String> dangersAsked(Instant now) {
        return danger != null && danger.isRecent(now) ? danger.kinds() : Set.of();
    }

    /** Returns the state after the question about danger has covered further kinds of emergency. */
    public StoredConversation askedAbout(Set<String> kinds, Instant now) {
        Set<String> all = new HashSet<>(dangersAsked(now));
        all.addAll(kinds);
        return withDanger(new StoredDanger(all, now));
    }

    /** Returns the state after a run of the dialog engine. */
    public StoredConversation afterTurn(
            ConversationState next, long message, Instant now, List<String> nowShown, String answered) {
        boolean waiting = next.top() != null;
        return new StoredConversation(
                VERSION,
                next,
                waiting ? message : 0,
                waiting ? now : null,
                holdingReplyAt,
                nowShown,
                answered,
                emergency,
                confirmation,
                answers != null && answers.isRecent(now) ? answers : null,
                lastQuestion,
                asked,
                subject,
                passedOnAt,
                estate,
                danger != null && danger.isRecent(now) ? danger : null,
                lastReply);
    }

    /** Returns the state with the emergency of a ticket, which may have been lost or have grown old. */
    public StoredConversation about(KnownTicket alarm, Instant now) {
        return emergency != null && emergency.ticket.equals(alarm.number()) && emergency.isRecent(now)
                ? this
                : withEmergency(
                        new Emergency(alarm.number(), alarm.triage().hazard().kind(), now, null));
    }

    public StoredConversation withoutTop() {
        return withDialogState(dialogState.withoutTop());
    }

    /**
     * Returns a copy with the emergency retracted or reinstated.
     *
     * @param at when the resident retracted it; null if it continues
     */
    public StoredConversation withCalledOffAt(@Nullable Instant at) {
        return emergency == null ? this : withEmergency(emergency.withCalledOffAt(at));
    }
}
