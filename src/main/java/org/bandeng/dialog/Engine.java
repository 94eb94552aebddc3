package org.bandeng.dialog;

import java.util.Optional;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.TextSlot;

/**
 * Runs conversations: {@code (scripts, state, input, facts) → (state, replies, effect)}, the same for the same arguments,
 * always.
 *
 * <p>A run ends at a question, at an {@link DialogAction} that somebody else must carry out, or when nothing is under way.
 */
public final class Engine {

    private Engine() {}

    /** Takes one turn. */
    public static Result turn(Scripts scripts, ConversationState state, Input input, Variables variables) {
        DialogStackRunner stackRunner =
                new DialogStackRunner(scripts, state, variables, !(input instanceof Input.Outcome));
        stackRunner.handle(input);
        return stackRunner.result();
    }

    /** Asks again what waits for an answer, after something else was said. */
    public static Result repeat(Scripts scripts, ConversationState state, Variables variables) {
        DialogStackRunner stackRunner = new DialogStackRunner(scripts, state, variables, true);
        stackRunner.repeat();
        return stackRunner.result();
    }

    /**
     * The id of the place that the conversation speaks of already, in whose light 2单元 alone makes sense; empty: none.
     */
    public static String placeInMind(Scripts scripts, ConversationState state) {
        DialogFrame top = state.top();
        if (top == null) {
            return "";
        }
        return scripts.of(top).stream()
                .flatMap(Script::questions)
                .filter(question -> question.kind() instanceof PlaceSlot)
                .findFirst()
                .map(question -> top.answers()
                        .getOrDefault(
                                ScriptRunner.coarse(question.slot()),
                                top.answers().getOrDefault(question.slot(), Answer.NOTHING))
                        .value())
                .orElse("");
    }

    /**
     * What the resident began with, if they are being asked what they mean by it: the answer makes sense together with that. Empty: they
     * are not.
     */
    public static String openedVaguely(Scripts scripts, ConversationState state) {
        DialogFrame top = state.top();
        boolean asksForWords = waiting(scripts, state)
                .filter(question -> question.kind() instanceof TextSlot)
                .isPresent();
        return top == null || !asksForWords
                ? ""
                : scripts.of(top)
                        .filter(script -> DialogStackRunner.isOpenTo(script, top))
                        .map(script -> top.opening().text())
                        .orElse("");
    }

    /** The question that waits for the resident; empty: none. */
    public static Optional<Question> waiting(Scripts scripts, ConversationState state) {
        DialogFrame top = state.top();
        return top == null
                ? Optional.empty()
                : scripts.of(top)
                        .filter(script -> top.at() < script.steps().size())
                        .map(script -> script.steps().get(top.at()))
                        .filter(Step.Ask.class::isInstance)
                        .map(step -> ((Step.Ask) step).question());
    }

    /** Whether the words are what the waiting question asks for, and not merely kept instead of it. */
    public static boolean answers(Scripts scripts, ConversationState state, Input.Words words) {
        return new DialogStackRunner(scripts, state, Variables.NONE, false).isPlainAnswer(words);
    }
}
