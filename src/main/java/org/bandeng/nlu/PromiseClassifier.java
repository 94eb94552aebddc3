package org.bandeng.nlu;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;

/** Tells whether a clause that speaks for the office promises something or admits a fault. It is learned from examples. */
public final class PromiseClassifier {

    /** The build writes it. It is apart from the {@link TrainedModels}, which every office reads at start-up. */
    static final String FILE = "understanding/promises.bin";

    private static final String PROMISE = "promise";
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    private PromiseClassifier() {}

    /** Returns how probable it is that a clause is a promise or an admission; 1 in another language, which it cannot judge. */
    public static double probability(String clause) {
        return PlainText.isForeign(clause)
                ? 1
                : Shipped.CHARACTERS.probabilities(marked(clause)).getOrDefault(PROMISE, 1.0);
    }

    /** Reads the packaged examples, by label. */
    static Map<String, List<String>> examples() {
        Map<String, List<String>> examples = new TreeMap<>(LabelledSentences.read("understanding/promises.tsv"));
        examples.replaceAll(
                (_, clauses) -> clauses.stream().map(PromiseClassifier::marked).toList());
        return examples;
    }

    /** Marks both ends with a letter, because a clause that ends in 就好 is relief, and 就好了 a promise. Numbers say nothing. */
    static String marked(String clause) {
        return "α" + DIGITS.matcher(PlainText.withoutAddress(clause)).replaceAll("") + "ω";
    }

    private static final class Shipped {
        static final CharacterModel CHARACTERS = read();

        private static CharacterModel read() {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(new ClassPathResource(FILE).getInputStream()))) {
                return CharacterModel.read(in);
            } catch (IOException e) {
                throw new UncheckedIOException("The packaged " + FILE + " cannot be read", e);
            }
        }
    }
}
