package org.bandeng.conversation.emergency;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.nlu.danger.CardEvidence;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;

/** Names the topics that the words call for, although nobody has asked. A card holds only what is right for all of its cases. Pure. */
final class WordTopics {

    static final String HEATING_PIPE = "heating-pipe";
    static final String UNCONSCIOUS = "unconscious";
    static final String SEIZURE = "seizure";

    private static final String COLD = "cold";
    private static final String HEAT = "heat";

    /** The topics that no model learns, and that are therefore no values of a script's {@code need}. */
    static final List<String> UNLEARNED = List.of(COLD, HEAT, HEATING_PIPE);

    /** These cards take everything from a fever to a broken hip, so unlike drowning they are no reason to speak of compressions. */
    private static final Set<Hazard> WIDE = Set.of(Hazard.ILLNESS, Hazard.WOUND);

    /** Beside these, warmth would contradict the card or distract from it. */
    private static final Set<Hazard> NOT_WARMED = Set.of(Hazard.BURN, Hazard.CARDIAC_ARREST, Hazard.CHOKING);

    private WordTopics() {}

    /** Returns the topics for some of the emergency's words, the most vital first. */
    static List<String> of(Triage triage, Set<CardEvidence> words) {
        Hazard hazard = triage.hazard();
        boolean hurt = triage.casualty() != Triage.Casualty.NONE;
        boolean seizure = hurt && words.contains(CardEvidence.SEIZURE) && hazard != Hazard.CARDIAC_ARREST;
        boolean collapse = triage.casualty() == Triage.Casualty.OTHER && words.contains(CardEvidence.UNRESPONSIVE);
        boolean ill = triage.hazards().stream()
                .filter(Hazard::isMedical)
                .limit(1)
                .anyMatch(each -> each == Hazard.ILLNESS || each == Hazard.MATERNAL_BLEEDING);
        return Stream.of(
                        seizure ? SEIZURE : "",
                        collapse && !seizure && ill ? UNCONSCIOUS : "",
                        temperature(triage, words),
                        words.contains(CardEvidence.HEATING) && hazard == Hazard.FLOOD ? HEATING_PIPE : "")
                .filter(topic -> !topic.isEmpty())
                .toList();
    }

    /** Nobody is cooled once any message has spoken of cold. */
    private static String temperature(Triage triage, Set<CardEvidence> words) {
        Hazard hazard = triage.hazard();
        boolean hurt = triage.casualty() != Triage.Casualty.NONE || hazard == Hazard.GENERAL;
        if (words.contains(CardEvidence.COLD) && hurt && !hazard.isSelfHarm() && !NOT_WARMED.contains(hazard)) {
            return COLD;
        }
        boolean cold = triage.evidence().contains(CardEvidence.COLD);
        return words.contains(CardEvidence.HEAT) && !cold && hazard == Hazard.ILLNESS ? HEAT : "";
    }

    /** Returns whether the card's reminder may be given. On the wide cards it is about compressions. */
    static boolean allowsReminder(Triage triage) {
        return !WIDE.contains(triage.hazard()) || triage.evidence().contains(CardEvidence.UNRESPONSIVE);
    }
}
