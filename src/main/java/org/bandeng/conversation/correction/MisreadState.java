package org.bandeng.conversation.correction;

import java.util.List;
import java.util.Objects;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.conversation.state.StoredSubject;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Confirmation;
import org.jspecify.annotations.Nullable;

/**
 * Takes out of a conversation what the wrong reading of a message has left there. Questions about danger always stay.
 *
 * @param text the normalized text of the message
 */
public record MisreadState(InterpretedMessage message, String text) {

    /** Returns the state without the dialog that the message began, its queued reports and the question about it. */
    public StoredConversation removeFrom(StoredConversation state) {
        ConversationState dialogs = state.dialogState();
        while (state.pendingMessageId() == message.id() && isBegunByMessage(dialogs.top())) {
            dialogs = dialogs.withoutTop();
        }
        List<Input.Words> queued =
                dialogs.queued().stream().filter(words -> !isPart(words)).toList();
        StoredSubject subject = state.subject();
        Confirmation asked = state.confirmation();
        boolean obsolete =
                asked != null && asked.messageId() == message.id() && asked.kind() != Confirmation.Kind.DANGER;
        return state.afterTurn(
                        new ConversationState(dialogs.stack(), queued, dialogs.paused(), dialogs.turns()),
                        state.pendingMessageId(),
                        Objects.requireNonNullElse(state.askedAt(), message.at()),
                        state.shown(),
                        state.question())
                .withConfirmation(obsolete ? null : asked)
                .withSubject(subject != null && subject.otherMatter().equals(text) ? null : subject);
    }

    private boolean isBegunByMessage(@Nullable DialogFrame frame) {
        return frame != null && isPart(frame.opening()) && !frame.answers().containsKey("alarm");
    }

    private boolean isPart(Input.Words words) {
        return !words.text().isEmpty() && text.contains(words.text());
    }
}
