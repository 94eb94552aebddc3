package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.Variable;

/**
 * Keeps the state space finite. States are equivalent if they differ only in the turn count, the paused dialogs or answers that
 * no condition reads.
 */
final class StateEquivalence {

    private final Scripts scripts;
    private final BranchingVariables branching;

    StateEquivalence(Scripts scripts, BranchingVariables branching) {
        this.scripts = scripts;
        this.branching = branching;
    }

    /** Returns the state without its irrelevant details. */
    ConversationState canonical(ConversationState state) {
        return new ConversationState(
                state.stack().stream().map(this::normalize).toList(), state.asides(), List.of(), 0);
    }

    private DialogFrame normalize(DialogFrame state) {
        Script of = scripts.named(state.dialog()).orElseThrow();
        Map<String, Answer> answers = new HashMap<>();
        state.answers().forEach((name, answer) -> answers.put(name, normalize(name, answer, of)));
        return new DialogFrame(
                state.dialog(),
                state.revision(),
                state.called(),
                state.at(),
                state.tries(),
                state.laps(),
                openingOf(state, of),
                answers,
                state.offered(),
                new ArrayList<>(new LinkedHashSet<>(state.trail())),
                state.floor());
    }

    /** Drops the analysis of the opening message once the place is known, unless a condition reads {@code located}. */
    private Input.Words openingOf(DialogFrame state, Script of) {
        boolean placed = of.questions()
                .filter(question -> question.kind().name().equals("place"))
                .allMatch(question -> state.answers().containsKey(question.slot()));
        return placed && !branching.affectsBranching("located")
                ? Input.Words.of(state.opening().text())
                : state.opening();
    }

    private Answer normalize(String name, Answer answer, Script of) {
        boolean house = Variable.of(name).isPresent();
        ValueType valueType =
                of.question(name).map(question -> question.kind().type()).orElse(ValueType.TEXT);
        if (name.startsWith("#") || (house && !name.equals("note")) || valueType != ValueType.TEXT) {
            return answer;
        }
        if (answer.value().isEmpty() || branching.literals(name).contains(answer.value())) {
            return branching.affectsBranching(name) ? answer : new Answer("", EnvironmentModel.fillerText(60));
        }
        return new Answer(branching.affectsBranching(name) ? "x" : "", EnvironmentModel.fillerText(60));
    }
}
