package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LearnedInterpreter;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.nlu.PlainText;

/**
 * Finds the problems that words name, whatever wish was read into the message. Words name a problem if they would be a report
 * when sent alone. A salutation, background or a threat would not.
 */
public record ProblemReader(Situation situation, Message message) {

    /** A clause is short, so its category counts only if it is ahead of all others together. */
    private static final double CLEAR_CATEGORY = 0.5;

    /** From this probability on, a category counts if the words name one of its subjects. */
    private static final double POSSIBLE_CATEGORY = 0.1;

    private static final int LONGEST_REMARK = 12;

    /** A clause that names a thing and its fault. */
    record Problem(String words, Script script) {

        /** Returns whether it is something to repair or clear away, unlike fees and praise, which people mention in passing. */
        boolean isConcrete() {
            return ProblemReader.isConcrete(script);
        }

        boolean isOf(KnownTicket ticket) {
            return script.name().equals(ticket.script());
        }

        /** Returns whether it is of another category than the ticket, or about another subject. */
        boolean differsFrom(KnownTicket ticket) {
            Subjects subjects = script.head().subjects();
            return !isOf(ticket) || Subjects.differ(subjects.namedIn(words), subjects.namedIn(ticket.words()));
        }
    }

    static boolean isConcrete(Script script) {
        return script.opensTicket() && script.asksForPlace() && !script.head().inPassing();
    }

    /** Returns whether the words hold a keyword or a subject of the script. */
    static boolean namesThing(String words, Script script) {
        return script.head().about().stream().anyMatch(words::contains) || namesSubject(words, script);
    }

    static boolean namesSubject(String words, Script script) {
        return !script.head()
                .subjects()
                .namedIn(PlainText.withoutAddress(words))
                .isEmpty();
    }

    /** Returns whether the words may be a report by themselves. The bar is low, because a lost report is the worse mistake. */
    boolean namesProblem(String words) {
        return probabilityAlone(words, Label::isReport) >= CommandPolicy.MAYBE_REPORT;
    }

    double reportProbability(String words) {
        return probabilityAlone(words, Label::isReport);
    }

    /** Returns whether the words could hardly be anything but a report. */
    public boolean isSureReport(String words) {
        return probabilityAlone(words, Label::isReport) >= CommandPolicy.TO_SPLIT;
    }

    /**
     * Returns whether the words themselves tell of a fault. After a resolution the model expects one, and finds it in 还没顾上看呢 too.
     * So a clause must be an exact phrase, or state what would be a report by itself.
     */
    public boolean saysNotFixed(String words) {
        return Clauses.of(words).stream().anyMatch(clause -> situation.texts().isListed("not-fixed", clause))
                || (!mayNotKnow(words)
                        && Clauses.of(words).stream()
                                .anyMatch(clause -> !QuestionForms.MARKS.occurIn(clause) && namesProblem(clause)));
    }

    /** What has not happened (没) may be the sender's own check. */
    static boolean mayNotKnow(String words) {
        return words.contains("没") || AnswerPatterns.isUnknown(words);
    }

    /** Returns whether the words say more than a remark does, and would be a report, a complaint or a question by themselves. */
    boolean isLengthyMatter(String words) {
        return PlainText.withoutAddress(words).length() > LONGEST_REMARK
                && probabilityAlone(
                                words,
                                label -> label.isReport() || label.verb() == Verb.ASK || label.verb() == Verb.COMPLAIN)
                        >= CommandPolicy.MAYBE_REPORT;
    }

    /** Returns whether the words only begin a conversation. */
    boolean isOnlyOpening(String words) {
        return probabilityAlone(
                        words,
                        label -> label.verb() == Verb.UNCLEAR || label.kind().equals("chat"))
                >= CommandPolicy.TO_CHANGE;
    }

    /** Returns whether the words are only anger or a threat. */
    boolean isAnger(String words) {
        return probabilityAlone(words, label -> label.verb() == Verb.COMPLAIN) >= CommandPolicy.TO_CHANGE;
    }

    /** Returns whether the words are likely enough to be anger that asking what has happened does no harm. */
    boolean mayBeAnger(String words) {
        return probabilityAlone(words, label -> label.verb() == Verb.COMPLAIN) >= CommandPolicy.MAYBE_REPORT;
    }

    /** Returns the problem that the words name as a whole, if its category is clear. */
    Optional<Problem> problemIn(String words) {
        // Words without a problem are the slowest to classify, because their characters point to no category.
        if (!namesProblem(words)) {
            return Optional.empty();
        }
        return categoryOf(words)
                .filter(Script::opensTicket)
                .map(script -> new Problem(words, bySubject(words, script)));
    }

    /** A named subject beats a likelier category that the words name only as a place, or not at all: 电梯里有尿. */
    private Script bySubject(String words, Script likeliest) {
        boolean named = namesThing(words, likeliest)
                && (likeliest.head().subjects().names().isEmpty() || AnswerPatterns.describesProblem(words));
        return possibleCategories(words)
                .filter(script -> !named && namesSubject(words, script))
                .findFirst()
                .orElse(likeliest);
    }

    /** Returns the scripts that the words may belong to, the likeliest first. */
    Stream<Script> possibleCategories(String words) {
        return message.reader().understanding().categories(words).stream()
                .filter(guess -> guess.probability() >= POSSIBLE_CATEGORY)
                .flatMap(guess -> situation.scripts().named(guess.category()).stream());
    }

    /** Returns the problems of a text's clauses, in order. */
    List<Problem> problemsIn(String text) {
        return Clauses.of(text).stream()
                .flatMap(new RunOnClauses(this)::split)
                .flatMap(clause -> problemIn(clause).stream())
                .toList();
    }

    /** Returns the concrete problems of a text's clauses, in order. */
    List<Problem> concreteIn(String text) {
        return problemsIn(text).stream().filter(Problem::isConcrete).toList();
    }

    boolean isConcrete(KnownTicket ticket) {
        return situation
                .scripts()
                .named(ticket.script())
                .filter(ProblemReader::isConcrete)
                .isPresent();
    }

    /** Returns the script that the words clearly belong to, even if they name no fault. */
    Optional<Script> categoryOf(String words) {
        return message.reader().understanding().categories(words).stream()
                .limit(1)
                .filter(guess -> guess.probability() >= CLEAR_CATEGORY)
                .findFirst()
                .flatMap(guess -> situation.scripts().named(guess.category()));
    }

    /** Returns the words of the notice {@code LIST-words}. */
    Stream<String> wordsOf(String list) {
        return situation.texts().words(list).words().stream();
    }

    /** Returns whether the text holds one of the words of the notice {@code LIST-words}. */
    boolean has(String list, String text) {
        return situation.texts().words(list).occursIn(text);
    }

    private double probabilityAlone(String words, Predicate<Label> wanted) {
        return message.readAlone(words, TurnSituation.NONE, situation).stream()
                .filter(reading -> reading.labels().stream().anyMatch(wanted))
                .mapToDouble(LearnedInterpreter.Reading::probability)
                .sum();
    }
}
