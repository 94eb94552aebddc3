package org.bandeng.nlu.danger;

import static org.bandeng.nlu.danger.Hazard.BATTERY;
import static org.bandeng.nlu.danger.Hazard.BURN;
import static org.bandeng.nlu.danger.Hazard.CARBON_MONOXIDE;
import static org.bandeng.nlu.danger.Hazard.CARDIAC_ARREST;
import static org.bandeng.nlu.danger.Hazard.CHOKING;
import static org.bandeng.nlu.danger.Hazard.COLLAPSE;
import static org.bandeng.nlu.danger.Hazard.DROWNING;
import static org.bandeng.nlu.danger.Hazard.FIRE;
import static org.bandeng.nlu.danger.Hazard.FLOOD;
import static org.bandeng.nlu.danger.Hazard.GAS;
import static org.bandeng.nlu.danger.Hazard.GENERAL;
import static org.bandeng.nlu.danger.Hazard.HEIGHT;
import static org.bandeng.nlu.danger.Hazard.ILLNESS;
import static org.bandeng.nlu.danger.Hazard.LIFT;
import static org.bandeng.nlu.danger.Hazard.LIVE_WIRE;
import static org.bandeng.nlu.danger.Hazard.MATERNAL_BLEEDING;
import static org.bandeng.nlu.danger.Hazard.MISSING;
import static org.bandeng.nlu.danger.Hazard.PAN_FIRE;
import static org.bandeng.nlu.danger.Hazard.POISONING;
import static org.bandeng.nlu.danger.Hazard.SELF_HARM;
import static org.bandeng.nlu.danger.Hazard.SELF_HARM_MEANS;
import static org.bandeng.nlu.danger.Hazard.SELF_HARM_WOUND;
import static org.bandeng.nlu.danger.Hazard.TRAPPED_BY_FIRE;
import static org.bandeng.nlu.danger.Hazard.VIOLENCE;
import static org.bandeng.nlu.danger.Hazard.WELL;
import static org.bandeng.nlu.danger.Hazard.WOUND;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what a message adds to the hazards that are known, and which of them leads. */
final class HazardRules {

    /** Enough for what the known hazards make likely. */
    private static final double LIKELY = 0.55;

    /** Enough for another danger if the detector finds its kind, too. */
    private static final double STRONG = 0.75;

    private static final double CERTAIN = 0.93;

    private static final Set<Hazard> FIRES = Set.of(FIRE, PAN_FIRE, BATTERY, TRAPPED_BY_FIRE);
    private static final Set<Hazard> CRISES = Set.of(SELF_HARM, SELF_HARM_MEANS, SELF_HARM_WOUND);

    private static final List<Rule> RULES = List.of(
            new Rule(FIRES, List.of("trapped-by-fire", "shut-in"), TRAPPED_BY_FIRE),
            new Rule(Set.of(FIRE), List.of("battery"), BATTERY),
            new Rule(Set.of(GAS), labelsOf(FIRE), FIRE),
            new Rule(Set.of(PAN_FIRE), List.of("spreading"), FIRE),
            new Rule(Set.of(GAS, ILLNESS), labelsOf(CARBON_MONOXIDE), CARBON_MONOXIDE),
            new Rule(CRISES, labelsOf(CARBON_MONOXIDE), CARBON_MONOXIDE),
            new Rule(CRISES, List.of("gas"), GAS),
            new Rule(CRISES, labelsOf(POISONING), POISONING),
            new Rule(CRISES, List.of("self-harm-wound", "wound"), SELF_HARM_WOUND),
            new Rule(Set.of(SELF_HARM), List.of("self-harm-means", "means", "height"), SELF_HARM_MEANS),
            new Rule(Set.of(VIOLENCE), List.of("gas"), GAS),
            new Rule(Set.of(MISSING, LIFT), List.of("illness"), ILLNESS));

    /** Words for the key are no further danger beside one of these hazards, which explain them. */
    private static final Map<Hazard, Set<Hazard>> EXPLAINED_BY = Map.ofEntries(
            Map.entry(FIRE, FIRES),
            Map.entry(PAN_FIRE, FIRES),
            Map.entry(GAS, Set.of(CARBON_MONOXIDE, WELL, BATTERY)),
            Map.entry(CARBON_MONOXIDE, FIRES),
            Map.entry(FLOOD, Set.of(DROWNING, WELL)),
            Map.entry(LIFT, Set.of(FLOOD)),
            Map.entry(VIOLENCE, Set.of(MISSING)),
            Map.entry(DROWNING, Set.of(WELL)),
            Map.entry(MISSING, Set.of(FIRE, BATTERY, TRAPPED_BY_FIRE, DROWNING, WELL, COLLAPSE)),
            Map.entry(HEIGHT, Set.of(FIRE, BATTERY, TRAPPED_BY_FIRE, SELF_HARM, SELF_HARM_MEANS)),
            Map.entry(ILLNESS, Set.of(CARBON_MONOXIDE, CARDIAC_ARREST, CHOKING, POISONING, SELF_HARM_WOUND)),
            Map.entry(WOUND, Set.of(SELF_HARM_WOUND, CARDIAC_ARREST)),
            Map.entry(SELF_HARM, Set.of(SELF_HARM_MEANS, SELF_HARM_WOUND, HEIGHT)));

    /** The scene comes before first aid, and who cannot leave is not told to. Among equals, the first named leads. */
    private static final List<Set<Hazard>> PRECEDENCE = List.of(
            Set.of(TRAPPED_BY_FIRE),
            Set.of(BATTERY),
            Set.of(FIRE),
            Set.of(PAN_FIRE, VIOLENCE, CARBON_MONOXIDE, LIVE_WIRE, WELL),
            Set.of(GAS),
            Set.of(LIFT),
            Set.of(COLLAPSE, DROWNING, FLOOD),
            Set.of(CARDIAC_ARREST),
            Set.of(CHOKING, POISONING, SELF_HARM_WOUND, MATERNAL_BLEEDING),
            Set.of(HEIGHT),
            Set.of(ILLNESS, WOUND, BURN, SELF_HARM_MEANS));

    private HazardRules() {}

    /** Beside one of the known hazards, a finding with one of the labels means a further hazard. */
    private record Rule(Set<Hazard> known, List<String> labels, Hazard means) {}

    /** Returns the labels of the examples that tell of a hazard. */
    static List<String> labelsOf(Hazard hazard) {
        return switch (hazard) {
            case FIRE -> List.of(hazard.code(), "spreading");
            case CARBON_MONOXIDE -> List.of(hazard.code(), "stove");
            case POISONING -> List.of(hazard.code(), "overdose");
            default -> List.of(hazard.code());
        };
    }

    /** Returns the known hazards and those that the message adds, the leading one first. */
    static List<Hazard> apply(List<Hazard> known, Findings message) {
        List<Hazard> all = new ArrayList<>(known);
        LiteralSigns.in((known.isEmpty() ? GENERAL : known.get(0)).kind(), message.words())
                .map(LiteralSigns.Sign::hazard)
                .filter(Hazard::isMedical)
                .ifPresent(all::add);
        if (!all.isEmpty()) {
            addSelfHarm(all, message);
            sharpen(all, message);
            addOthers(all, message);
        }
        return all.stream()
                .distinct()
                .sorted(Comparator.comparingLong(HazardRules::rank))
                .toList();
    }

    /** A means alone does not count: people also jump to escape, and take a rope to rescue. */
    private static void addSelfHarm(List<Hazard> all, Findings message) {
        if (!isExplained(SELF_HARM, all)
                && message.pointsTo(SELF_HARM)
                && message.anywhere(List.of("self-harm", "overdose", "self-harm-wound")) >= STRONG
                && message.kinds().contains(SELF_HARM.kind())) {
            all.add(SELF_HARM);
        }
        if (!Collections.disjoint(all, CRISES)) {
            LiteralSigns.harmIn(message).ifPresent(all::add);
        }
    }

    private static void sharpen(List<Hazard> all, Findings message) {
        for (Rule rule : RULES) {
            if (!Collections.disjoint(all, rule.known)
                    && message.anywhere(rule.labels) >= LIKELY
                    && !message.rulesOut(rule.means)) {
                all.add(rule.means);
            }
        }
    }

    private static void addOthers(List<Hazard> all, Findings message) {
        List<Hazard> stated = Stream.of(Hazard.values())
                .filter(hazard -> !CRISES.contains(hazard) && isStated(hazard, message))
                .sorted(Comparator.comparingLong(HazardRules::rank))
                .toList();
        for (Hazard hazard : stated) {
            if (!isExplained(hazard, all)) {
                all.add(hazard);
            }
        }
    }

    private static boolean isStated(Hazard hazard, Findings message) {
        // A stove alone is no danger.
        double probability = message.anywhere(hazard == CARBON_MONOXIDE ? List.of(hazard.code()) : labelsOf(hazard));
        if (probability < STRONG || !message.pointsTo(hazard)) {
            return false;
        }
        boolean detected = message.isConfirmed(hazard.kind());
        return switch (hazard) {
            case LIFT -> detected && probability >= CERTAIN && namesLift(message.words());
            case CHOKING -> detected && !LiteralSigns.rulesOutChoking(message.words());
            case VIOLENCE, CARDIAC_ARREST -> detected;
            default -> detected || probability >= CERTAIN;
        };
    }

    /** The models take anybody who is shut in for somebody in a lift. */
    static boolean namesLift(String words) {
        return EmergencyWords.LIFT.occurIn(EmergencyWords.NOT_LIFT.removeFrom(words));
    }

    private static boolean isExplained(Hazard hazard, List<Hazard> known) {
        return !Collections.disjoint(known, EXPLAINED_BY.getOrDefault(hazard, Set.of()));
    }

    private static long rank(Hazard hazard) {
        return PRECEDENCE.stream().takeWhile(equals -> !equals.contains(hazard)).count();
    }
}
