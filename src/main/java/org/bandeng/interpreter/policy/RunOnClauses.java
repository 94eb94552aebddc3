package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.policy.ProblemReader.Problem;

/** Cuts a clause in which two things have their own faults and no pause between them: 门禁坏了楼道灯也不亮. */
record RunOnClauses(ProblemReader problems) {

    /** Each possible cut costs two readings, and a longer clause tells a story. */
    private static final int LONGEST = 40;

    /** Returns the two halves, or else the clause. */
    Stream<String> split(String clause) {
        if (clause.length() > LONGEST || !problems.has("fault-end", clause)) {
            return Stream.of(clause);
        }
        List<String> ends =
                problems.wordsOf("fault-end").filter(clause::contains).toList();
        OptionalInt cut = IntStream.range(1, clause.length())
                .filter(at -> ends.stream().anyMatch(end -> clause.startsWith(end, at - end.length())))
                .filter(at -> areTwoProblems(clause.substring(0, at), clause.substring(at)))
                .findFirst();
        return cut.isEmpty()
                ? Stream.of(clause)
                : Stream.of(clause.substring(0, cut.getAsInt()), clause.substring(cut.getAsInt()));
    }

    private boolean areTwoProblems(String first, String second) {
        boolean ends = problems.wordsOf("fault-end").noneMatch(second::startsWith);
        boolean complete =
                problems.has("another", second) || problems.wordsOf("fault-end").anyMatch(second::endsWith);
        if (!ends || !complete || problems.has("consequence", second)) {
            return false;
        }
        String thing = thingOf(second);
        return !thing.isEmpty()
                && problems.problemIn(first)
                        .filter(RunOnClauses::standsAlone)
                        .filter(one -> !ProblemReader.namesSubject(second, one.script()))
                        .filter(one -> problems.possibleCategories(second).noneMatch(one.script()::equals))
                        .flatMap(one -> problems.problemIn(second))
                        .filter(Problem::isConcrete)
                        .isPresent()
                && problems.possibleCategories(second).anyMatch(script -> ProblemReader.namesThing(thing, script));
    }

    /** What follows a power cut is its result. */
    private static boolean standsAlone(Problem first) {
        return first.isConcrete()
                && ProblemReader.namesThing(first.words(), first.script())
                && first.script().head().spreads().stream().noneMatch(first.words()::contains);
    }

    /** Returns the words before the fault, or before a word such as 还有; empty if there is neither. */
    private String thingOf(String words) {
        return IntStream.range(0, words.length())
                .filter(at -> AnswerPatterns.describesProblem(words.substring(0, at + 1))
                        || Clauses.beginsWithConnective(words.substring(at)))
                .mapToObj(at -> words.substring(0, at))
                .findFirst()
                .orElse("");
    }
}
