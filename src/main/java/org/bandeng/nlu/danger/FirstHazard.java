package org.bandeng.nlu.danger;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the hazard while none is known. The detector proposes a kind, and the triage model refines or overrules it. */
final class FirstHazard {

    /** How many times as probable a hazard must be to overrule the detector's kind. */
    private static final double DETECTOR_WEIGHT = 4;

    /** The usual hazard of a kind has the advice that is safest in doubt. */
    private static final double USUAL_WEIGHT = 1.3;

    /** Below this probability, the model has no opinion. */
    private static final double FAINT = 0.1;

    private static final double LIKELY = 0.55;

    /** A ticket may begin with an ordinary report, and a hazard is never taken back. */
    private static final double AGAINST_DETECTOR = 0.9;

    /** Their advice is to press a chest, or to stay in a burning building. */
    private static final Set<Hazard> HARMFUL_IF_WRONG = Set.of(Hazard.CARDIAC_ARREST, Hazard.TRAPPED_BY_FIRE);

    /** Ordinary text is asked for these kinds, too. Only the detector has learned to tell them from figures of speech. */
    static final Set<String> PERSONAL = Set.of("suicide", "crime");

    private FirstHazard() {}

    /** Returns the hazard, with self-harm beside it if it was brought about on purpose; empty if the danger is unclear. */
    static List<Hazard> in(Findings message) {
        return in(message, message.kinds());
    }

    /** Returns the same for kinds that are known from elsewhere. */
    static List<Hazard> in(Findings message, List<String> kinds) {
        Optional<Hazard> found = kinds.isEmpty() ? withoutDetector(message) : refined(kinds, message);
        if (found.isEmpty() || (found.get() == Hazard.LIFT && !isInLift(message))) {
            return List.of();
        }
        Hazard hazard = found.get() == Hazard.FIRE && isInPan(message) ? Hazard.PAN_FIRE : found.get();
        if (!kinds.contains("suicide") || !message.pointsTo(Hazard.SELF_HARM)) {
            return List.of(hazard);
        }
        if (hazard == Hazard.HEIGHT
                && message.anywhere(List.of("self-harm", "self-harm-means")) >= LIKELY
                && message.casualty() == Triage.Casualty.WRITER) {
            return List.of(Hazard.SELF_HARM_MEANS);
        }
        boolean deliberate = hazard == Hazard.POISONING
                ? message.overall(List.of("overdose")) >= FAINT
                : hazard.kind().equals("gas") && kinds.get(0).equals("suicide");
        return deliberate ? List.of(hazard, Hazard.SELF_HARM) : List.of(hazard);
    }

    private static Optional<Hazard> withoutDetector(Findings message) {
        double needed = message.isCryForHelp() || message.tellsOfCasualty() ? LIKELY : AGAINST_DETECTOR;
        return Stream.of(Hazard.values())
                .filter(hazard -> !PERSONAL.contains(hazard.kind()) && message.pointsTo(hazard))
                .filter(hazard -> message.overall(List.of(hazard.code())) >= needed)
                .findFirst();
    }

    private static Optional<Hazard> refined(List<String> kinds, Findings message) {
        return Stream.of(Hazard.values())
                .filter(message::pointsTo)
                .filter(hazard -> probability(hazard, message) >= (HARMFUL_IF_WRONG.contains(hazard) ? LIKELY : FAINT))
                .filter(hazard -> isProposed(hazard, kinds)
                        || (mayOverrule(hazard, kinds) && probability(hazard, message) >= LIKELY))
                .max(Comparator.comparingDouble(hazard -> probability(hazard, message)
                        * (isProposed(hazard, kinds) ? DETECTOR_WEIGHT : 1)
                        * (Hazard.usualFor(hazard.kind()).equals(Optional.of(hazard)) ? USUAL_WEIGHT : 1)))
                .or(() -> kinds.stream()
                        .flatMap(kind -> Hazard.usualFor(kind).stream())
                        .filter(message::pointsTo)
                        .findFirst());
    }

    /** The detector may hear only the injury in an attack, and its first aid would lead past the attacker. */
    private static boolean mayOverrule(Hazard hazard, List<String> kinds) {
        return !PERSONAL.contains(hazard.kind()) || (hazard == Hazard.VIOLENCE && kinds.contains("injury"));
    }

    /** Somebody who is shut in elsewhere must not be told to wait, and that there is enough air. */
    private static boolean isInLift(Findings message) {
        return HazardRules.namesLift(message.words()) || probability(Hazard.LIFT, message) >= AGAINST_DETECTOR;
    }

    private static boolean isInPan(Findings message) {
        return LiteralSigns.in(Hazard.FIRE.kind(), message.words())
                        .filter(sign -> sign.hazard() == Hazard.PAN_FIRE)
                        .isPresent()
                && message.anywhere(List.of("spreading")) < LIKELY;
    }

    /** The detector's kind for self-harm includes an overdose and a stranger on a roof. */
    private static boolean isProposed(Hazard hazard, List<String> kinds) {
        return kinds.contains(hazard.kind())
                || (kinds.contains("suicide") && (hazard == Hazard.HEIGHT || hazard == Hazard.POISONING));
    }

    private static double probability(Hazard hazard, Findings message) {
        return message.overall(HazardRules.labelsOf(hazard));
    }
}
