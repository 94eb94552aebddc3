package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.StandardReplies;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.yaml.Problem;

/** Checks the relations between scripts: cycles, conflicting triggers and the exits that every question relies on. */
final class ScriptGraph {

    /** Events that need start phrases. Otherwise residents could not leave a question or reach staff. */
    static final List<String> EXITS = List.of("person", "cancel", "help", "progress");

    private final Scripts scripts;
    private final Consumer<Problem> problems;

    ScriptGraph(Scripts scripts, Consumer<Problem> problems) {
        this.scripts = scripts;
        this.problems = problems;
    }

    void check() {
        checkCycles();
        checkExits();
        scripts.all().forEach(this::checkShadowedOptions);
        checkDuplicateTriggers();
    }

    /** Reports unbounded cycles between scripts, which would ask or call for ever. */
    private void checkCycles() {
        for (Script script : scripts.all()) {
            for (int i = 0; i < script.steps().size(); i++) {
                String target = unbounded(script.steps().get(i));
                if (!target.isEmpty() && leadsTo(target, script.name(), new HashSet<>())) {
                    boolean call = script.steps().get(i) instanceof Step.Call;
                    problem(
                            script,
                            i,
                            call
                                    ? "\"call: %s\" leads back here and would never end; take out one of the calls"
                                            .formatted(target)
                                    : "\"go to: %s\" leads back here, so residents could be asked without end; add \"at most\" to it, or end here"
                                            .formatted(target));
                }
            }
        }
    }

    private static String unbounded(Step step) {
        if (step instanceof Step.GoTo goTo) {
            return goTo.atMost() == 0 ? goTo.dialog() : "";
        }
        return step instanceof Step.Call call ? call.dialog() : "";
    }

    private boolean leadsTo(String from, String goal, Set<String> visited) {
        if (from.equals(goal)) {
            return true;
        }
        return visited.add(from)
                && scripts.named(from).stream()
                        .flatMap(script -> script.steps().stream())
                        .map(ScriptGraph::unbounded)
                        .anyMatch(next -> !next.isEmpty() && leadsTo(next, goal, visited));
    }

    private void checkExits() {
        for (String event : EXITS) {
            scripts.forEvent(event).ifPresent(script -> {
                if (script.head().starts().isEmpty() || !script.head().interrupts()) {
                    problem(
                            script,
                            0,
                            "no question has a way out to this script: \"on: %s\" needs \"start\" words and \"interrupts: true\""
                                    .formatted(event));
                }
            });
        }
        requireAction("person", Step.Action.HAND_OVER, "hand over");
        scripts.forEvent("cancel")
                .filter(script -> script.steps().stream().noneMatch(Step.Cancel.class::isInstance))
                .ifPresent(script ->
                        problem(script, 0, "who cancels is not let go: this script needs the step \"cancel\""));
    }

    private void requireAction(String event, Step.Action action, String step) {
        scripts.forEvent(event)
                .filter(script -> script.steps().stream()
                        .noneMatch(each -> each instanceof Step.Perform perform && perform.action() == action))
                .ifPresent(script -> problem(
                        script,
                        0,
                        "who asks for a person gets none: this script needs the step \"%s\"".formatted(step)));
    }

    /** Reports options that a command or an interrupting script would intercept. */
    private void checkShadowedOptions(Script script) {
        for (int i = 0; i < script.steps().size(); i++) {
            if (script.steps().get(i) instanceof Step.Ask ask && ask.question().kind() instanceof ChoiceSlot choice) {
                for (ChoiceSlot.Option option : choice.options().values()) {
                    List<String> said = new ArrayList<>(option.words());
                    said.add(0, option.label());
                    for (String words : said) {
                        checkShadowed(script, i, ask.question(), words);
                    }
                }
            }
        }
    }

    private void checkShadowed(Script script, int at, Question question, String words) {
        scripts.startedBy(words)
                .filter(other -> other.head().interrupts() && !other.name().equals(script.name()))
                .ifPresent(other -> problem(
                        script,
                        at,
                        "\"%s\" can never answer \"%s\": it starts the script \"%s\"; use another word"
                                .formatted(words, question.slot(), other.name())));
        for (String command : StandardReplies.COMMANDS) {
            if (!command.equals("resume") && scripts.standardReplies().isCommand(command, words)) {
                problem(
                        script,
                        at,
                        "\"%s\" can never answer \"%s\": it means \"%s\" everywhere; use another word"
                                .formatted(words, question.slot(), command));
            }
        }
    }

    /** Reports start phrases, events and examples that belong to two scripts. */
    private void checkDuplicateTriggers() {
        Map<String, Script> first = new LinkedHashMap<>();
        for (Script script : scripts.all()) {
            for (String word : script.head().starts()) {
                Script other = first.putIfAbsent(word, script);
                if (other != null) {
                    problem(
                            script,
                            0,
                            "\"%s\" starts \"%s\", too; take it out of one of them".formatted(word, other.name()));
                }
            }
            for (String event : script.head().events()) {
                Script other = first.putIfAbsent("on: " + event, script);
                if (other != null) {
                    problem(
                            script,
                            0,
                            "\"on: %s\" belongs to the script \"%s\", too; keep it in one of them"
                                    .formatted(event, other.name()));
                }
            }
            for (String example : script.head().examples()) {
                Script other = first.putIfAbsent("e.g. " + example, script);
                if (other != null && !other.name().equals(script.name())) {
                    problem(
                            script,
                            0,
                            "the example \"%s\" stands in \"%s\", too; the bot cannot tell which is meant"
                                    .formatted(example, other.name()));
                }
            }
        }
    }

    private void problem(Script script, int at, String message) {
        Script.Line line = at == 0 && script.lines().isEmpty()
                ? new Script.Line(1, 1)
                : script.lines().get(at);
        problems.accept(new Problem(script.head().file(), line.line(), line.column(), message));
    }
}
