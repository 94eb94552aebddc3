package org.bandeng.dialog.check;

import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.bandeng.dialog.Expression;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.Variable;
import org.bandeng.yaml.Problem;

/**
 * Reports the steps of a script that no conversation reaches. The explorer tries only the literals of a condition, so it proves
 * nothing about a function such as {@code matches}, or about what depends on one.
 */
final class Reachability {

    private static final Pattern FUNCTION = Pattern.compile("[A-Za-z]\\(");

    private final Script script;
    private final Set<String> ran;
    private final Set<String> moves;

    /** Steps that need no report, because an earlier one covers them or because they may be reachable. */
    private final BitSet settled = new BitSet();

    /** Whether answers and results can have values that the explorer has not seen. */
    private boolean unseenValues;

    /**
     * @param ran the steps that the explorer ran, as {@code dialog:index}
     * @param moves which step followed which, as {@code dialog:index>dialog:index}
     */
    Reachability(Script script, Set<String> ran, Set<String> moves) {
        this.script = script;
        this.ran = ran;
        this.moves = moves;
    }

    void report(Consumer<Problem> found) {
        for (int at = 0; at < script.steps().size(); at++) {
            Step step = script.steps().get(at);
            if (!hasRun(at)) {
                reportUnreached(at, found);
            } else if (step instanceof Step.Set set && isUnpredictable(set.to())) {
                unseenValues = true;
            } else if (step instanceof Step.Branch branch && isUnpredictable(branch.condition())) {
                assumeReachable(at + 1);
                assumeReachable(branch.otherwise());
            } else if (step instanceof Step.Branch branch) {
                reportOneSided(at, branch, found);
            }
        }
    }

    private boolean isUnpredictable(Expression expression) {
        return FUNCTION.matcher(expression.source()).find()
                || (unseenValues && !expression.names().stream().allMatch(Reachability::isAlwaysKnown));
    }

    private static boolean isAlwaysKnown(String name) {
        return Variable.of(name)
                .filter(variable -> variable.from().equals("always"))
                .isPresent();
    }

    private void assumeReachable(int at) {
        if (at >= script.steps().size() || hasRun(at) || settled.get(at)) {
            return;
        }
        settled.set(at);
        Step step = script.steps().get(at);
        unseenValues |= !(step instanceof Step.Say
                || step instanceof Step.Jump
                || step instanceof Step.Branch
                || step instanceof Step.End);
        DataFlowChecker.next(step, at).forEach(this::assumeReachable);
    }

    private void reportUnreached(int at, Consumer<Problem> found) {
        if (settled.get(at) || script.steps().get(at) instanceof Step.Jump) {
            return;
        }
        found.accept(ScriptChecker.problem(
                script, at, "this step is never reached: whatever stands before it ends the script or leaves it"));
        for (int next = at; next < script.steps().size() && !hasRun(next); next++) {
            settled.set(next);
        }
    }

    private void reportOneSided(int at, Step.Branch branch, Consumer<Problem> found) {
        String condition = branch.condition().source();
        if (!hasMoved(at, at + 1)) {
            found.accept(ScriptChecker.problem(
                    script, at, "this never holds: %s; the steps under it are never reached".formatted(condition)));
            settled.set(at + 1, branch.otherwise());
        } else if (!hasMoved(at, branch.otherwise())
                && script.steps().get(branch.otherwise() - 1) instanceof Step.Jump jump) {
            found.accept(ScriptChecker.problem(
                    script,
                    at,
                    "this always holds: %s; the steps under \"otherwise\" are never reached".formatted(condition)));
            settled.set(branch.otherwise(), Math.max(branch.otherwise(), jump.target()));
        }
    }

    private boolean hasRun(int at) {
        return ran.contains(script.name() + ":" + at);
    }

    private boolean hasMoved(int from, int to) {
        return moves.contains("%1$s:%2$d>%1$s:%3$d".formatted(script.name(), from, to));
    }
}
