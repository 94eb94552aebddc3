package org.bandeng.nlu;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.ClauseTimes;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.danger.EnglishDangerModel;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.HazardWords;
import org.bandeng.nlu.danger.LongMessageModel;
import org.bandeng.nlu.danger.MessageTimes;
import org.bandeng.nlu.danger.RescueCalls;
import org.bandeng.nlu.danger.TriageModel;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.EnglishCategories;
import org.bandeng.yaml.ProblemsException;

/**
 * Trains the models that come with the program. The build compiles and runs this class before the tests, so it may use only
 * the main code.
 */
final class ModelTrainer {

    private static final double HARMLESS = 0.4;

    /** The cost parameter of the danger model, chosen from 10 and 30. */
    private static final double CLOSELY = 30;

    /** Triage learns from one in so many harmless messages. All of them would drown its own examples. */
    private static final int HARMLESS_SAMPLE = 4;

    private static final int LONGEST_FOR_TRIAGE = 32;

    private static final int LONGEST_REMARK = 14;

    /** One in so many examples of time is also put between two harmless messages. */
    private static final int EMBEDDED_SAMPLE = 4;

    /** One in so many short examples is also learned with a relative before it, and with a plea behind it. */
    private static final int BALANCED_SAMPLE = 4;

    private static final int LONGEST_BALANCED = 12;

    private static final List<String> PLEA_ENDINGS = List.of("", "", "吧", "啊", "呀");

    /** Besides one model for each {@link TrainingData}, there are two for danger, three for its time, three for triage, one for the {@link MatterKind} and one for promises. */
    private static final int FURTHER_MODELS = 12;

    /** The kinds of matter learn from one in so many ordinary examples and turns. All of them would drown the accusations. */
    private static final int JOB_SAMPLE = 4;

    private static final int TURN_SAMPLE = 16;

    private final ModelCache cache;
    private final List<TrainingData> inputs = TrainingData.all();
    private final List<Map<String, List<String>>> english = List.of(
            EnglishCategories.examples(DialogFiles.read(Path.of("dialogs")).scripts()),
            TodayList.englishExamples(),
            EnglishDangerModel.byHazard(),
            EnglishDangerModel.byDanger());
    private int ready;

    private ModelTrainer(ModelCache cache) {
        this.cache = cache;
    }

    /** @param arguments the folder of the main classes, which gets the models; the folder that keeps them between builds */
    public static void main(String... arguments) throws IOException {
        Path classes = Path.of(arguments[0]);
        Path models = classes.resolve(TrainedModels.FILE);
        ModelCache cache = new ModelCache(Path.of(arguments[1]), classes);
        try {
            System.out.println(
                    "Training the bot's models, in about a minute. Later builds train only what has changed.");
            ModelTrainer trainer = new ModelTrainer(cache);
            trainer.writePromises(classes.resolve(PromiseClassifier.FILE));
            TrainedModels.write(trainer.trainAll(), models);
            cache.prune();
        } catch (ProblemsException invalid) {
            System.out.println("The models were not trained, because scripts have mistakes:\n" + invalid.getMessage());
            // With the earlier models the program can start, and goes on with the scripts that it published last.
            System.exit(Files.exists(models) ? 0 : 1);
        }
    }

    private void writePromises(Path file) throws IOException {
        CharacterModel model = train(PromiseClassifier.examples(), true);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            model.write(out);
        }
    }

    private Map<UUID, CharacterModel> trainAll() {
        CompletableFuture<CharacterModel> danger = CompletableFuture.supplyAsync(this::trainDanger);
        CompletableFuture<Map<UUID, CharacterModel>> times = danger.thenApply(this::trainTimes);
        Map<UUID, CharacterModel> models = new HashMap<>();
        for (TrainingData data : inputs) {
            models.put(TrainedModels.key(data.examples(), data.extended()), train(data.examples(), data.extended()));
        }
        for (Map<String, List<String>> examples : english) {
            models.put(EnglishClassifier.key(examples), train(EnglishClassifier.hashed(examples), false));
        }
        models.putAll(trainTriage());
        models.put(TrainedModels.key(MatterKind.MODEL), trainMatterKinds());
        models.put(TrainedModels.key(JobNews.MODEL), train(JobNews.examples(), true));
        models.put(TrainedModels.key(JobAsides.MODEL), train(JobAsides.examples(), true));
        models.putAll(times.join());
        models.put(TrainedModels.key(EmergencyDetector.DANGER), danger.join());
        return models;
    }

    private CharacterModel train(Map<String, List<String>> examples, boolean extended) {
        return train(examples, extended, CharacterModel.COST);
    }

    private CharacterModel train(Map<String, List<String>> examples, boolean extended, double cost) {
        CharacterModel model = cache.train(examples, extended, cost);
        showProgress();
        return model;
    }

    private synchronized void showProgress() {
        System.out.printf("Model %d of %d is ready%n", ++ready, inputs.size() + english.size() + FURTHER_MODELS);
    }

    /** Adds ordinary messages as jobs, unless they have a label. Those that a first model doubted have one. */
    private CharacterModel trainMatterKinds() {
        Map<String, List<String>> all = new HashMap<>(MatterKind.examples());
        Set<String> labelled = new HashSet<>();
        all.values().forEach(labelled::addAll);
        Stream<String> reports = TrainingData.categories().entrySet().stream()
                .filter(script -> !script.getKey().equals("property-mgmt"))
                .flatMap(script -> script.getValue().stream())
                .filter(words -> words.hashCode() % JOB_SAMPLE == 0);
        Stream<String> turns = LabelledTurn.shipped().stream()
                .map(LabelledTurn::message)
                .filter(words -> words.hashCode() % TURN_SAMPLE == 0);
        List<String> jobs = Stream.concat(reports, turns)
                .distinct()
                .filter(words -> !labelled.contains(words))
                .toList();
        all.merge(MatterKind.JOB.label(), jobs, ModelTrainer::concat);
        return train(all, false);
    }

    /**
     * Adds ordinary examples and calm turns as negatives. Their labels were not made for danger, so one that names a hazard is left
     * out if a first model finds it similar to an emergency.
     */
    private CharacterModel trainDanger() {
        Map<String, List<String>> labelled =
                mapped(EmergencyDetector.byDanger(EmergencyDetector.examples()), EmergencyDetector::normalized);
        CharacterModel first = train(labelled, true);
        Stream<String> calm = Stream.concat(
                harmlessTo(first, ordinary()),
                calmTurns().filter(words -> HazardWords.kindsIn(words).isEmpty() || isHarmlessTo(first, words)));
        Map<String, List<String>> all = new HashMap<>(labelled);
        all.put(
                "-",
                Stream.concat(labelled.get("-").stream(), calm.map(EmergencyDetector::normalized))
                        .distinct()
                        .toList());
        all.replaceAll((label, sentences) -> concat(sentences, withRelativesAndPleas(sentences)));
        return train(all, true, CLOSELY);
    }

    /** Most examples with 老伴 or 快来人 are emergencies. Adding such words only to the calm ones would silence true emergencies. */
    private static List<String> withRelativesAndPleas(List<String> messages) {
        return messages.stream()
                .filter(message -> message.length() <= LONGEST_BALANCED && message.hashCode() % BALANCED_SAMPLE == 0)
                .flatMap(message -> {
                    Random random = new Random(message.hashCode());
                    return Stream.of(
                            anyOf(HazardWords.relatives(), random) + message,
                            message + anyOf(HazardWords.pleas(), random) + anyOf(PLEA_ENDINGS, random));
                })
                .toList();
    }

    private static String anyOf(List<String> words, Random random) {
        return words.get(random.nextInt(words.size()));
    }

    /** Leaves out the turns during an emergency, because even their calm labels are about a danger. */
    private static Stream<String> calmTurns() {
        return withoutDanger()
                .filter(turn -> turn.situation().emergency() == null)
                .filter(turn -> Stream.ofNullable(turn.situation().questions())
                        .flatMap(List::stream)
                        .noneMatch(question -> "danger".equals(question.subject())))
                .map(LabelledTurn::message);
    }

    private static Stream<String> harmlessTo(CharacterModel danger, Map<String, List<String>> examples) {
        return examples.values().stream().flatMap(List::stream).filter(words -> isHarmlessTo(danger, words));
    }

    private static boolean isHarmlessTo(CharacterModel danger, String words) {
        return danger.probabilities(EmergencyDetector.normalized(words)).getOrDefault(EmergencyDetector.DANGER, 0.0)
                < HARMLESS;
    }

    /** Reads present dangers and past or supposed ones, under the detector's two labels. */
    private static Map<String, List<String>> times() {
        return LabelledSentences.read("understanding/message-times.tsv");
    }

    private Map<UUID, CharacterModel> trainTimes(CharacterModel danger) {
        Map<String, List<String>> alarms = EmergencyDetector.byDanger(EmergencyDetector.examples());
        Map<String, List<String>> times = new TreeMap<>(times());
        times.merge(EmergencyDetector.DANGER, alarms.get(EmergencyDetector.DANGER), ModelTrainer::concat);
        Map<String, List<String>> findings = TriageModel.findingExamples();
        for (Hazard hazard : Hazard.values()) {
            times.merge(
                    EmergencyDetector.DANGER, findings.getOrDefault(hazard.code(), List.of()), ModelTrainer::concat);
        }
        times.replaceAll((label, messages) -> concat(messages, embedded(messages, alarms.get("-"))));
        Map<String, List<String>> all = new TreeMap<>(times);
        all.merge("-", concat(alarms.get("-"), embedded(alarms.get("-"), alarms.get("-"))), ModelTrainer::concat);
        for (Map<String, List<String>> reports : List.of(ordinary(), TodayExamples.packaged(), turnsWithoutDanger())) {
            all.merge("-", harmlessTo(danger, reports).toList(), ModelTrainer::concat);
        }
        // Short examples without a finding are remarks during an emergency.
        all.merge(
                "-",
                findings.getOrDefault("-", List.of()).stream()
                        .filter(words -> words.length() > LONGEST_REMARK)
                        .toList(),
                ModelTrainer::concat);
        return Map.of(
                TrainedModels.key(MessageTimes.PRESENT), train(mapped(all, MessageTimes::marked), false),
                TrainedModels.key(MessageTimes.WHOLES), train(mapped(times, MessageTimes::marked), true),
                TrainedModels.key(MessageTimes.ENDINGS), train(mapped(times, MessageTimes::ending), false));
    }

    /** Without these, the words of any complaint would put a danger in its middle into the past. */
    private static List<String> embedded(List<String> messages, List<String> harmless) {
        return messages.stream()
                .filter(message -> message.hashCode() % EMBEDDED_SAMPLE == 0)
                .map(message -> {
                    Random random = new Random(message.hashCode());
                    return String.join(
                            random.nextInt(3) == 0 ? "" : "，",
                            harmless.get(random.nextInt(harmless.size())),
                            message,
                            harmless.get(random.nextInt(harmless.size())));
                })
                .toList();
    }

    private static Map<String, List<String>> mapped(Map<String, List<String>> examples, UnaryOperator<String> change) {
        Map<String, List<String>> changed = new TreeMap<>(examples);
        changed.replaceAll((label, messages) -> messages.stream().map(change).toList());
        return changed;
    }

    private static List<String> concat(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** Adds the detector's examples of each kind that has only one hazard, and some of its harmless ones. */
    private Map<UUID, CharacterModel> trainTriage() {
        Map<String, List<String>> findings = new HashMap<>(TriageModel.findingExamples());
        Map<String, List<String>> casualties = new HashMap<>(TriageModel.casualtyExamples());
        Map<String, List<String>> alarms = EmergencyDetector.examples();
        alarms.forEach((kind, messages) -> {
            List<Hazard> hazards = Stream.of(Hazard.values())
                    .filter(hazard -> hazard.kind().equals(kind))
                    .toList();
            if (hazards.size() == 1) {
                findings.merge(hazards.get(0).code(), messages, ModelTrainer::withShortOnes);
            }
        });
        List<String> harmless = alarms.getOrDefault("-", List.of()).stream()
                .filter(words -> words.hashCode() % HARMLESS_SAMPLE == 0)
                .toList();
        findings.merge("-", harmless, ModelTrainer::withShortOnes);
        List<String> unhurt = withShortOnes(casualties.getOrDefault("-", List.of()), harmless);
        casualties.remove("-");
        // Words of despair show who is meant, but no injury.
        Set<String> despair = Stream.of(Hazard.SELF_HARM, Hazard.SELF_HARM_MEANS)
                .flatMap(hazard -> findings.getOrDefault(hazard.code(), List.of()).stream())
                .collect(Collectors.toSet());
        List<String> hurt = casualties.values().stream()
                .flatMap(List::stream)
                .filter(words -> !despair.contains(words))
                .toList();
        return Map.of(
                TrainedModels.key(TriageModel.FINDINGS), train(findings, false),
                TrainedModels.key(TriageModel.HURT), train(Map.of(TriageModel.HURT, hurt, "-", unhurt), false),
                TrainedModels.key(TriageModel.CASUALTIES), train(casualties, true));
    }

    private static List<String> withShortOnes(List<String> examples, List<String> further) {
        return Stream.concat(examples.stream(), further.stream().filter(words -> words.length() <= LONGEST_FOR_TRIAGE))
                .distinct()
                .toList();
    }

    private static Map<String, List<String>> turnsWithoutDanger() {
        return Map.of("turns", withoutDanger().map(LabelledTurn::message).toList());
    }

    private static Stream<LabelledTurn> withoutDanger() {
        return LabelledTurn.shipped().stream()
                .filter(turn -> turn.readings().get(0).stream()
                        .noneMatch(label -> label.verb() == Verb.RAISE_ALARM || label.verb() == Verb.UPDATE_EMERGENCY));
    }

    private static Map<String, List<String>> ordinary() {
        Map<String, List<String>> ordinary = new HashMap<>(TrainingData.categories());
        ordinary.put(
                "turns",
                LabelledTurn.shipped().stream()
                        .filter(turn -> turn.author().equals("intents"))
                        .map(LabelledTurn::message)
                        .toList());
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
                    new TrainingData(LongMessageModel.examples(emergencies), false),
                    new TrainingData(ClauseTimes.examples(), true),
                    new TrainingData(AdviceTopics.examples(), false),
                    new TrainingData(TodayExamples.packaged(), false),
                    new TrainingData(AlarmDenial.examples(), false),
                    new TrainingData(RescueCalls.examples(), true),
                    new TrainingData(DeadlineProtest.examples(), false));
        }

        static Map<String, List<String>> categories() {
            return ((ExampleUnderstanding)
                            DialogRelease.read(Path.of("dialogs")).understanding())
                    .examples();
        }
    }
}
