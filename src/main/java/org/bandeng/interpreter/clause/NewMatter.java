package org.bandeng.interpreter.clause;

import java.util.List;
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
        return isAnnounced(earlier)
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

    /**
     * Returns whether a clause of a short message gets its own ticket. Most clauses give the cause or the effect of the one before. A
     * broken thing that is named says where to go, as an address does: 楼道灯坏了，电梯不动了.
     */
    public boolean splitsOff(Earlier earlier) {
        return leaves(earlier)
                && (hasCueOrPlace(earlier)
                        || words.has(Cue.ALSO)
                        || words.hasAddress()
                        || (words.statesFault() && hasScript(words::namesThing)));
    }

    /** Nothing less cuts a long text into several tickets. */
    public boolean hasCueOrPlace(Earlier earlier) {
        return isAnnounced(earlier)
                || isElsewhere(earlier)
                || (isFurther() && words.statesFault() && isOtherKind(earlier) && !isBackground());
    }

    /** 另外 at the start of a clause is enough. But 还有 also goes on with a list, and 要另外请人 announces nothing. */
    private boolean isAnnounced(Earlier earlier) {
        List<Clause> opened = words.parts().stream()
                .filter(part -> part.beginsWith(Cue.CONNECTIVE))
                .toList();
        return words.announcesMatter()
                && (opened.stream().anyMatch(part -> !part.beginsWith(Cue.ALSO))
                        || ((!opened.isEmpty() || probability >= Thresholds.LIKELY)
                                && (words.statesFault() || namesOwnThing(earlier))));
    }

    private boolean namesOwnThing(Earlier earlier) {
        return isOtherKind(earlier)
                || words.place().named()
                || (hasScript(words::namesThing) && (words.isShort() || words.beginsWith(Cue.CONNECTIVE)));
    }

    /** 也 and 还 are common, so they count only at the start, or beside a thing or a fault. In longer words, 还 mostly means "still". */
    private boolean isFurther() {
        return isSure()
                && words.isChat()
                && words.parts().stream()
                        .filter(part -> part.has(Cue.ALSO))
                        .anyMatch(part -> (part.equals(words.first()) && (words.isShort() || part.has(Cue.TOO)))
                                || part.statesFault()
                                || hasScript(part::namesThing));
    }

    private boolean isOwnReport(Earlier earlier) {
        return (isFurther() && (words.isShort() ? namesOwnThing(earlier) : isOtherKind(earlier)))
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
                                && ((isSure() && isProblemThere(earlier))
                                        || (KnownPlace.isIndoors(reader.placeWithId(place.value()))
                                                && !isFloorOfSameMatter(place.name(), earlier))));
    }

    private boolean isFloorOfSameMatter(String place, Earlier earlier) {
        return !earlier.place.isEmpty() && place.startsWith(earlier.place) && !isOtherKind(earlier) && !words.isShort();
    }

    /** Returns whether the words report something at their place. A story also names one for the way there, or in a proposal. */
    private boolean isProblemThere(Earlier earlier) {
        boolean otherProblem = Problems.isUnlike(words, earlier.script) && hasScript(Script::isConcrete);
        boolean namedThere = words.parts().stream()
                .filter(part -> part.place().named())
                .anyMatch(part -> hasScript(part::namesThing) || (part.statesFault() && isOtherKind(earlier)));
        return words.isShort() || ((words.isChat() || words.statesFault()) && (otherProblem || namedThere));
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
                        && !repeats(earlier)
                        && (words.namesThing(script) || words.place().named()));
    }

    /** A letter often begins with the words of its title. */
    private boolean repeats(Earlier earlier) {
        return words.parts().stream().allMatch(part -> earlier.words.contains(part.text()));
    }

    /** 工地的灯光整夜照着 takes up a word of the complaint about the 工地, and names no fault of its own. */
    private boolean explains(Earlier earlier) {
        return !words.statesFault()
                && !words.place().named()
                && SharedCharacters.sharedWords(Excerpt.start(words.letters(), 4), earlier.words) > 0;
    }

    private boolean hasScript(Predicate<Script> sort) {
        return words.situation().isScript(report.script(), sort);
    }
}
