package org.bandeng.conversation.emergency;

import java.util.Map;
import java.util.Objects;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.publishing.DialogRelease;

/**
 * The content of {@code emergency-cards.yaml}. Every hazard has a card.
 *
 * @param firstAid by topic, what is done at a casualty's side
 * @param advice by topic, what can be followed anywhere
 */
public record EmergencyCards(
        Map<Hazard, EmergencyCard> cards, Map<String, String> firstAid, Map<String, String> advice) {

    public static EmergencyCards of(DialogRelease release) {
        return release.config(EmergencyCards.class);
    }

    public EmergencyCard card(Hazard hazard) {
        return Objects.requireNonNull(cards.get(hazard));
    }

    /** Returns whether the reporter's word is not enough to lower the alarm. */
    public boolean isStaffOnly(Triage triage) {
        return triage.needsStaff()
                || card(triage.hazard()).staffOnly()
                || triage.hazards().stream().map(this::card).anyMatch(EmergencyCard::staffOnly);
    }
}
