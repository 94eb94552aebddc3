package org.bandeng.nlu.danger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.NearestExamples;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TrainedModels;
import org.bandeng.nlu.danger.EmergencyDetector.Danger;

/** Scores the pieces and clauses of a text against the examples of emergencies. {@link EmergencyDetector} weighs their context. */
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

    /** The probability that a single clause must reach. */
    private static final double CLAUSE_THRESHOLD = 0.93;

    /** The probability reported when only one clause indicates an emergency. */
    private static final double BY_ONE_CLAUSE = 0.7;

    private static final int SHORTEST_CLAUSE = 5;
    private static final Pattern SENTENCE_PART = Pattern.compile("[，,。！!？?；;\\s]+");
    private static final TextPattern UNREAL_OR_OVER = TextPattern.compile("后来|原来|以为|演[习练]|新闻|电视|没事|出来了|灭了");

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
        String window = worstWindow(plain, analyses);
        return byCharacters(window, analyses) >= SUSPICIOUS
                ? new Danger(kind(plain, window), EmergencyDetector.ALARM_THRESHOLD)
                : Danger.NONE;
    }

    Danger detectInText(String words, TextAnalyses analyses) {
        Danger byPiece = pieces(words).stream()
                .map(piece -> detectInPiece(piece, analyses))
                .filter(found -> !found.kind().isEmpty())
                .max(Comparator.comparingDouble(Danger::probability))
                .orElse(Danger.NONE);
        Danger byClause = byPiece.probability() < BY_ONE_CLAUSE ? detectInClause(words, analyses) : Danger.NONE;
        return byClause.kind().isEmpty() ? byPiece : byClause;
    }

    /**
     * Detects an emergency that one clause states clearly, unless the message says that it is unreal or over:
     * 电梯年检过期了，我被困住了，按钮也不灵.
     */
    private Danger detectInClause(String words, TextAnalyses analyses) {
        return UNREAL_OR_OVER.occursIn(words) ? Danger.NONE : alarmingClause(words, analyses);
    }

    Danger alarmingClause(String words, TextAnalyses analyses) {
        return SENTENCE_PART
                .splitAsStream(words)
                .map(EmergencyDetector::normalized)
                .filter(clause -> clause.length() >= MIN_LENGTH
                        && (verbatim.containsKey(clause)
                                || (clause.length() >= SHORTEST_CLAUSE
                                        && byCharacters(clause, analyses) >= CLAUSE_THRESHOLD)))
                .map(piece -> detectInPiece(piece, analyses))
                // Many ordinary complaints start with 救命啊.
                .filter(found ->
                        found.probability() >= CLAUSE_THRESHOLD && !found.kind().equals("help"))
                .findFirst()
                .map(found -> new Danger(found.kind(), BY_ONE_CLAUSE))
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
    private Danger detectInPiece(String written, TextAnalyses analyses) {
        String piece = verbatim.containsKey(written) ? written : FOREIGN_LETTERS.replaceAll(written, "");
        if (piece.length() < MIN_LENGTH || verbatim.containsKey(piece)) {
            String kind = verbatim.getOrDefault(piece, "");
            return new Danger(kind, kind.isEmpty() ? 0 : 1);
        }
        String window = worstWindow(piece, analyses);
        double whole = byCharacters(piece, analyses);
        double worst = byCharacters(window, analyses);
        double probability = pooled(whole, worst);
        if (probability >= CERTAINLY_SAFE && probability <= CERTAINLY_DANGER) {
            probability = pooled(whole, worst, Math.max(byMeaning(piece, analyses), byMeaning(window, analyses)));
        }
        return probability >= EmergencyDetector.ALARM_THRESHOLD
                ? new Danger(kind(piece, window), probability)
                : Danger.NONE;
    }

    private String worstWindow(String piece, TextAnalyses analyses) {
        return IntStream.rangeClosed(0, piece.length() - WINDOW)
                .mapToObj(from -> piece.substring(from, from + WINDOW))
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

    /** Determines the emergency type from the piece and its highest-scoring window. */
    private String kind(String piece, String window) {
        Map<String, Double> whole = kinds.probabilities(piece);
        return kinds.probabilities(window).entrySet().stream()
                .max(Comparator.comparingDouble(each -> each.getValue() * whole.getOrDefault(each.getKey(), 0.0)))
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
