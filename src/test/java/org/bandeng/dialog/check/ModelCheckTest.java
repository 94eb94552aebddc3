package org.bandeng.dialog.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores all conversations with the shipped scripts up to {@link #DEPTH} turns: every start, every type of answer and
 * interruption at each question, and up to three outcomes of each action.
 */
@Tag(Tags.SLOW)
class ModelCheckTest {

    private static final int DEPTH = 6;

    private static final Scripts SCRIPTS =
            DialogFiles.read(Path.of("dialogs").toAbsolutePath()).scripts();
    private static final BranchingVariables BRANCHING = new BranchingVariables(SCRIPTS.all());
    private static final EnvironmentModel ENVIRONMENT = new EnvironmentModel(BRANCHING);
    private static final SampleInputs SAMPLES = new SampleInputs(BRANCHING);
    private static final StateEquivalence EQUIVALENCE = new StateEquivalence(SCRIPTS, BRANCHING);
    private static final Variables FACTS = new Variables(Map.of("office.open", "true", "office.next", "明天9:00"), null);

    private final Set<String> broken = new LinkedHashSet<>();
    private long turns;

    @Test
    void everyTurnGetsAReplyAndEveryDialogCanBeLeft() {
        Set<ConversationState> seen = new HashSet<>(Set.of(ConversationState.EMPTY));
        List<ConversationState> level = List.of(ConversationState.EMPTY);
        for (int depth = 1; depth <= DEPTH; depth++) {
            List<ConversationState> next = new ArrayList<>();
            for (ConversationState state : level) {
                for (Input input : inputs(state)) {
                    for (ConversationState after : after(state, input)) {
                        if (seen.add(after)) {
                            next.add(after);
                        }
                    }
                }
            }
            level = next;
        }

        System.out.printf("model check: depth %d, %d states, %d turns%n", DEPTH, seen.size(), turns);
        assertThat(broken).isEmpty();
        assertThat(seen.size()).isGreaterThan(1_000);
    }

    private Set<ConversationState> after(ConversationState state, Input input) {
        Set<ConversationState> after = new LinkedHashSet<>();
        // An action has only a few distinct outcomes. Run n uses the n-th outcome of each action.
        for (int fate = 0; fate < 3; fate++) {
            int chosen = fate;
            DialogInvariants.Fate outcome = action -> outcome(action, chosen);
            DialogInvariants.Turned turned = DialogInvariants.turn(SCRIPTS, state, input, FACTS, outcome);
            turns++;
            add(DialogInvariants.brokenBy(turned, input), state);
            ConversationState same = EQUIVALENCE.canonical(turned.state());
            if (after.add(same)) {
                add(DialogInvariants.brokenIn(SCRIPTS, same, FACTS, outcome), same);
            }
            if (turned.effects().isEmpty()) {
                break;
            }
        }
        return after;
    }

    private static Input.Outcome outcome(DialogAction action, int chosen) {
        List<Input.Outcome> outcomes = ENVIRONMENT.outcomes(action);
        return outcomes.get(chosen % outcomes.size());
    }

    private void add(String what, ConversationState state) {
        DialogFrame top = state.top();
        if (!what.isEmpty()) {
            broken.add(what + (top == null ? "" : " in " + top.dialog() + ":" + top.at()));
        }
    }

    private static List<Input> inputs(ConversationState state) {
        List<Input> inputs = new ArrayList<>();
        DialogFrame top = state.top();
        if (top == null) {
            SCRIPTS.all().stream()
                    .filter(script -> !script.head().examples().isEmpty())
                    .forEach(script -> {
                        inputs.add(words(script.head().examples().get(0), script.name(), ""));
                    });
            SCRIPTS.all().stream()
                    .flatMap(script -> script.head().starts().stream().sorted().limit(1))
                    .forEach(start -> inputs.add(Input.Words.of(start)));
        } else {
            Script script = SCRIPTS.named(top.dialog()).orElseThrow();
            inputs.addAll(SAMPLES.forStep(script.steps().get(top.at()), top));
        }
        inputs.add(words("对了，车位也被占了", "parking", ""));
        inputs.add(words("冒烟了", "", "fire"));
        for (String words : List.of("取消", "帮助", "查进度", "继续", "谢谢", "不对，是别的", "人工", "机器人")) {
            inputs.add(Input.Words.of(words));
        }
        inputs.add(Input.Event.of("voice", Map.of("inside", String.valueOf(top != null))));
        inputs.add(Input.Event.of("unsupported"));
        inputs.add(new Input.Picture("7"));
        return inputs;
    }

    private static Input.Words words(String words, String script, String alarm) {
        return new Input.Words(words, new MessageAnalysis(PlaceMatch.NOWHERE, null, script, alarm));
    }
}
