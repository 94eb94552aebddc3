package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.yaml.Problem;

/**
 * Verifies compiled scripts: every step is reachable, every conversation can end, every slot is filled before it is read, every
 * reply fits into a message, and every input gets a reply.
 */
public final class ScriptChecker {

    private static final Comparator<Problem> BY_POSITION =
            Comparator.comparing(Problem::file).thenComparingInt(Problem::line).thenComparingInt(Problem::column);

    private final Scripts scripts;
    private final Predicate<Script> walked;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> notes = new ArrayList<>();
    private final List<ScriptCheckReport.Explored> explored = new ArrayList<>();

    private ScriptChecker(Scripts scripts, Predicate<Script> walked) {
        this.scripts = scripts;
        this.walked = walked;
    }

    /** Checks all scripts. */
    public static ScriptCheckReport check(Scripts scripts) {
        return check(scripts, script -> true);
    }

    /**
     * Checks the changed scripts; the others were explored before.
     *
     * @param changed the names of the changed scripts; scripts that lead to them are explored too
     */
    public static ScriptCheckReport checkChanged(Scripts scripts, Set<String> changed) {
        return checkChanged(scripts, changed, () -> false);
    }

    /**
     * Checks the changed scripts, and asks before each one whether the report is still wanted.
     *
     * @throws CancellationException if it is not
     */
    public static ScriptCheckReport checkChanged(Scripts scripts, Set<String> changed, BooleanSupplier cancelled) {
        Set<String> affected = new HashSet<>(changed);
        boolean exits = ScriptGraph.EXITS.stream()
                .flatMap(event -> scripts.forEvent(event).stream())
                .anyMatch(script -> changed.contains(script.name()));
        if (exits) {
            // Residents can leave a script wherever it waits for them, and "begin" can start any script.
            scripts.all().stream()
                    .filter(ScriptChecker::mayReachExit)
                    .map(Script::name)
                    .forEach(affected::add);
        }
        while (scripts.all().stream().anyMatch(script -> leadsTo(script, affected) && affected.add(script.name()))) {
            // Repeat until all scripts that lead indirectly to a changed one are added.
        }
        return check(scripts, script -> affected.contains(script.name()), cancelled);
    }

    private static boolean mayReachExit(Script script) {
        return script.steps().stream()
                .anyMatch(
                        step -> step instanceof Step.Ask || step instanceof Step.Confirm || step instanceof Step.Begin);
    }

    private static boolean leadsTo(Script script, Set<String> affected) {
        return script.steps().stream()
                .anyMatch(step -> (step instanceof Step.Call call && affected.contains(call.dialog()))
                        || (step instanceof Step.GoTo goTo && affected.contains(goTo.dialog())));
    }

    /** Checks all scripts statically, but explores only the selected ones. */
    static ScriptCheckReport check(Scripts scripts, Predicate<Script> walked) {
        return check(scripts, walked, () -> false);
    }

    private static ScriptCheckReport check(Scripts scripts, Predicate<Script> walked, BooleanSupplier cancelled) {
        ScriptChecker checker = new ScriptChecker(scripts, walked);
        new ScriptGraph(scripts, checker.problems::add).check();
        scripts.all()
                .forEach(script ->
                        new DataFlowChecker(script, scripts).check(checker.problems::add, checker.notes::add));
        // Exploration would not end if the scripts form a cycle.
        if (checker.problems.isEmpty()) {
            checker.explore(cancelled);
        }
        checker.problems.sort(BY_POSITION);
        checker.notes.sort(BY_POSITION);
        return new ScriptCheckReport(checker.problems, checker.notes, checker.explored);
    }

    private void explore(BooleanSupplier cancelled) {
        Scripts longest = new Scripts(
                scripts.all().stream()
                        .map(LongestPrompts::of)
                        .map(CachedExpression::in)
                        .toList(),
                scripts.standardReplies());
        Map<String, Boolean> whole = new HashMap<>();
        Set<String> steps = new HashSet<>();
        Set<String> moves = new HashSet<>();
        for (Script script : longest.all().stream().filter(walked).toList()) {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException();
            }
            StateExplorer explorer = new StateExplorer(longest, script, problems::add);
            try {
                explored.add(explorer.explore());
            } catch (RuntimeException e) {
                problems.add(problem(
                        script, 0, "this script could not be walked: %s; simplify its conditions".formatted(e)));
                continue;
            }
            whole.put(script.name(), explorer.isComplete());
            steps.addAll(explorer.steps());
            moves.addAll(explorer.moves());
        }
        for (Script script : scripts.all().stream().filter(walked).toList()) {
            List<Problem> found = Boolean.TRUE.equals(whole.get(script.name())) ? problems : notes;
            new Reachability(script, steps, moves).report(found::add);
        }
        explored.stream().filter(each -> !each.whole()).forEach(this::reportIncomplete);
    }

    private void reportIncomplete(ScriptCheckReport.Explored script) {
        scripts.named(script.dialog())
                .ifPresent(each -> notes.add(new Problem(
                        each.head().file(),
                        1,
                        1,
                        "not explored to the end: after %d states and %d turns there were more; shorter scripts that call each other can be proved"
                                .formatted(script.states(), script.turns()))));
    }

    static Problem problem(Script script, int at, String message) {
        Script.Line line = script.lines().get(at);
        return new Problem(script.head().file(), line.line(), line.column(), message);
    }
}
