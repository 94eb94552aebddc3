package org.bandeng.nlu;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.conversation.release.DialogRelease;

/** Trains the models that come with the program; {@code bin/train} runs it. */
final class ModelTrainer {

    private static final Path RESOURCES = Path.of("src/main/resources");
    private static final Pattern CLAUSE = Pattern.compile("[，,。！!？?；;\\s]+");

    /** The digest of what the danger model was trained with. */
    static final Path DIGEST = Path.of("src/test/resources/understanding/danger.digest");

    private static final double HARMLESS = 0.4;

    /** The cost parameter of the danger model, chosen from 10 and 30. */
    private static final double CLOSELY = 30;

    /** Shorter clauses carry too little meaning. */
    private static final int SHORTEST_CLAUSE = 3;

    /** The network accepts longer texts, but they take more time and the subject is usually in the first words. */
    private static final int READ_AT_MOST = 64;

    private ModelTrainer() {}

    /** @param arguments {@code encoder}: learns the sentence encoder anew, too, which takes minutes */
    public static void main(String... arguments) throws IOException {
        if (List.of(arguments).contains("encoder")) {
            trainEncoder();
        }
        Map<UUID, CharacterModel> models = new HashMap<>();
        for (TrainingData data : TrainingData.all()) {
            models.put(
                    TrainedModels.key(data.examples(), data.extended()),
                    CharacterModel.train(data.examples(), data.extended()));
        }
        models.put(TrainedModels.key(EmergencyDetector.DANGER), trainDanger());
        TrainedModels.write(models, RESOURCES.resolve(TrainedModels.FILE));
        Files.writeString(DIGEST, digest());
    }

    /** Returns a digest of the current examples, which is used to detect an outdated model. */
    static String digest() {
        return TrainedModels.key(new TreeMap<>(EmergencyDetector.examples()) + "" + new TreeMap<>(ordinary()))
                .toString();
    }

    /** Adds ordinary examples as negatives, except those that a first model finds similar to an emergency. */
    private static CharacterModel trainDanger() {
        Map<String, List<String>> labelled = new HashMap<>(EmergencyDetector.byDanger(EmergencyDetector.examples()));
        labelled.replaceAll((label, sentences) ->
                sentences.stream().map(EmergencyDetector::normalized).toList());
        CharacterModel first = CharacterModel.train(labelled, true);
        Map<String, List<String>> all = new HashMap<>(labelled);
        all.replaceAll((label, sentences) -> label.equals(EmergencyDetector.DANGER)
                ? sentences
                : Stream.concat(
                                sentences.stream(),
                                ordinary().values().stream()
                                        .flatMap(List::stream)
                                        .map(EmergencyDetector::normalized)
                                        .filter(words ->
                                                first.probabilities(words).getOrDefault(EmergencyDetector.DANGER, 0.0)
                                                        < HARMLESS))
                        .distinct()
                        .toList());
        return CharacterModel.train(all, true, CLOSELY);
    }

    private static Map<String, List<String>> ordinary() {
        Map<String, List<String>> ordinary = new HashMap<>(TrainingData.categories());
        ordinary.putAll(LabelledSentences.read(MessageClassifier.INTENTS));
        return ordinary;
    }

    /**
     * What one shipped model is trained with.
     *
     * @param examples sentences by label
     */
    record TrainingData(Map<String, List<String>> examples, boolean extended) {

        static List<TrainingData> all() {
            Map<String, List<String>> emergencies = EmergencyDetector.examples();
            return List.of(
                    new TrainingData(categories(), false),
                    new TrainingData(EmergencyDetector.kinds(emergencies), true),
                    new TrainingData(LabelledSentences.read(MessageClassifier.INTENTS), false),
                    new TrainingData(LabelledSentences.read(MessageClassifier.FOLLOW_UPS), false),
                    new TrainingData(LabelledSentences.read(MessageClassifier.EMERGENCY_REPLIES), false));
        }

        private static Map<String, List<String>> categories() {
            return ((ExampleUnderstanding)
                            DialogRelease.read(Path.of("dialogs")).understanding())
                    .examples();
        }
    }

    private static void trainEncoder() throws IOException {
        List<String> examples = Stream.of(
                        TrainingData.categories(),
                        EmergencyDetector.examples(),
                        LabelledSentences.read(MessageClassifier.INTENTS),
                        LabelledSentences.read(MessageClassifier.EMERGENCY_REPLIES))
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
