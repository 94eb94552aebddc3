package org.bandeng.conversation.emergency;

import java.util.Set;
import org.bandeng.nlu.danger.Hazard;

/** The order in which advice gets the room in a reply. */
enum Urgency {
    SCENE,
    BREATHING,
    /** A card for one kind of injury, such as a burn. */
    SPECIFIC_CARD,
    FIRST_AID,
    /** A card that takes anything from a fever to a broken hip. */
    WIDE_CARD,
    OTHER;

    private static final Set<String> ON_ESCAPE = Set.of("chemical", "trapped", "garage", "locked-car", "hanging");

    static Urgency of(Hazard hazard) {
        return switch (hazard) {
            case CARDIAC_ARREST, CHOKING -> BREATHING;
            case ILLNESS, WOUND -> WIDE_CARD;
            case FLOOD, MISSING -> OTHER;
            default -> hazard.isMedical() ? SPECIFIC_CARD : SCENE;
        };
    }

    static Urgency of(String topic, EmergencyCards cards) {
        if (ON_ESCAPE.contains(topic)) {
            return SCENE;
        }
        return cards.firstAid().containsKey(topic) ? FIRST_AID : OTHER;
    }
}
