package org.bandeng.nlu;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;

/** What a repairer's message says about his job. It is learned from examples, apart from the interpreter, and only chooses what he is asked. */
public enum JobNews {
    DONE,
    /** The job is done, and he has been paid. */
    DONE_PAID,
    PAID,
    /** He says only that he has not been paid. */
    UNPAID,
    QUOTE,
    /** A part of the work remains, or it is only a stopgap. */
    UNFINISHED,
    PARTS,
    CONTRACTOR,
    /** It has to wait for weeks or months. */
    LONG,
    /** The resident has to find somebody else, such as the gas company. */
    NOT_OURS,
    /** The resident no longer wants the repair. */
    CALLED_OFF,
    /** He asks the office to do something. */
    OFFICE,
    OTHER;

    /** The name of the packaged model. */
    static final String MODEL = "job-news";

    private static final double LIKELY = 0.5;
    private static final int MAX_LENGTH = 200;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{2,}");

    /** Returns the likely news; {@link #OTHER} in doubt. */
    public static JobNews in(String text) {
        Map<String, Double> likely = probabilities(text);
        double paid = PAID.share(likely) + DONE_PAID.share(likely);
        if (paid >= LIKELY) {
            return PAID.share(likely) > DONE_PAID.share(likely) ? PAID : DONE_PAID;
        }
        return Stream.of(values())
                .filter(news -> news.share(likely) >= LIKELY)
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns how probable it is that a text says one of these. */
    public static double probability(String text, JobNews... any) {
        Map<String, Double> likely = probabilities(text);
        return Stream.of(any).mapToDouble(news -> news.share(likely)).sum();
    }

    private static Map<String, Double> probabilities(String text) {
        return PlainText.isForeign(text)
                ? Map.of()
                : Shipped.CHARACTERS.probabilities(marked(Excerpt.start(text, MAX_LENGTH)));
    }

    private double share(Map<String, Double> byLabel) {
        return byLabel.getOrDefault(name().toLowerCase(Locale.ROOT).replace('_', '-'), 0.0);
    }

    /** Marks the end, because the last clause tells the outcome. All numbers read alike, and one at the start is a room. */
    static String marked(String text) {
        return NUMBER.matcher(text.replaceFirst("^[0-9]{3,4}", "")).replaceAll("δ") + "ω";
    }

    /** Reads the packaged examples, by label. */
    static Map<String, List<String>> examples() {
        return markedExamples("understanding/job-news.tsv");
    }

    static Map<String, List<String>> markedExamples(String file) {
        Map<String, List<String>> examples = new TreeMap<>(LabelledSentences.read(file));
        examples.replaceAll((_, texts) -> texts.stream().map(JobNews::marked).toList());
        return examples;
    }

    private static final class Shipped {

        static final CharacterModel CHARACTERS = TrainedModels.shipped().named(MODEL);
    }
}
