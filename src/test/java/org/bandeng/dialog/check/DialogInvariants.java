package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;

/** Invariants of every turn: the resident gets a reply and can leave the dialog. */
final class DialogInvariants {

    private static final int MAX_EFFECTS = 30;

    private DialogInvariants() {}

    /** Chooses the outcome of a dialog action. */
    interface Fate {
        Input.Outcome of(DialogAction action);
    }

    /** The result of a turn after its actions were executed. */
    record Turned(ConversationState state, List<String> replies, List<DialogAction> effects) {}

    static Turned turn(Scripts scripts, ConversationState from, Input input, Variables variables, Fate fate) {
        List<String> replies = new ArrayList<>();
        List<DialogAction> effects = new ArrayList<>();
        ConversationState state = from;
        Input next = input;
        while (next != null) {
            EngineResult result = DialogEngine.turn(scripts, state, next, variables);
            state = result.state();
            replies.addAll(result.replies());
            DialogAction action = result.effect();
            next = action == null ? null : fate.of(action);
            if (action != null) {
                effects.add(action);
            }
            if (effects.size() > MAX_EFFECTS) {
                throw new AssertionError("There is no end to the effects of " + input);
            }
        }
        return new Turned(state, replies, effects);
    }

    /** Describes the invariant that the turn violates, or returns an empty string. */
    static String brokenBy(Turned turned, Input input) {
        return turned.replies().isEmpty() && !(input instanceof Input.Silence) ? "silence after " + input : "";
    }

    /** Describes the invariant that the state violates, or returns an empty string. */
    static String brokenIn(Scripts scripts, ConversationState state, Variables variables, Fate fate) {
        Turned person = turn(scripts, state, Input.Words.of("人工"), variables, fate);
        if (person.effects().stream().noneMatch(DialogAction.HandOver.class::isInstance)) {
            return "no person comes when asked for";
        }
        ConversationState waiting = state;
        for (int missed = 0; missed < 60 && waiting.top() != null; missed++) {
            waiting = turn(scripts, waiting, Input.Words.of("嗯哼"), variables, fate)
                    .state();
        }
        return waiting.top() == null ? "" : "who is never understood is kept for ever";
    }
}
