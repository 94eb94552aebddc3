package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.WordList;

/** A danger or symptom that the words themselves name. The lists are under {@code evidence} in {@code emergency-words.yaml}. */
@SuppressWarnings("ImmutableEnumChecker") // A WordList never changes.
public enum CardEvidence {
    FIRE,
    GAS,
    ELECTRIC,
    WELL,
    DROWNING,
    FLOOD,
    COLLAPSE,
    VIOLENCE,
    MISSING,
    HEIGHT,
    SYMPTOM,
    NO_BREATHING,
    UNRESPONSIVE,
    BLEEDING,
    BURN,
    SEIZURE,
    HEAT,
    COLD,
    HANGING,
    HEATING,
    PIPE,
    HOT_WATER,
    LIMB,
    CUT,
    PREGNANCY,
    SMOKE,
    IN_LIFT,
    MAY_FALL,
    PERSON_MISSING,
    SELF_HARM;

    private static final Set<CardEvidence> OF_THE_BODY =
            Set.of(SYMPTOM, NO_BREATHING, UNRESPONSIVE, BLEEDING, BURN, SEIZURE, HEAT, COLD);

    private final WordList words = list("words");
    private final WordList except = list("except");

    public static Set<CardEvidence> in(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(each -> each.words.occursIn(each.except.replaceIn(lower, "_")))
                .collect(Collectors.toUnmodifiableSet());
    }

    static Set<CardEvidence> union(Set<CardEvidence> earlier, Set<CardEvidence> later) {
        return Stream.concat(earlier.stream(), later.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the evidence of which any one points to a hazard's card. */
    static Set<CardEvidence> of(Hazard hazard) {
        return switch (hazard) {
            case GENERAL, LIFT -> Set.of();
            case FIRE, PAN_FIRE, TRAPPED_BY_FIRE, BATTERY, SMOKE_IN_LIFT -> Set.of(FIRE);
            case GAS, CARBON_MONOXIDE -> Set.of(GAS);
            case LIVE_WIRE -> Set.of(ELECTRIC);
            case WELL -> Set.of(WELL);
            case DROWNING -> Set.of(DROWNING);
            case FLOOD -> Set.of(FLOOD);
            case COLLAPSE -> Set.of(COLLAPSE);
            case VIOLENCE -> Set.of(VIOLENCE);
            case MISSING -> Set.of(MISSING);
            case HEIGHT -> Set.of(HEIGHT);
            case ILLNESS, WOUND, CHOKING, POISONING -> OF_THE_BODY;
            case MATERNAL_BLEEDING -> Set.of(PREGNANCY);
            case BURN -> Set.of(BURN);
            case CARDIAC_ARREST -> Set.of(NO_BREATHING);
            case SELF_HARM, SELF_HARM_MEANS, SELF_HARM_WOUND -> Set.of(SELF_HARM);
        };
    }

    private WordList list(String key) {
        String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new WordList(
                Objects.requireNonNull(Shipped.LISTS.get(code), code).getOrDefault(key, List.of()));
    }

    private static final class Shipped {
        static final Map<String, Map<String, List<String>>> LISTS = Objects.requireNonNull(
                EmergencyWords.<Map<String, Map<String, List<String>>>>read().get("evidence"));
    }
}
