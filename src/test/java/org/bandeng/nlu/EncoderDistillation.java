package org.bandeng.nlu;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.nlu.ModelTrainer.TrainingData;
import org.bandeng.nlu.danger.EmergencyDetector;

/** Learns the sentence encoder from its neural network, which takes minutes; {@code bin/train} runs it. */
final class EncoderDistillation {

    private static final Path RESOURCES = Path.of("src/main/resources");
    private static final Pattern CLAUSE = Pattern.compile("[，,。！!？?；;\\s]+");

    /** Shorter clauses carry too little meaning. */
    private static final int SHORTEST_CLAUSE = 3;

    /** The network accepts longer texts, but they take more time and the subject is usually in the first words. */
    private static final int READ_AT_MOST = 64;

    private EncoderDistillation() {}

    public static void main(String... arguments) throws IOException {
        List<String> examples = Stream.of(
                        TrainingData.categories(),
                        EmergencyDetector.examples(),
                        Map.of(
                                "turns",
                                LabelledTurn.shipped().stream()
                                        .map(LabelledTurn::message)
                                        .toList()))
                .flatMap(each -> new TreeMap<>(each).values().stream())
                .flatMap(List::stream)
                .toList();
        Set<String> whole = new LinkedHashSet<>();
        examples.forEach(example -> whole.add(head(PlainText.withoutAddress(example))));
        TfIdf terms = TfIdf.of(whole, 2, false);
        Set<String> all = new LinkedHashSet<>(whole);
        examples.stream()
                .flatMap(CLAUSE::splitAsStream)
                .map(PlainText::withoutAddress)
                .filter(clause -> clause.length() >= SHORTEST_CLAUSE)
                .forEach(clause -> all.add(head(clause)));
        all.remove("");
        List<String> sentences = List.copyOf(all);
        System.out.printf("%,d sentences, %,d terms%n", sentences.size(), terms.size());
        BgeEncoder network = new BgeEncoder();
        float[][] vectors = IntStream.range(0, sentences.size())
                .parallel()
                .mapToObj(i -> network.encode(sentences.get(i)))
                .toArray(float[][]::new);
        try (DataOutputStream out = new DataOutputStream(
                new BufferedOutputStream(Files.newOutputStream(RESOURCES.resolve(SentenceEncoder.FILE))))) {
            EncoderTrainer.train(terms, sentences, vectors).write(out);
        }
    }

    private static String head(String sentence) {
        return sentence.length() <= READ_AT_MOST ? sentence : sentence.substring(0, READ_AT_MOST);
    }
}
