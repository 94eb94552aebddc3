package org.bandeng.dialog.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.dialog.Expression;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.Variable;

/**
 * The variables that influence branching, with the values worth testing: the literals in their expressions and the adjacent
 * numbers. All other values behave alike.
 */
final class BranchingVariables {

    private static final Pattern TEXT = Pattern.compile("\"([^\"\\\\]*)\"|'([^'\\\\]*)'");
    private static final Pattern COMPARISON = Pattern.compile(
            "(?:^|(?<=\\(|&& |\\|\\| ))([a-z][a-z0-9_.]*+) [=!]= \"([^\"\\\\]*+)\"(?=$|\\)| &&| \\|\\|)");
    private static final Pattern MATCH =
            Pattern.compile("(?<![\\w.])([a-z][a-z0-9_.]*)\\.matches\\(\"([^\"\\\\]*+)\"\\)");
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.\"])([0-9]{1,9})(?![\\w.\"])");

    private final Map<String, Set<String>> literals = new HashMap<>();

    /** Collects the variables of a script and of the scripts that it calls. */
    BranchingVariables(Script script, Scripts scripts) {
        this(withCalledScripts(script, scripts, new LinkedHashSet<>()));
    }

    private static Collection<Script> withCalledScripts(Script script, Scripts scripts, Set<Script> found) {
        if (found.add(script)) {
            script.steps().stream()
                    .filter(Step.Call.class::isInstance)
                    .flatMap(call -> scripts.named(((Step.Call) call).dialog()).stream())
                    .forEach(called -> withCalledScripts(called, scripts, found));
        }
        return found;
    }

    /** Collects the variables of all given scripts. */
    BranchingVariables(Collection<Script> scripts) {
        scripts.forEach(script -> script.steps().forEach(step -> {
            if (step instanceof Step.Branch branch) {
                collectLiterals(branch.condition());
            } else if (step instanceof Step.Set set) {
                collectLiterals(set.to());
            }
        }));
    }

    private void collectLiterals(Expression expression) {
        Set<String> said = new LinkedHashSet<>();
        Matcher text = TEXT.matcher(without(MATCH, without(COMPARISON, expression.source())));
        while (text.find()) {
            said.add(text.group(1) != null ? text.group(1) : text.group(2));
        }
        Matcher number = NUMBER.matcher(TEXT.matcher(expression.source()).replaceAll("\"\""));
        while (number.find()) {
            long value = Long.parseLong(number.group(1));
            said.add(String.valueOf(value - 1));
            said.add(String.valueOf(value));
            said.add(String.valueOf(value + 1));
        }
        expression
                .names()
                .forEach(name -> literals.computeIfAbsent(name, key -> new LinkedHashSet<>())
                        .addAll(said));
    }

    /** Gives the text of a plain comparison or match to its variable alone. Other variables would multiply the states with it. */
    private String without(Pattern form, String source) {
        return form.matcher(source).replaceAll(comparison -> {
            literals.computeIfAbsent(comparison.group(1), key -> new LinkedHashSet<>())
                    .add(comparison.group(2));
            return "";
        });
    }

    /** Whether any expression reads the variable. */
    boolean affectsBranching(String name) {
        return literals.containsKey(name);
    }

    /** Returns the literals that the variable is compared with, including numbers as text. */
    Set<String> literals(String name) {
        return literals.getOrDefault(name, Set.of());
    }

    /**
     * Returns values of a built-in variable that together cover all its branches.
     *
     * @param other a text that stands for any other value
     */
    Set<String> values(Variable variable, String other) {
        if (!affectsBranching(variable.name())) {
            return Set.of(
                    variable.type() == ValueType.TEXT ? other : variable.type() == ValueType.NUMBER ? "1" : "true");
        }
        Set<String> values = new LinkedHashSet<>();
        switch (variable.type()) {
            case FLAG -> values.addAll(Set.of("true", "false"));
            case NUMBER -> {
                literals(variable.name()).stream()
                        .filter(value -> value.matches("[0-9]{1,9}"))
                        .forEach(values::add);
                if (values.isEmpty()) {
                    values.addAll(List.of("0", "1", "9"));
                }
            }
            default -> {
                values.addAll(variable.values());
                if (variable.values().isEmpty()) {
                    literals(variable.name()).stream()
                            .filter(value -> !value.matches("-?[0-9]+"))
                            .forEach(values::add);
                    values.add(other);
                }
                values.add("");
            }
        }
        return values;
    }
}
