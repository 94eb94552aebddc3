package org.bandeng.nlu.danger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TrainedModels;

/** Names what a person in an emergency needs advice on. The scripts get the name as the variable {@code need}. */
public final class AdviceTopics {

    private static final String EXAMPLES = "understanding/advice-topics.tsv";

    /** The label of examples that need no more than the general advice. */
    private static final String NONE = "-";

    /** Wrong advice is worse than general advice, so a topic must be more probable than all others together. */
    private static final double MIN_PROBABILITY = 0.5;

    /** A clause lacks its context, so it needs more than a whole message. */
    private static final double MIN_FOR_CLAUSE = 0.8;

    /** Their advice begins with a check, so it does no harm if the guess is wrong. */
    private static final List<String> VITAL = List.of("no-breathing", "unconscious", "bleeding");

    private static final double MIN_IF_VITAL = 0.3;

    /** The kinds of emergency in which a topic's advice is right. A topic that is not listed fits all kinds. */
    private static final Map<String, List<String>> KINDS = LabelledSentences.read("understanding/advice-kinds.tsv");

    /** The advice on these topics has compressions, a tourniquet or cooling, so a guess is not enough. */
    private static final Map<String, CardEvidence> NEEDED = Map.of(
            "no-breathing", CardEvidence.NO_BREATHING,
            "unconscious", CardEvidence.UNRESPONSIVE,
            "hanging", CardEvidence.HANGING,
            "bleeding", CardEvidence.BLEEDING,
            "burn", CardEvidence.BURN);

    private AdviceTopics() {}

    /** Returns the topic of a message. Earlier messages may have the words that allow it: 在流血, then 按不住. */
    public static String of(Triage triage, String words) {
        return of(triage.hazard().kind(), words, triage.evidence());
    }

    /**
     * Returns the topic, such as {@code find-valve}; empty if unsure or if the general advice is enough.
     *
     * @param alarmKind the kind of the emergency, such as {@code gas}
     * @param words the first message
     */
    public static String of(String alarmKind, String words) {
        return of(alarmKind, words, Set.of());
    }

    private static String of(String alarmKind, String words, Set<CardEvidence> earlier) {
        Set<CardEvidence> evidence = CardEvidence.union(earlier, CardEvidence.in(words));
        Predicate<String> allowed = topic -> !NEEDED.containsKey(topic) || evidence.contains(NEEDED.get(topic));
        Optional<LiteralSigns.Sign> sign = LiteralSigns.in(alarmKind, words);
        return sign.filter(found -> found.hazard() == Hazard.CARDIAC_ARREST)
                .map(LiteralSigns.Sign::topic)
                .or(() -> BlockedRescue.in(words, false).map(blocked -> "blocked-rescue"))
                .or(() -> learned(alarmKind, words)
                        .filter(allowed)
                        .filter(topic -> !topic.equals("call-failed") || !RescueCalls.isStated("", words)))
                .or(() -> sign.map(LiteralSigns.Sign::topic))
                .or(() -> suspected(words).filter(allowed))
                .orElse("");
    }

    /** Beside an address or other news, a plan may show only in its own clause. */
    private static Optional<String> learned(String alarmKind, String words) {
        String text = PlainText.withoutCodes(words);
        return above(MIN_PROBABILITY, alarmKind, text)
                .or(() -> Findings.clausesOf(text).stream()
                        .flatMap(clause -> above(MIN_FOR_CLAUSE, alarmKind, clause).stream())
                        .findFirst());
    }

    private static Optional<String> suspected(String words) {
        Map<String, Double> all = Shipped.MODEL.probabilities(PlainText.withoutCodes(words));
        return VITAL.stream()
                .filter(topic -> all.getOrDefault(topic, 0.0) > MIN_IF_VITAL)
                .findFirst();
    }

    private static Optional<String> above(double probability, String alarmKind, String text) {
        Map<String, Double> fitting = new HashMap<>(Shipped.MODEL.probabilities(text));
        // The topics that do not fit keep their share, or 总阀在哪 in a lift would get the next best advice.
        fitting.keySet().removeIf(topic -> topic.equals(NONE) || !fits(topic, alarmKind));
        return fitting.entrySet().stream()
                .filter(topic -> topic.getValue() > probability)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean fits(String topic, String alarmKind) {
        return KINDS.getOrDefault(topic, List.of(alarmKind)).contains(alarmKind);
    }

    /** Reads the packaged examples, by topic. */
    public static Map<String, List<String>> examples() {
        return LabelledSentences.read(EXAMPLES);
    }

    private static final class Shipped {
        static final CharacterModel MODEL = TrainedModels.shipped().get(examples(), false);
    }
}
