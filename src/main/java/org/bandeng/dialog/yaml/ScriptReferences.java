package org.bandeng.dialog.yaml;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Step;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;

/** Checks that scripts fit together: each event and each call has its script, and each script can be started. */
final class ScriptReferences {

    private ScriptReferences() {}

    static void check(String folder, Map<String, Script> scripts, List<Problem> problems) {
        for (String event : Grammar.REQUIRED_EVENTS) {
            if (scripts.values().stream()
                    .noneMatch(script -> script.head().events().contains(event))) {
                problems.add(new Problem(
                        folder, 1, 1, "no script is \"on: %s\"; residents would get no answer then".formatted(event)));
            }
        }
        Set<String> targets = scripts.values().stream()
                .flatMap(script -> script.steps().stream())
                .map(ScriptReferences::target)
                .collect(Collectors.toSet());
        scripts.values().stream()
                .filter(script -> script.isSubDialog() && !targets.contains(script.name()))
                // A new shipped part is unused while the office keeps its own copy of the caller.
                .filter(script -> PackagedFiles.text(script.name() + ".yaml").isEmpty())
                .forEach(
                        script -> problems.add(
                                new Problem(
                                        script.head().file(),
                                        1,
                                        1,
                                        "nothing can start this script; give it \"start\", \"on\" or \"examples\", or let another script call it")));
        for (Script script : scripts.values()) {
            for (int i = 0; i < script.steps().size(); i++) {
                String target = target(script.steps().get(i));
                if (!target.isEmpty() && !scripts.containsKey(target)) {
                    Script.Line line = script.lines().get(i);
                    problems.add(new Problem(
                            script.head().file(),
                            line.line(),
                            line.column(),
                            "there is no dialog \"%s\"; did you mean \"%s\"?"
                                    .formatted(target, ClosestName.to(target, scripts.keySet()))));
                }
            }
        }
    }

    private static String target(Step step) {
        if (step instanceof Step.GoTo goTo) {
            return goTo.dialog();
        }
        return step instanceof Step.Call call ? call.dialog() : "";
    }
}
