package org.bandeng.nlu.danger;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage.Casualty;

/** What the models find in one message. Each clause is also read alone, so that an address or a call hides nothing. */
final class Findings {

    /** A clause lacks its context, so the detector must be surer of it than of a whole message. */
    private static final double CLAUSE_THRESHOLD = 0.9;

    /** Above the half that a text of unknown characters gets. */
    private static final double HURT = 0.6;

    private static final double HURT_IN_CLAUSE = 0.8;

    /** A writer who is the patient often mentions other people. */
    private static final double ANOTHER_HURT = 0.9;

    /** People describe a danger without naming it: 门缝都红了. */
    private static final double DESCRIBED = 0.55;

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!？?；;\\s]+");

    private final String words;
    private final TextAnalyses analyses;
    private final List<String> clauses;
    private final Set<CardEvidence> evidence;

    /** The whole message comes first. */
    private final List<String> parts;

    private final List<Map<String, Double>> findings;

    private Findings(String message, TextAnalyses analyses) {
        this.words = PlainText.withoutCodes(message);
        this.analyses = analyses;
        clauses = clausesOf(words);
        evidence = CardEvidence.in(words);
        parts = Stream.concat(Stream.of(words), clauses.stream()).distinct().toList();
        findings =
                parts.stream().map(part -> TriageModel.findings(part, analyses)).toList();
    }

    static Findings in(String message, TextAnalyses analyses) {
        return analyses.once(Findings.class, message, () -> new Findings(message, analyses));
    }

    static List<String> clausesOf(String text) {
        return CLAUSE_END.splitAsStream(text).toList();
    }

    String words() {
        return words;
    }

    List<String> clauses() {
        return clauses;
    }

    Set<CardEvidence> evidence() {
        return evidence;
    }

    /** Returns whether the words allow a hazard's card. No model is sure enough to give the helpline or compressions without them. */
    boolean pointsTo(Hazard hazard) {
        Set<CardEvidence> needed = CardEvidence.of(hazard);
        return needed.isEmpty()
                || !Collections.disjoint(needed, evidence)
                || (!hazard.isSelfHarm()
                        && hazard != Hazard.CARDIAC_ARREST
                        && !rulesOut(hazard)
                        && overall(HazardRules.labelsOf(hazard)) >= DESCRIBED);
    }

    /** Cold has the same signs as fumes, whose card would send a freezing person outdoors. So there the words must name a source. */
    boolean rulesOut(Hazard hazard) {
        return hazard == Hazard.CARBON_MONOXIDE
                && evidence.contains(CardEvidence.COLD)
                && !evidence.contains(CardEvidence.GAS);
    }

    /** Returns the probability that the message as a whole has one of the labels. */
    double overall(List<String> labels) {
        return sum(findings.get(0), labels);
    }

    /** Returns the highest probability that the message or a clause has one of the labels. */
    double anywhere(List<String> labels) {
        return findings.stream().mapToDouble(part -> sum(part, labels)).max().orElse(0);
    }

    private static double sum(Map<String, Double> probabilities, List<String> labels) {
        return labels.stream()
                .mapToDouble(label -> probabilities.getOrDefault(label, 0.0))
                .sum();
    }

    /** Returns the kinds of danger that the detector and the signs find, that of the whole message first. */
    List<String> kinds() {
        return kinds(0);
    }

    /** The detector's weakest findings come from the triage model, so they are no second opinion on it. */
    boolean isConfirmed(String kind) {
        return kinds(Evidence.HAZARD_NAMED.toAlarm()).contains(kind);
    }

    private List<String> kinds(double above) {
        EmergencyDetector detector = EmergencyDetector.shipped();
        EmergencyDetector.Danger whole = detector.detect(words, analyses);
        Stream<String> ofMessage = Stream.of(
                whole.probability() > above ? whole.kind() : "",
                detector.plainSign(words, analyses).map(DangerSigns.Sign::kind).orElse(""));
        Stream<String> ofClauses = clauses.stream()
                .map(clause -> detector.detect(clause, analyses))
                .filter(danger -> danger.probability() >= CLAUSE_THRESHOLD)
                .map(EmergencyDetector.Danger::kind);
        return Stream.concat(ofMessage, ofClauses)
                .filter(kind -> !kind.isEmpty() && !kind.equals(Hazard.GENERAL.kind()))
                .distinct()
                .toList();
    }

    boolean isCryForHelp() {
        return EmergencyDetector.shipped().detect(words, analyses).kind().equals(Hazard.GENERAL.kind());
    }

    boolean tellsOfCasualty() {
        return partsWithCasualty().findAny().isPresent();
    }

    boolean tellsOfAnotherCasualty() {
        return casualty() == Casualty.OTHER
                && partsWithCasualty()
                        .anyMatch(part -> Math.min(TriageModel.hurt(part, analyses), TriageModel.other(part, analyses))
                                >= ANOTHER_HURT);
    }

    /** Returns who is hurt, given that somebody is. A clause cannot tell, because its subject may stand in another. */
    Casualty casualty() {
        return TriageModel.other(words, analyses) < 0.5 ? Casualty.WRITER : Casualty.OTHER;
    }

    private Stream<String> partsWithCasualty() {
        return parts.stream()
                .filter(part -> TriageModel.hurt(part, analyses) >= (part.equals(words) ? HURT : HURT_IN_CLAUSE));
    }
}
