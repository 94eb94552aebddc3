package org.bandeng.dialog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one resident's conversation, stored between turns.
 *
 * @param stack the open dialogs, with the waiting one last; each interrupted the previous one or was called by it
 * @param queued the queued requests, oldest first; they start when the stack is empty
 * @param paused the paused dialogs, latest last
 * @param turns the number of turns so far, used to rotate prompt variants
 */
public record ConversationState(List<DialogFrame> stack, List<Input.Words> queued, List<Draft> paused, int turns) {

    /** The state with no open dialog. */
    public static final ConversationState EMPTY = new ConversationState(List.of(), List.of(), List.of(), 0);

    public ConversationState {
        stack = List.copyOf(stack);
        queued = List.copyOf(queued);
        paused = List.copyOf(paused);
    }

    /** Returns the dialog that waits for the resident, or null. */
    public @Nullable DialogFrame top() {
        return stack.isEmpty() ? null : stack.get(stack.size() - 1);
    }

    /** Returns a copy without the top dialog. */
    public ConversationState withoutTop() {
        return stack.isEmpty()
                ? this
                : new ConversationState(stack.subList(0, stack.size() - 1), queued, paused, turns);
    }

    /** Whether there is nothing to store. */
    public boolean isEmpty() {
        return stack.isEmpty() && queued.isEmpty() && paused.isEmpty();
    }

    /** A paused dialog, with the dialogs that it called. */
    public record Draft(List<DialogFrame> stack) {
        public Draft {
            stack = List.copyOf(stack);
        }

        /** Returns the name of the script that the resident started. */
        public String dialog() {
            return stack.get(0).dialog();
        }
    }
}
