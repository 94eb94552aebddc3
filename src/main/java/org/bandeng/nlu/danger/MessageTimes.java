package org.bandeng.nlu.danger;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TrainedModels;

/**
 * Recognises a past or supposed danger that only the whole message gives away: a standing defect with its consequence, or a story
 * that ends by asking who pays. In doubt, a danger is present.
 */
public final class MessageTimes {

    /** The names of the packaged character models. */
    public static final String WHOLES = "times-wholes";

    public static final String ENDINGS = "times-endings";
    public static final String PRESENT = "times-present";

    /** From this probability, a message is past or supposed. */
    private static final double SURE = 0.65;

    /** Below this probability, a clause, a beginning or an end states a fact. */
    private static final double FACT = 0.2;

    /** The same in a long run without punctuation, whose cuts are only guessed. */
    private static final double DICTATED_FACT = 0.5;

    private static final int LONG_RUN = 40;

    /** The same for the first clause, where most callers name their danger. */
    private static final double OPENING_FACT = 0.6;

    /** A shorter first clause has too few words to overrule its danger: 着火了谁负责. */
    private static final int SHORTEST_OPENING = 10;

    /** A shorter message hides nothing from the scorer, and 下楼了 only sounds like the present. */
    private static final int SHORTEST_DESCRIPTION = 14;

    /** The number of last characters, which say what the writer wants. */
    private static final int ENDING = 10;

    private static final String PUNCTUATION = "，,。！!？?；;\\s";
    private static final Pattern CLAUSE_END = Pattern.compile("[" + PUNCTUATION + "]+");

    /** Dictated text has no punctuation, so after 12 characters a clause may end anywhere. */
    private static final Pattern POSSIBLE_CLAUSE_END =
            Pattern.compile("[" + PUNCTUATION + "]+|(?<=[^" + PUNCTUATION + "]{12})");

    /** Stands for punctuation, which the model would drop. 着火了 at the end of a clause differs from 着火了谁管. */
    private static final String CLAUSE_MARK = "丨";

    private final CharacterModel wholes = TrainedModels.shipped().named(WHOLES);
    private final CharacterModel endings = TrainedModels.shipped().named(ENDINGS);
    private final CharacterModel present = TrainedModels.shipped().named(PRESENT);

    MessageTimes() {}

    /** Returns the probability that a message tells of a present danger, and not of a past one or an ordinary matter. */
    double presentDanger(String message, TextAnalyses analyses) {
        return analyses.once(
                this,
                message,
                () -> PlainText.withoutAddress(message).length() < SHORTEST_DESCRIPTION
                        ? 0
                        : 1 - probability(present, marked(message)));
    }

    boolean isPastOrSupposed(String message) {
        if (LongMessageModel.isLong(message)) {
            return false;
        }
        double whole = pastOrSupposed(message);
        // The whole counts twice, because callers in danger also end with blame.
        return DangerScorer.pooled(whole, whole, probability(endings, ending(message))) >= SURE;
    }

    /** Returns the parts that state a fact, which the rest cannot take back: 着火了，烧到我家谁赔. */
    Stream<String> facts(String message) {
        Stream<String> opening = CLAUSE_END
                .splitAsStream(message)
                .filter(clause -> !PlainText.withoutAddress(clause).isEmpty())
                .limit(1)
                .filter(clause -> PlainText.withoutAddress(clause).length() < SHORTEST_OPENING
                        || pastOrSupposed(clause) < OPENING_FACT);
        Stream<String> parts = POSSIBLE_CLAUSE_END
                .matcher(message)
                .results()
                .flatMap(cut -> Stream.of(message.substring(0, cut.start()), message.substring(cut.end())));
        double fact = CLAUSE_END.splitAsStream(message).anyMatch(run -> run.length() > LONG_RUN) ? DICTATED_FACT : FACT;
        return Stream.concat(
                opening,
                Stream.concat(parts, CLAUSE_END.splitAsStream(message)).filter(part -> pastOrSupposed(part) < fact));
    }

    private double pastOrSupposed(String text) {
        return probability(wholes, marked(text));
    }

    private static double probability(CharacterModel model, String text) {
        return model.probabilities(text).getOrDefault(EmergencyDetector.NONE, 0.0);
    }

    /** Returns the input of the model for whole messages. */
    public static String marked(String message) {
        return String.join(CLAUSE_MARK, CLAUSE_END.split(message)) + CLAUSE_MARK;
    }

    /** Returns the input of the model for endings. */
    public static String ending(String message) {
        return Excerpt.end(marked(message), ENDING);
    }
}
