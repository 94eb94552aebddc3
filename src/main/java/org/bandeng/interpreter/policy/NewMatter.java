package org.bandeng.interpreter.policy;

import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.nlu.PlainText;

/**
 * The evidence that words which look like a report begin another matter. People explain, give history and blame somebody, and a model
 * reads each such sentence as a report.
 *
 * @param probability that the words are a report
 */
record NewMatter(ProblemReader problems, Input.Words report, double probability) {

    /** In the labelled conversations, nearly all second reports without a cue or a place have at most so many letters. */
    private static final int SHORT = 18;

    /** Up to this length, 也 is a cue, and a report counts of which the model has no doubt at all. */
    private static final int CHAT = 28;

    static final double CERTAIN = 0.97;

    /**
     * The matter that the words may go on with. What is not known of it is empty.
     *
     * @param ours whether our message about it came last, so that a report of any length can leave it
     */
    record Earlier(String script, String words, String place, boolean ours) {}

    static boolean isShort(String words) {
        return PlainText.withoutAddress(words).length() <= SHORT;
    }

    static boolean isChat(String words) {
        return PlainText.withoutAddress(words).length() <= CHAT;
    }

    static boolean hasCue(String words) {
        return Clauses.cuts(words).stream().anyMatch(at -> Clauses.beginsWithConnective(words.substring(at)));
    }

    static String placeIn(Input.Words words) {
        return words.analysis().place().isOne() ? words.analysis().place().one().name() : "";
    }

    boolean leaves(Earlier earlier) {
        return hasCue(report.text())
                || isElsewhere(earlier)
                || needsOwnTicket(earlier)
                || (isSure() && isChat(report.text()) && problems.has("also", report.text()))
                || (earlier.ours && probability >= CommandPolicy.TO_CHANGE && isOtherKind(earlier) && isPlain())
                || (isSureForItsLength(earlier)
                        && isOtherThing(earlier)
                        && !explains(earlier)
                        && (isPlain() || report.analysis().place().named()));
    }

    /** After a feature's message, which has only a category, the report must name its place or be plainly of another kind. */
    boolean isPlainReportBeside(String category) {
        Earlier earlier = new Earlier(category, "", "", true);
        return isOtherKind(earlier)
                ? isPlain() || isElsewhere(earlier)
                : AnswerPatterns.describesProblem(report.text()) && isElsewhere(earlier);
    }

    /** A second problem of the first report has been asked for again, or a repair has come with a wrong fee. */
    private boolean needsOwnTicket(Earlier earlier) {
        String first = Clauses.of(report.text()).get(0);
        boolean second = earlier.words.contains(first)
                && Clauses.of(earlier.words).stream().limit(1).noneMatch(clause -> clause.contains(first));
        return (isOtherKind(earlier) && second && problems.namesProblem(first))
                || (isShort(report.text()) && problems.has("wrong-fee", report.text()));
    }

    /** A long explanation often mentions the garage or a gate, but hardly another building. */
    private boolean isElsewhere(Earlier earlier) {
        return report.analysis().place().named()
                && report.analysis().place().places().stream()
                        .filter(place -> !report.analysis().place().wide())
                        .anyMatch(place -> !earlier.place.startsWith(place.name()) && (isSure() || isIndoors(place)));
    }

    private boolean isIndoors(Candidate place) {
        return KnownPlace.isIndoors(problems.message().reader().placeWithId(place.value()));
    }

    /** A language model's reading is never sure, so the words themselves can make it so. */
    private boolean isSure() {
        return probability >= CommandPolicy.SURE
                || (isShort(report.text())
                        && AnswerPatterns.describesProblem(report.text())
                        && problems.problemIn(report.text())
                                .filter(problem -> problem.isConcrete() && namesThing(problem.script()))
                                .isPresent());
    }

    /** Longer words of the same kind tell the matter again. */
    private boolean isSureForItsLength(Earlier earlier) {
        return isShort(report.text())
                ? isSure()
                : isChat(report.text()) && probability >= CERTAIN && isOtherKind(earlier);
    }

    /** 拐角那儿最多，快来扫一下 names no thing and no fault, and does not begin with a problem. */
    private boolean isPlain() {
        return AnswerPatterns.describesProblem(report.text())
                || problems.situation().scripts().named(script()).stream().anyMatch(this::namesThing)
                || problems.problemIn(Clauses.of(report.text()).get(0))
                        .filter(first -> first.script().name().equals(script()))
                        .isPresent();
    }

    private boolean isOtherKind(Earlier earlier) {
        return !script().equals(earlier.script);
    }

    /** Anger at the office looks like a report about it. */
    private boolean isOtherThing(Earlier earlier) {
        return problems.situation().scripts().named(script()).stream()
                .anyMatch(script -> isOtherKind(earlier)
                        ? !script.head().inPassing() || !problems.mayBeAnger(report.text())
                        : ProblemReader.isConcrete(script)
                                && (namesThing(script)
                                        || report.analysis().place().named()));
    }

    /** 工地的灯光整夜照着 takes up a word of the complaint about the 工地, and names no fault of its own. */
    private boolean explains(Earlier earlier) {
        String letters = PlainText.withoutAddress(report.text());
        return !AnswerPatterns.describesProblem(letters)
                && !report.analysis().place().named()
                && SharedCharacters.sharedWords(Excerpt.start(letters, 4), earlier.words) > 0;
    }

    private boolean namesThing(Script script) {
        return ProblemReader.namesThing(report.text(), script);
    }

    private String script() {
        return report.analysis().script();
    }
}
