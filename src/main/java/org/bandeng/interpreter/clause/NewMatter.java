package org.bandeng.interpreter.clause;

import java.util.function.Predicate;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Thresholds;

/**
 * The evidence that words which look like a report begin another matter. People explain, give history and blame somebody, and a
 * model reads each such sentence as a report.
 *
 * @param report the words with the place and category of their report
 * @param probability that the words are a report
 */
public record NewMatter(Clause words, Input.Words report, double probability) {

    /** What a report needs that is not short. */
    public static final double CERTAIN = 0.97;

    /**
     * The matter that the words may go on with. What is not known of it is empty.
     *
     * @param ours whether our message about it came last, so that a report of any length can leave it
     */
    public record Earlier(String script, String words, String place, boolean ours) {}

    public static String placeIn(Input.Words words) {
        return words.place().isOne() ? words.place().one().name() : "";
    }

    public boolean leaves(Earlier earlier) {
        return words.announcesMatter()
                || isElsewhere(earlier)
                || needsOwnTicket(earlier)
                || ((isOwnReport(earlier) || isHeadline(earlier)) && !isBackground());
    }

    /** One clause that is surely a report, and has nothing of the earlier matter: 停车费太高. */
    private boolean isHeadline(Earlier earlier) {
        return probability >= Thresholds.IN_STORY
                && words.isChat()
                && words.parts().size() == 1
                && words.problem().isPresent()
                && Problems.isUnlike(words, earlier.script)
                && isOtherThing(earlier)
                && !explains(earlier);
    }

    /** Nothing less cuts a long text into several tickets. */
    public boolean hasCueOrPlace(Earlier earlier) {
        return words.announcesMatter()
                || isElsewhere(earlier)
                || (isFurther() && words.statesFault() && isOtherKind(earlier) && !isBackground());
    }

    /** 也 and 还 are so common that in longer words they count only beside a thing or a fault. */
    private boolean isFurther() {
        return isSure()
                && words.isChat()
                && words.parts().stream()
                        .filter(part -> part.has(Cue.ALSO))
                        .anyMatch(part -> words.isShort() || part.statesFault() || hasScript(part::namesThing));
    }

    private boolean isOwnReport(Earlier earlier) {
        return (isFurther() && (words.isShort() || isOtherKind(earlier)))
                || (earlier.ours && probability >= Thresholds.LIKELY && isOtherKind(earlier) && isPlain())
                || (isSureForItsLength(earlier)
                        && isOtherThing(earlier)
                        && !explains(earlier)
                        && (isPlain() || report.place().named()));
    }

    /** A fault that is over or feared gives weight to the matter. Without a fault, the reader takes 过年 for the past. */
    private boolean isBackground() {
        return words.statesFault() && words.isPastOrSupposed();
    }

    /** After a feature's message, which has only a category, the report must name its place or be plainly of another kind. */
    public boolean isPlainReportBeside(String category) {
        Earlier earlier = new Earlier(category, "", "", true);
        return isOtherKind(earlier) ? isPlain() || isElsewhere(earlier) : words.statesFault() && isElsewhere(earlier);
    }

    /** A second problem of the first report has been asked for again, or a repair has come with a wrong fee. */
    private boolean needsOwnTicket(Earlier earlier) {
        String first = words.first().text();
        boolean second = earlier.words.contains(first)
                && !words.read(earlier.words).first().contains(first);
        return (isOtherKind(earlier) && second && words.first().mayBeReport())
                || (words.isShort() && words.has(Cue.WRONG_FEE));
    }

    /** A long explanation often mentions the garage or a gate, but hardly another building. */
    private boolean isElsewhere(Earlier earlier) {
        MessageReader reader = words.message().reader();
        return report.place().named()
                && !report.place().wide()
                && report.place().places().stream()
                        .anyMatch(place -> !earlier.place.startsWith(place.name())
                                && ((isSure() && isProblemAtSpot(earlier))
                                        || KnownPlace.isIndoors(reader.placeWithId(place.value()))));
    }

    /** A story names a spot for the way there, or in a proposal: 西门边有块空地，建议利用起来. */
    private boolean isProblemAtSpot(Earlier earlier) {
        if (words.isShort()
                || words.parts().stream().anyMatch(part -> part.place().named() && part.statesFault())) {
            return true;
        }
        Clause opening = words.first();
        return (words.isChat() || words.statesFault())
                && opening.place().named()
                && hasScript(script -> script.isConcrete() && (isOtherKind(earlier) || opening.namesThing(script)));
    }

    /** A few words that name a thing and its fault are a report, whatever the model doubts. */
    private boolean isSure() {
        return probability >= Thresholds.SURE
                || (words.isShort()
                        && words.statesFault()
                        && words.problem()
                                .filter(problem -> problem.isConcrete() && words.namesThing(problem.script()))
                                .isPresent());
    }

    /** Longer words tell the matter again, unless they are of another kind and come to the point at once. */
    private boolean isSureForItsLength(Earlier earlier) {
        return words.isShort()
                ? isSure() && (isOtherKind(earlier) || words.parts().size() == 1 || probability >= Thresholds.SURE)
                : words.isChat()
                        && probability >= Thresholds.IN_STORY
                        && Problems.isUnlike(words, earlier.script)
                        && (words.parts().size() == 1
                                || hasScript(script ->
                                        script.isConcrete() && words.first().namesThing(script)));
    }

    /** 拐角那儿最多，快来扫一下 names no thing and no fault, and does not begin with a problem. */
    private boolean isPlain() {
        return words.statesFault()
                || hasScript(words::namesThing)
                || words.first()
                        .problem()
                        .filter(first -> hasScript(first.script()::equals))
                        .isPresent();
    }

    private boolean isOtherKind(Earlier earlier) {
        return !report.script().equals(earlier.script);
    }

    /** Anger at the office looks like a report about it. */
    private boolean isOtherThing(Earlier earlier) {
        return hasScript(script -> isOtherKind(earlier)
                ? !script.head().inPassing() || !words.mayBeAnger()
                : script.isConcrete()
                        && (words.namesThing(script) || report.place().named()));
    }

    /** 工地的灯光整夜照着 takes up a word of the complaint about the 工地, and names no fault of its own. */
    private boolean explains(Earlier earlier) {
        return !words.statesFault()
                && !report.place().named()
                && SharedCharacters.sharedWords(Excerpt.start(words.letters(), 4), earlier.words) > 0;
    }

    private boolean hasScript(Predicate<Script> sort) {
        return words.situation().isScript(report.script(), sort);
    }
}
