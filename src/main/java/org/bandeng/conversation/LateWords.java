package org.bandeng.conversation;

import java.util.List;
import java.util.Optional;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;

/**
 * The rules for a transcript that arrives after its turn. It must not answer a question that its speaker had not seen.
 *
 * @param alarming whether the words tell of a danger by themselves
 */
record LateWords(String text, boolean alarming) {

    /** Identifies the question that a bare yes would answer; empty if there is none. */
    static String openQuestion(StoredConversation state) {
        DialogFrame top = state.dialogState().top();
        Confirmation asked = state.confirmation();
        if (asked != null) {
            // Any other confirmation has ended with the reply to the recording.
            return asked.kind() == Confirmation.Kind.DANGER ? "danger:" + asked.messageId() : "";
        }
        return top == null
                ? ""
                : top.dialog() + ":" + top.at() + ":" + top.opening().text().hashCode();
    }

    static Optional<Confirmation> dangerQuestion(StoredConversation state) {
        return Optional.ofNullable(state.confirmation())
                .filter(asked ->
                        asked.kind() == Confirmation.Kind.DANGER || asked.kind() == Confirmation.Kind.STILL_DANGER);
    }

    static boolean confirmsDanger(String text, StoredConversation state, NotificationTexts texts) {
        return dangerQuestion(state).isPresent() && YesNo.toDanger(text, texts) == YesNo.YES;
    }

    /** Returns whether the words still mean what they did when {@code question} was open. A place does, but a yes or a number may not. */
    boolean fit(String question, StoredConversation state) {
        boolean needsQuestion = YesNo.inOwnWords(text).isAnswer() || AnswerPatterns.ordinal(text) > 0;
        return (!question.isEmpty() && question.equals(openQuestion(state)))
                || (!needsQuestion && state.confirmation() == null);
    }

    /** Returns a situation without questions. An emergency stays only for words of danger, so that a lamp's place does not move a fire. */
    Situation apartFrom(Situation present) {
        return new Situation(
                present.scripts(),
                present.texts(),
                new Situation.Sender(present.sender().staff(), false),
                ConversationState.EMPTY,
                List.of(),
                present.tickets().stream()
                        .filter(ticket -> alarming || !ticket.urgent())
                        .toList(),
                alarming ? present.emergency() : null,
                "",
                null);
    }

    static boolean isDanger(Plan plan) {
        return plan.likely().has(EmergencyCommand.RaiseAlarm.class, EmergencyCommand.UpdateEmergency.class)
                || plan.likely().asks(Confirmation.Kind.DANGER);
    }

    /** A report may stand behind a decision that can decline, such as the search for an announced outage. */
    static boolean isNewReport(Plan plan, ConversationState open) {
        return plan.decisions().stream()
                .flatMap(decision -> decision.each(DialogCommand.Start.class))
                .anyMatch(start -> start.startsReport(plan.situation()) && !repeats(start, open));
    }

    /** The sender was asked to type the report, so an unfinished one of the same kind is taken to be this one. */
    private static boolean repeats(DialogCommand.Start start, ConversationState open) {
        return open.stack().stream().anyMatch(frame -> frame.dialog().equals(start.script()));
    }
}
