package org.bandeng.conversation;

import java.util.EnumSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.FollowUpIntent;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.Understanding;

/**
 * Decides whether a message reports another problem or goes on with the report before it.
 *
 * <p>The weights come from a logistic regression on 2,260 pairs of messages (docs/understanding.md).
 */
public record SubjectChangeDetector(DialogRelease release) {

    /** Fitted as 0.9, and raised because a lost report is the worse mistake. */
    private static final double BIAS = 1.7;

    private static final double FOLLOW_UP_WEIGHT = 0.63;
    private static final double INTENT_WEIGHT = 0.29;
    private static final double OTHER_CATEGORY_WEIGHT = 2.65;
    private static final double SIMILARITY_WEIGHT = -12.75;

    /** Lower than fitted, because the pairs had no details that begin with 还有. */
    private static final double CONNECTIVE_WEIGHT = 3;

    /** Limits the say of a classifier that is certain. */
    private static final double SMOOTHING = 0.002;

    private static final Pattern CONNECTIVE = Pattern.compile("^(?:还有(?!没)|另外|另$|再一个|再报|再说一|对了|顺便|顺带)");

    /**
     * Returns whether a message reports another problem.
     *
     * @param report the words of the earlier report
     * @param title the title of its category
     */
    public boolean isAnotherProblem(String message, String report, String title) {
        // The classifiers take any text with 对了 for a report.
        String words = CONNECTIVE.matcher(message).replaceFirst("");
        Understanding nlu = release.understanding();
        TextVectorizer texts = nlu.vectorizer();
        Prediction<FollowUpIntent> followUp =
                nlu.followUp(words, EnumSet.of(FollowUpIntent.REPORT, FollowUpIntent.DETAIL));
        Prediction<Intent> intent = nlu.intent(words, EnumSet.of(Intent.REPORT, Intent.ADD));
        return BIAS
                        + FOLLOW_UP_WEIGHT * logOdds(followUp, FollowUpIntent.REPORT)
                        + INTENT_WEIGHT * logOdds(intent, Intent.REPORT)
                        + OTHER_CATEGORY_WEIGHT * otherCategory(words, title)
                        + SIMILARITY_WEIGHT * texts.vector(words).similarity(texts.vector(report))
                        + (hasConnective(message) ? CONNECTIVE_WEIGHT : 0)
                > 0;
    }

    /** Returns whether a clause of the text announces another subject: 另外, 对了. */
    public static boolean hasConnective(String words) {
        return Stream.of(words.split("[，,。！!\\s]")).anyMatch(CONNECTIVE.asPredicate());
    }

    /** Returns the highest probability of a kind of problem other than the report's. */
    private double otherCategory(String words, String title) {
        return release.understanding().categories(words).stream()
                .filter(guess -> release.scripts()
                        .named(guess.category())
                        .filter(script -> script.opensTicket()
                                && !script.answersQuestions()
                                && !script.head().inPassing()
                                && !script.title().equals(title))
                        .isPresent())
                .findFirst()
                .map(Analysis.Guess::probability)
                .orElse(0.0);
    }

    private static <K extends Enum<K>> double logOdds(Prediction<K> ofTwo, K kind) {
        double probability = ofTwo.kind() == kind ? ofTwo.probability() : 1 - ofTwo.probability();
        return Math.log((probability + SMOOTHING) / (1 - probability + SMOOTHING));
    }
}
