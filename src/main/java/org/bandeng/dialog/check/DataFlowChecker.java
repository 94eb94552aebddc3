package org.bandeng.dialog.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.Template;
import org.bandeng.dialog.Variable;
import org.bandeng.yaml.Problem;

/**
 * Checks that slots are filled before steps read them. Steps only jump forward, so one pass finds the slots that may be filled
 * and those that must be filled at each step.
 */
final class DataFlowChecker {

    private final Script script;
    private final Scripts scripts;
    private final TreeMap<Integer, Set<String>> maybeFilled = new TreeMap<>();
    private final TreeMap<Integer, Set<String>> alwaysFilled = new TreeMap<>();

    DataFlowChecker(Script script, Scripts scripts) {
        this.script = script;
        this.scripts = scripts;
    }

    /** Reports a problem for a slot that cannot be filled when it is read, and a note for one that may be empty in a reply. */
    void check(Consumer<Problem> problems, Consumer<Problem> notes) {
        arrive(0, Set.of(), Set.of());
        for (int i = 0; i < script.steps().size(); i++) {
            if (maybeFilled.containsKey(i)) {
                check(i, problems, notes);
                checkCall(i, problems);
                checkUsed(i, notes);
                propagate(i);
            }
        }
    }

    private void check(int at, Consumer<Problem> problems, Consumer<Problem> notes) {
        Step step = script.steps().get(at);
        Set<String> slots = script.questions().map(Question::slot).collect(Collectors.toCollection(HashSet::new));
        script.steps().stream().filter(Step.Set.class::isInstance).forEach(each -> slots.add(((Step.Set) each).slot()));
        for (String name : variablesRead(step)) {
            if (!slots.contains(name) || Variable.of(name).isPresent()) {
                continue;
            }
            if (!maybeFilled.getOrDefault(at, Set.of()).contains(name)) {
                problems.accept(problem(
                        at,
                        "\"%s\" is read here before it can be answered; ask for it on the way to this step"
                                .formatted(name)));
            } else if (isSpoken(step)
                    && !alwaysFilled.getOrDefault(at, Set.of()).contains(name)) {
                notes.accept(problem(
                        at,
                        "\"%s\" may be empty in this sentence, where nobody was asked for it or nobody answered"
                                .formatted(name)));
            }
        }
    }

    /**
     * Reports unused answers. Tickets use the place and pictures automatically. The answers of a sub-dialog are for its
     * callers.
     */
    private void checkUsed(int at, Consumer<Problem> notes) {
        if (script.steps().get(at) instanceof Step.Ask ask
                && !script.isSubDialog()
                && ask.question().isAsked()) {
            String slot = ask.question().slot();
            List<Step> all = Stream.concat(
                            script.steps().stream(),
                            script.steps().stream()
                                    .map(step -> step instanceof Step.Call call
                                            ? call.dialog()
                                            : step instanceof Step.GoTo next ? next.dialog() : "")
                                    .flatMap(name -> scripts.named(name).stream())
                                    .flatMap(other -> other.steps().stream()))
                    .toList();
            boolean automatic =
                    List.of("place", "image").contains(ask.question().kind().name())
                            && all.stream()
                                    .anyMatch(step -> step instanceof Step.OpenTicket
                                            || step instanceof Step.Work
                                            || step instanceof Step.Bench
                                            || step instanceof Step.Perform);
            if (!automatic
                    && all.stream()
                            .filter(step -> !(step instanceof Step.Confirm))
                            .noneMatch(step -> variablesRead(step).contains(slot))) {
                notes.accept(problem(
                        at,
                        "the answer \"%s\" is never used, so nobody will see it; put {%s} into the summary, or do not ask"
                                .formatted(slot, slot)));
            }
        }
    }

    /** Checks that a ticket exists before a call to a sub-dialog that reads ticket variables. */
    private void checkCall(int at, Consumer<Problem> problems) {
        if (!(script.steps().get(at) instanceof Step.Call call) || script.isSubDialog()) {
            return;
        }
        scripts.named(call.dialog()).filter(Script::isSubDialog).ifPresent(called -> {
            Set<String> given =
                    called.steps().stream().map(DataFlowChecker::variableSource).collect(Collectors.toSet());
            Set<String> here = maybeFilled.getOrDefault(at, Set.of());
            called.steps().stream()
                    .flatMap(step -> variablesRead(step).stream())
                    .flatMap(name -> Variable.of(name).stream())
                    .filter(variable ->
                            variable.from().equals("ticket") && !given.contains("ticket") && !here.contains("ticket"))
                    .findFirst()
                    .ifPresent(variable -> problems.accept(problem(
                            at,
                            "\"%s\" speaks of \"%s\", and there is no ticket yet at this step; open one before it"
                                    .formatted(call.dialog(), variable.name()))));
        });
    }

    /** Returns the {@link Variable#from} value "ticket" if the step provides a ticket, otherwise an empty string. */
    private static String variableSource(Step step) {
        boolean one = step instanceof Step.OpenTicket
                || step instanceof Step.Perform perform && perform.action() == Step.Action.JOIN
                || step instanceof Step.Perform find
                        && find.action() == Step.Action.FIND_TICKETS
                        && !find.slot().isEmpty()
                || step instanceof Step.Work work && work.command().equals("find");
        return one ? "ticket" : "";
    }

    private void propagate(int at) {
        Step step = script.steps().get(at);
        Set<String> maybe = new HashSet<>(maybeFilled.getOrDefault(at, Set.of()));
        Set<String> surely = new HashSet<>(alwaysFilled.getOrDefault(at, Set.of()));
        if (step instanceof Step.Ask ask) {
            maybe.add(ask.question().slot());
            if (!ask.question().optional()) {
                surely.add(ask.question().slot());
            }
        } else if (step instanceof Step.Set set) {
            maybe.add(set.slot());
            surely.add(set.slot());
        } else if (step instanceof Step.AskAll all) {
            maybe.addAll(all.slots());
        } else if (step instanceof Step.Call call) {
            scripts.named(call.dialog())
                    .ifPresent(called -> called.questions().forEach(question -> maybe.add(question.slot())));
        }
        maybe.add(variableSource(step));
        for (int next : next(step, at)) {
            arrive(next, maybe, surely);
        }
    }

    private void arrive(int at, Set<String> maybe, Set<String> surely) {
        maybeFilled.computeIfAbsent(at, key -> new HashSet<>()).addAll(maybe);
        alwaysFilled.merge(at, new HashSet<>(surely), (one, other) -> {
            one.retainAll(other);
            return one;
        });
    }

    static List<Integer> next(Step step, int at) {
        if (step instanceof Step.End || step instanceof Step.GoTo goTo && goTo.atMost() == 0) {
            return List.of();
        }
        if (step instanceof Step.Jump jump) {
            return List.of(jump.target());
        }
        return step instanceof Step.Branch branch ? List.of(at + 1, branch.otherwise()) : List.of(at + 1);
    }

    private static boolean isSpoken(Step step) {
        return step instanceof Step.Say
                || step instanceof Step.Ask
                || step instanceof Step.Confirm
                || step instanceof Step.AskAll;
    }

    private static Set<String> variablesRead(Step step) {
        Set<String> names = new LinkedHashSet<>();
        List<Template> texts = new ArrayList<>();
        if (step instanceof Step.Say say) {
            texts.addAll(say.text().variants());
        } else if (step instanceof Step.Ask ask) {
            texts.addAll(ask.question().text().variants());
            texts.addAll(ask.question().again());
        } else if (step instanceof Step.Confirm confirm) {
            texts.addAll(confirm.text().variants());
        } else if (step instanceof Step.AskAll all) {
            texts.addAll(all.text().variants());
        } else if (step instanceof Step.OpenTicket open) {
            texts.add(open.summary());
        } else if (step instanceof Step.Perform perform) {
            texts.add(perform.note());
            names.add(perform.slot());
        } else if (step instanceof Step.Bench bench) {
            texts.add(bench.note());
            names.addAll(List.of(bench.slot(), bench.choice()));
        } else if (step instanceof Step.Begin begin) {
            names.add(begin.slot());
        } else if (step instanceof Step.Work work) {
            texts.addAll(List.of(work.note(), work.to()));
            names.add(work.slot());
            names.add(work.days());

        } else if (step instanceof Step.Branch branch) {
            names.addAll(branch.condition().names());
        } else if (step instanceof Step.Set set) {
            names.addAll(set.to().names());
        }
        texts.forEach(text -> names.addAll(text.names()));
        return names;
    }

    private Problem problem(int at, String message) {
        Script.Line line = script.lines().get(at);
        return new Problem(script.head().file(), line.line(), line.column(), message);
    }
}
