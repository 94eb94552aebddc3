package org.bandeng.publishing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.Script;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;

/** Checks what a release changes against the one before it. */
final class ChangeChecker {

    private static final Pattern MENU_CLICK = Pattern.compile("click: *+[\"']?([^\\n,}#\"']+)");

    private ChangeChecker() {}

    /**
     * Checks the changed scripts. The others were checked when they were published.
     *
     * @throws ProblemsException if there are errors
     */
    static void check(DialogRelease next, DialogRelease before, RecentChecks recent) {
        // The author of the script gets the problem here, and not as one of menu.yaml.
        MENU_CLICK
                .matcher(next.texts().getOrDefault("menu.yaml", ""))
                .results()
                .map(click -> click.group(1).strip())
                .filter(word -> next.scripts().startedBy(word).isEmpty())
                .forEach(word -> before.scripts().startedBy(word).ifPresent(script -> {
                    throw new ProblemsException(List.of(Problem.at(
                            script.head().file(),
                            next.texts().getOrDefault(script.name() + ".yaml", ""),
                            "start:",
                            "the account's menu needs \"%s\" under \"start\"".formatted(word))));
                }));
        if (ShippedDialogs.areUnmodified(next.texts())) {
            return;
        }
        boolean phrases =
                !Objects.equals(next.texts().get("phrases.yaml"), before.texts().get("phrases.yaml"));
        Set<String> changed = next.scripts().all().stream()
                .filter(script -> phrases
                        || before.scripts()
                                .named(script.name())
                                .filter(old -> isUnchanged(old.head(), script.head()))
                                .isEmpty())
                .map(Script::name)
                .collect(Collectors.toSet());
        List<Problem> problems = changed.isEmpty() ? List.of() : newProblems(next, before, changed, recent);
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
    }

    /** A script that has only moved to another subfolder needs no new check. */
    private static boolean isUnchanged(Script.Head old, Script.Head now) {
        return old.revision().equals(now.revision())
                && old.examples().equals(now.examples())
                && old.events().equals(now.events());
    }

    /** An update may leave a mistake in a published script. It must not keep staff from publishing other files. */
    private static List<Problem> newProblems(
            DialogRelease next, DialogRelease before, Set<String> changed, RecentChecks recent) {
        List<Problem> problems = new ArrayList<>(recent.of(next, changed).problems());
        Predicate<Problem> untouched = problem -> {
            String file = problem.file().replaceFirst(".*/", "");
            return Objects.equals(next.texts().get(file), before.texts().get(file));
        };
        Set<String> suspects = problems.stream()
                .filter(untouched)
                .map(problem -> problem.file().replaceFirst(".*/", "").replace(".yaml", ""))
                .collect(Collectors.toSet());
        if (!suspects.isEmpty()) {
            List<Problem> known = recent.of(before, suspects).problems();
            problems.removeIf(untouched.and(
                    problem -> known.stream().anyMatch(old -> kindOf(old).equals(kindOf(problem)))));
        }
        return problems;
    }

    /** Leaves out the figures and the example dialog of a message, which change with any rewording. */
    private static String kindOf(Problem problem) {
        return problem.file().replaceFirst(".*/", "") + ":" + problem.line()
                + problem.message().replaceFirst("(?s)[0-9;\n].*", "");
    }
}
