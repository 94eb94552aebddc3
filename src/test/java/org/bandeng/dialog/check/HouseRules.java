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

/** What must hold after every turn, whatever a resident does: there is an answer, and there is a way out. */
final class HouseRules {

    private static final int MAX_EFFECTS = 30;

    private HouseRules() {}

    /** Chooses what comes of an effect. */
    interface Fate {
        Input.Outcome of(DialogAction action);
    }

    /** A turn with its effects carried out. */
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

    /** What is wrong with a turn; empty: nothing. */
    static String brokenBy(Turned turned, Input input) {
        return turned.replies().isEmpty() && !(input instanceof Input.Silence) ? "silence after " + input : "";
    }

    /** What is wrong with a state in which the resident now is; empty: nothing. */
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
