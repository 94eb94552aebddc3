package org.bandeng.nlu.danger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.NearestExamples;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TrainedModels;
import org.bandeng.nlu.danger.EmergencyDetector.Danger;

/** Scores the pieces of a text against the examples of emergencies. {@link EmergencyDetector} weighs their context. */
final class DangerScorer {

    /** Below this probability, the character model alone rules out an emergency. */
    private static final double CERTAINLY_SAFE = 0.05;

    /**
     * The typical length of an emergency phrase, in characters. Windows are scored separately so that surrounding text does not
     * dilute them.
     */
    private static final int WINDOW = 12;

    /** Above this probability, the character model alone confirms an emergency. */
    private static final double CERTAINLY_DANGER = 0.97;

    /** The probability that a window must reach to support {@link MessageTimes}. */
    private static final double SUSPICIOUS = 0.3;

    /** How many times as likely a type of emergency is if the words name it. */
    private static final double NAMED_KIND = 30;

    private static final int SHORTEST_CLAUSE = 5;
    private static final int LONGEST_PIECE = 60;

    private static final Pattern CLAUSE = Pattern.compile("(?<=[，,。！!？?；;\\n])");

    /** The examples are Chinese. A few contain Latin letters, so the model takes any other script for a sign of danger. */
    static final TextPattern FOREIGN_LETTERS = TextPattern.compile("[\\p{L}&&[^\\p{IsHan}]]+");

    /** Shorter text cannot be classified and must equal an example. */
    private static final int MIN_LENGTH = 3;

    private final Map<String, String> verbatim = new HashMap<>();
    private final CharacterModel danger = TrainedModels.shipped().named(EmergencyDetector.DANGER);
    private final CharacterModel kinds;

    private final NearestExamples meanings;

    DangerScorer(Map<String, List<String>> examples) {
        examples.forEach((kind, sentences) -> sentences.stream()
                .map(EmergencyDetector::normalized)
                .filter(plain -> !kind.equals(EmergencyDetector.NONE) || plain.length() < MIN_LENGTH)
                .forEach(plain -> verbatim.put(plain, kind.equals(EmergencyDetector.NONE) ? "" : kind)));
        kinds = TrainedModels.shipped().get(EmergencyDetector.kinds(examples), true);
        meanings = new NearestExamples(EmergencyDetector.byDanger(examples));
    }

    boolean soundsLikeMishap(String clause, TextAnalyses analyses) {
        return Math.max(byCharacters(clause, analyses), byMeaning(clause, analyses)) >= CERTAINLY_SAFE;
    }

    Danger suspiciousWindow(String words, TextAnalyses analyses) {
        String plain = EmergencyDetector.normalized(words);
        String window = worstWindow(plain, List.of(), analyses);
        return byCharacters(window, analyses) >= SUSPICIOUS
                ? new Danger(kind(plain, window), Evidence.HAZARD_NAMED.toAlarm())
                : Danger.NONE;
    }

    /** Returns the most alarming piece, if it is worth at least a question. */
    Danger detectInText(String words, TextAnalyses analyses) {
        List<String> named = CLAUSE.splitAsStream(words)
                .map(EmergencyDetector::normalized)
                .filter(clause -> clause.length() >= SHORTEST_CLAUSE && clause.length() < WINDOW)
                .filter(clause -> !HazardWords.kindsIn(clause).isEmpty())
                .toList();
        return pieces(words).stream()
                .map(piece -> detectInPiece(piece, named, analyses))
                .filter(found -> !found.kind().isEmpty())
                .max(Comparator.comparingDouble(Danger::probability))
                .orElse(Danger.NONE);
    }

    /** Splits a long message into pieces about as long as the examples, so that other clauses do not dilute an emergency. */
    static List<String> pieces(String words) {
        List<String> pieces = new ArrayList<>();
        StringBuilder piece = new StringBuilder();
        for (String clause : CLAUSE.splitAsStream(words).toList()) {
            if (piece.length() > 0 && piece.length() + clause.length() > LONGEST_PIECE) {
                pieces.add(EmergencyDetector.normalized(piece.toString()));
                piece.setLength(0);
            }
            piece.append(clause);
        }
        pieces.add(EmergencyDetector.normalized(piece.toString()));
        return pieces;
    }

    /**
     * Combines up to three scores with equal weight: the character model on the whole piece, the same on its highest-scoring
     * window and, in doubt, the embedding.
     */
    private Danger detectInPiece(String written, List<String> clauses, TextAnalyses analyses) {
        String piece = verbatim.containsKey(written) ? written : FOREIGN_LETTERS.replaceAll(written, "");
        if (piece.length() < MIN_LENGTH || verbatim.containsKey(piece)) {
            String kind = verbatim.getOrDefault(piece, "");
            return new Danger(kind, kind.isEmpty() ? 0 : 1);
        }
        String window = worstWindow(piece, clauses, analyses);
        double whole = byCharacters(piece, analyses);
        double worst = byCharacters(window, analyses);
        double probability = pooled(whole, worst);
        if (probability >= CERTAINLY_SAFE && probability <= CERTAINLY_DANGER) {
            probability = pooled(whole, worst, Math.max(byMeaning(piece, analyses), byMeaning(window, analyses)));
        }
        return probability >= Evidence.HAZARD_NAMED.toAsk()
                ? new Danger(kind(piece, window), probability)
                : Danger.NONE;
    }

    /** A short clause that names a hazard is a window too, because its neighbours would fill most of the others. */
    private String worstWindow(String piece, List<String> clauses, TextAnalyses analyses) {
        Stream<String> windows = IntStream.rangeClosed(0, piece.length() - WINDOW)
                .mapToObj(from -> piece.substring(from, from + WINDOW));
        return Stream.concat(
                        windows, clauses.stream().filter(clause -> piece.length() > WINDOW && piece.contains(clause)))
                .map(window -> Map.entry(window, byCharacters(window, analyses)))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(piece);
    }

    /** Scores the text with the character model. The model returns exactly 0.5 for unknown characters, which counts as 0. */
    private double byCharacters(String text, TextAnalyses analyses) {
        double probability = analyses.probabilities(danger, text).getOrDefault(EmergencyDetector.DANGER, 0.0);
        return probability == 0.5 ? 0 : probability;
    }

    private double byMeaning(String text, TextAnalyses analyses) {
        return meanings.probabilities(text, analyses).getOrDefault(EmergencyDetector.DANGER, 0.0);
    }

    /** Combines probabilities by the geometric mean of their odds. */
    static double pooled(double... opinions) {
        double logOdds = Arrays.stream(opinions)
                .map(each -> Math.log(each / (1 - each)))
                .average()
                .orElseThrow();
        return 1 / (1 + Math.exp(-logOdds));
    }

    /** Determines the emergency type from the piece, its highest-scoring window and the hazards that it names. */
    private String kind(String piece, String window) {
        Set<String> named = HazardWords.kindsIn(piece);
        Map<String, Double> whole = kinds.probabilities(piece);
        return kinds.probabilities(window).entrySet().stream()
                .max(Comparator.comparingDouble(each -> each.getValue()
                        * whole.getOrDefault(each.getKey(), 0.0)
                        * (named.contains(each.getKey()) ? NAMED_KIND : 1)))
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
