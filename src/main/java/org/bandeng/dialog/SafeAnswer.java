package org.bandeng.dialog;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bandeng.dialog.slot.PlaceSlot;

/**
 * Ends a script's question that the resident has not answered. The script goes on without the answer where that can do no harm. Any
 * other question goes to staff, because an empty answer could rate a ticket, end a job or drop the resident's words.
 */
record SafeAnswer(Scripts scripts, TurnState turn, DialogStackRunner runner) {

    /** Ends the waiting question. The words, which may be empty, stay with the report. */
    void take(Input.Words words, Script script, DialogFrame top) {
        if (top.at() >= script.steps().size() || !mayGoOn(script, top)) {
            turn.giveUp();
            return;
        }
        turn.note(script.nameOf(top.at()) + " = ∅", EngineResult.Note.MISSED);
        turn.replaceTop(
                script.steps().get(top.at()) instanceof Step.Ask
                        ? AnswerHandler.skipped(script, top).withOffered(List.of())
                        : top.at(top.at() + 1));
        turn.replaceAll(
                frame -> frame.called() || turn.opensTicket(frame) ? AnswerHandler.withDetail(frame, words) : frame);
        runner.run(null);
    }

    private boolean mayGoOn(Script script, DialogFrame top) {
        if (script.steps().get(top.at()) instanceof Step.Ask ask) {
            Question question = ask.question();
            // Without its ticket, a remark would reach nobody.
            if (question.optional() && !question.kind().name().equals("ticket")) {
                return script.steps().stream()
                        .skip(top.at())
                        .noneMatch(step ->
                                step instanceof Step.Perform perform && perform.action() == Step.Action.WITHDRAW);
            }
            if (question.kind() instanceof PlaceSlot && script.opensTicket()) {
                return true;
            }
        }
        return !(script.isFallback() && top.opening().text().isBlank()) && isSureToRegister();
    }

    /** A called script may leave the registering to its caller. */
    private boolean isSureToRegister() {
        List<DialogFrame> frames = turn.frames();
        for (int i = frames.size() - 1; i >= 0; i--) {
            DialogFrame frame = frames.get(i);
            if (scripts.of(frame)
                    .filter(script -> registers(script, frame.at()))
                    .isPresent()) {
                return true;
            }
            if (!frame.called()) {
                break;
            }
        }
        return false;
    }

    /** Returns whether every path from a step leads to a ticket, and does nothing else before. */
    private boolean registers(Script script, int from) {
        Set<Integer> seen = new HashSet<>();
        Deque<Integer> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            int at = open.pop();
            Step step = at < script.steps().size() ? script.steps().get(at) : new Step.End();
            if (!seen.add(at) || isRegistration(step, script)) {
                continue;
            }
            if (step instanceof Step.Branch branch) {
                open.addAll(List.of(at + 1, branch.otherwise()));
            } else if (step instanceof Step.Jump jump) {
                open.add(jump.target());
            } else if (changesNothing(step)) {
                open.add(at + 1);
            } else {
                return false;
            }
        }
        return true;
    }

    /** Where an answer decides whether a report is urgent, a missing one must not decide against it. */
    private boolean isRegistration(Step step, Script script) {
        if (step instanceof Step.OpenTicket open) {
            return !open.urgent() || script.isForEvent("emergency");
        }
        return (step instanceof Step.Perform perform && perform.action() == Step.Action.JOIN)
                || (step instanceof Step.Call call
                        && scripts.target(call.dialog())
                                .filter(called -> registers(called, 0))
                                .isPresent());
    }

    private static boolean changesNothing(Step step) {
        return step instanceof Step.Say
                || step instanceof Step.Ask
                || step instanceof Step.AskAll
                || step instanceof Step.Confirm
                || step instanceof Step.Set
                || step instanceof Step.FindSimilar
                || step instanceof Step.Call;
    }
}
