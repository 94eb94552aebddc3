package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause.Problem;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.learned.TurnSituation;

/** Finds the problems in words that may name several. */
public final class Problems {

    /** Each possible cut costs two readings, and a longer clause tells a story. */
    private static final int LONGEST_RUN_ON = 40;

    private Problems() {}

    /** Returns the problems of the clauses, in order. */
    public static List<Problem> in(Clause words) {
        return words.parts().stream()
                .flatMap(Problems::halves)
                .flatMap(part -> part.problem().stream())
                .toList();
    }

    /** Returns whether nothing in the words points to a category. */
    public static boolean isUnlike(Clause words, String script) {
        return words.possibleCategories().noneMatch(possible -> possible.name().equals(script));
    }

    /** Returns whether both name the same of a script's subjects. */
    public static boolean shareSubject(Clause first, Clause second, Script script) {
        Subjects subjects = script.head().subjects();
        return first.namesSubject(script)
                && second.namesSubject(script)
                && !Subjects.differ(subjects.namedIn(first.letters()), subjects.namedIn(second.letters()));
    }

    /** Returns whether the words would hardly be read as several reports, if they came as one message. */
    public static boolean areOne(Clause words) {
        double several = words.readAlone(TurnSituation.NONE).stream()
                .filter(reading ->
                        reading.labels().stream().filter(Label::isReport).count() > 1)
                .mapToDouble(Labeller.Reading::probability)
                .sum();
        return several < Thresholds.MAYBE_REPORT && pairIn(words).isEmpty();
    }

    public static List<Problem> concreteIn(Clause words) {
        return in(words).stream().filter(Problem::isConcrete).toList();
    }

    /** Returns two problems of two categories, if a word such as 另外 or no pause at all stands between them; otherwise none. */
    public static List<Problem> pairIn(Clause words) {
        String text = words.text();
        int runOn = words.parts().stream()
                .flatMap(part -> halves(part).skip(1))
                .mapToInt(half -> text.lastIndexOf(half.text()))
                .findFirst()
                .orElse(0);
        return IntStream.range(1, text.length())
                .filter(at -> at == runOn || words.announcesMatterAt(at))
                .mapToObj(at -> Stream.of(Clauses.part(text, 0, at), text.substring(at))
                        .flatMap(side -> leading(words.read(side)).stream())
                        .toList())
                .filter(pair -> pair.size() == 2
                        && !pair.get(0).script().equals(pair.get(1).script()))
                .findFirst()
                .orElse(List.of());
    }

    private static Optional<Problem> leading(Clause words) {
        return concreteIn(words).stream()
                .findFirst()
                .map(first -> words.problem()
                        .filter(Problem::isConcrete)
                        .orElseGet(() -> new Problem(words, first.script())));
    }

    /** Cuts a clause in which two things have their own faults and no pause between them: 门禁坏了楼道灯也不亮. */
    private static Stream<Clause> halves(Clause clause) {
        String text = clause.text();
        return clause
                .cues()
                .of(Cue.FAULT_END)
                .map(Cues.Found::to)
                .filter(at -> at < text.length() && text.length() <= LONGEST_RUN_ON)
                .sorted()
                .map(at -> List.of(clause.read(text.substring(0, at)), clause.read(text.substring(at))))
                .filter(halves -> areTwoProblems(halves.get(0), halves.get(1)))
                .findFirst()
                .orElse(List.of(clause))
                .stream();
    }

    private static boolean areTwoProblems(Clause first, Clause second) {
        boolean complete = second.has(Cue.ANOTHER)
                || second.cues().endsAt(Cue.FAULT_END, second.text().length());
        if (second.beginsWith(Cue.FAULT_END) || !complete || second.has(Cue.CONSEQUENCE)) {
            return false;
        }
        Clause thing = thingOf(second);
        // What follows a power cut is its result.
        return !thing.text().isEmpty()
                && first.problem()
                        .map(Problem::script)
                        .filter(one -> one.isConcrete()
                                && first.namesThing(one)
                                && one.head().spreads().stream().noneMatch(first::contains))
                        .filter(one -> !second.namesSubject(one)
                                && second.possibleCategories().noneMatch(one::equals))
                        .flatMap(one -> second.problem())
                        .filter(Problem::isConcrete)
                        .isPresent()
                && second.possibleCategories().anyMatch(thing::namesThing);
    }

    /** Returns the words before the fault, or before a word such as 还有; empty if there is neither. */
    private static Clause thingOf(Clause clause) {
        String text = clause.text();
        int end = IntStream.range(0, text.length())
                .filter(at -> AnswerPatterns.describesProblem(text.substring(0, at + 1))
                        || clause.cues().beginsAt(Cue.CONNECTIVE, at))
                .findFirst()
                .orElse(0);
        return clause.read(text.substring(0, end));
    }
}
