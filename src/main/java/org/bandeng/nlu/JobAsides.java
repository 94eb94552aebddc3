package org.bandeng.nlu;

import java.util.List;
import java.util.Map;

/** Tells whether a repairer's clause is a remark for colleagues only, such as gossip, blame or a margin. It is learned from examples. */
public final class JobAsides {

    /** The name of the packaged model. */
    static final String MODEL = "job-asides";

    private JobAsides() {}

    /** Returns how probable that is; 1 in another language, which it cannot judge. */
    public static double probability(String clause) {
        return PlainText.isForeign(clause)
                ? 1
                : Shipped.CHARACTERS.probabilities(JobNews.marked(clause)).getOrDefault("aside", 1.0);
    }

    /** Reads the packaged examples, by label. */
    static Map<String, List<String>> examples() {
        return JobNews.markedExamples("understanding/job-asides.tsv");
    }

    private static final class Shipped {

        static final CharacterModel CHARACTERS = TrainedModels.shipped().named(MODEL);
    }
}
