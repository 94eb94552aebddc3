package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.QuestionIds;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;

/** Invariants of every turn: the resident gets a reply and can leave the dialog, and every question has a safe answer. */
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
        String unsafe = brokenBySafeAnswer(scripts, state, variables, fate);
        if (!unsafe.isEmpty()) {
            return unsafe;
        }
        ConversationState waiting = state;
        for (int missed = 0; missed < 60 && waiting.top() != null; missed++) {
            waiting = turn(scripts, waiting, Input.Words.of("嗯哼"), variables, fate)
                    .state();
        }
        return waiting.top() == null ? "" : "who is never understood is kept for ever";
    }

    /** The safe answer must end the question, destroy nothing, and keep an unregistered report in front of the bot or of staff. */
    private static String brokenBySafeAnswer(Scripts scripts, ConversationState state, Variables variables, Fate fate) {
        DialogFrame asking = state.top();
        if (asking == null) {
            return "";
        }
        Turned safe = turn(
                scripts, state, new Input.Command(Input.Command.Type.SAFE_ANSWER, Input.Words.of("")), variables, fate);
        if (new QuestionIds(scripts, safe.state()).waiting().equals(new QuestionIds(scripts, state).waiting())
                && safe.effects().isEmpty()) {
            return "the safe answer does not end the question";
        }
        if (safe.replies().isEmpty()) {
            return "silence after the safe answer";
        }
        if (has(
                safe,
                DialogAction.Withdraw.class,
                DialogAction.Rate.class,
                DialogAction.BindHome.class,
                DialogAction.Reopen.class)) {
            return "the safe answer changes something";
        }
        boolean draft = scripts.of(asking).filter(Script::opensTicket).isPresent()
                && !asking.answers().containsKey("ticket.number");
        boolean kept = has(safe, DialogAction.OpenTicket.class, DialogAction.Join.class, DialogAction.HandOver.class)
                || safe.state().stack().stream()
                        .anyMatch(frame -> frame.opening().equals(asking.opening()));
        return draft && !kept ? "the safe answer loses the report" : "";
    }

    private static boolean has(Turned turned, Class<?>... actions) {
        return turned.effects().stream().anyMatch(effect -> List.of(actions).contains(effect.getClass()));
    }
}
