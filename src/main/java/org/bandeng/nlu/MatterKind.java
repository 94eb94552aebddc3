package org.bandeng.nlu;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bandeng.chinese.Excerpt;

/**
 * Whether words are the property company's business. It is learned from examples, apart from the category, because an accusation
 * about the car park has the same category as a broken barrier.
 */
public enum MatterKind {
    /** A repair, more about one, or anything else that needs no secrecy. */
    JOB,
    /** The writer's own bill is wrong. */
    BILL,
    /** The company or one of its people has done wrong, beyond being slow. */
    ACCUSATION,
    /** A private trouble, such as an illness, debts or a divorce. */
    PERSONAL;

    /** The name of the packaged model. */
    static final String MODEL = "matter-kinds";

    /** The packaged scripts whose tickets can reach the company. */
    private static final Set<String> JOBS = Set.of(
            "elevator",
            "ev-charging",
            "facilities",
            "greening",
            "home-repair",
            "lighting",
            "neighbour-dispute",
            "noise",
            "parking",
            "pets",
            "road-drainage",
            "sanitation",
            "security-fire",
            "water-power-gas-heating");

    private static final Set<String> OTHERS =
            Set.of("illegal-building", "other", "policy-question", "praise", "property-mgmt");

    /** Below one half, because the community can pass a repair on, but nobody can take a push back. */
    private static final double TO_KEEP_PRIVATE = 0.25;

    private static final double LIKELY = 0.5;

    private static final double SURE = 0.9;

    /** A few letters can look like anything. */
    private static final int SHORTEST = 4;

    private static final int MAX_LENGTH = 300;

    /** Returns the kind of a text. English is always a job, because the examples are Chinese. */
    public static MatterKind of(String text, TextAnalyses analyses) {
        return of(text, analyses, TO_KEEP_PRIVATE);
    }

    /** Returns the kind of a piece of a message. Without its context, a piece is private only if the model is sure. */
    public static MatterKind ofPiece(String text, TextAnalyses analyses) {
        return of(text, analyses, SURE);
    }

    /** Returns the kind of a remark on a job, such as a rating. Criticism was asked for, so a doubtful one stays with the job. */
    public static MatterKind ofRemark(String text, TextAnalyses analyses) {
        return of(text, analyses, LIKELY);
    }

    private static MatterKind of(String text, TextAnalyses analyses, double toKeepPrivate) {
        String words = Excerpt.start(text, MAX_LENGTH);
        if (analyses.isEnglish()
                || PlainText.isForeign(words)
                || analyses.withoutAddress(words).length() < SHORTEST) {
            return JOB;
        }
        Map<String, Double> likely = analyses.probabilities(Shipped.CHARACTERS, words);
        double accusation = ACCUSATION.probabilityIn(likely);
        double personal = PERSONAL.probabilityIn(likely);
        if (accusation + personal > toKeepPrivate) {
            return accusation >= personal ? ACCUSATION : PERSONAL;
        }
        return BILL.probabilityIn(likely) > LIKELY ? BILL : JOB;
    }

    /** Returns whether the company must not read it. */
    public boolean isPrivate() {
        return this == ACCUSATION || this == PERSONAL;
    }

    /** Returns the script whose tickets stay with the community; empty unless it is private. */
    public Optional<String> script() {
        return Optional.of(this == ACCUSATION ? "property-mgmt" : "other").filter(any -> isPrivate());
    }

    /** Returns whether its {@link #script} replaces a guessed category. An office's own script stays, because the office has routed it. */
    public boolean overrules(String category) {
        return (isPrivate() && JOBS.contains(category)) || (this == ACCUSATION && OTHERS.contains(category));
    }

    /** Returns its label in the examples. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private double probabilityIn(Map<String, Double> byLabel) {
        return byLabel.getOrDefault(label(), 0.0);
    }

    /** Reads the packaged examples, by label. */
    static Map<String, List<String>> examples() {
        return LabelledSentences.read("understanding/matter-kinds.tsv");
    }

    private static final class Shipped {
        static final CharacterModel CHARACTERS = TrainedModels.shipped().named(MODEL);
    }
}
