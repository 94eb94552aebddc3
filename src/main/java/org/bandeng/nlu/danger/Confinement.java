package org.bandeng.nlu.danger;

import java.util.Optional;

/**
 * Corrects the kind of danger for somebody who cannot get out. The model takes them for somebody in a lift or a flood, whose advice
 * is wrong anywhere else. People in a lift often do not name it, so only another named place corrects the kind.
 */
final class Confinement {

    private Confinement() {}

    /** Returns the kind that fits the words; empty if it is only a car that blocks the way. */
    static String corrected(String kind, String words) {
        boolean unnamed = kind.equals("lift")
                ? !EmergencyWords.LIFT.occurIn(EmergencyWords.NOT_LIFT.removeFrom(words))
                : kind.equals("water") && !EmergencyWords.FLOOD.occurIn(words);
        if (!unnamed) {
            return kind;
        }
        Optional<DangerSigns.Sign> rescue = BlockedRescue.in(words, false);
        if (rescue.isPresent()) {
            return EmergencyWords.DISTRESS.occurIn(words) ? rescue.get().kind() : "";
        }
        if (EmergencyWords.VEHICLE.occurIn(EmergencyWords.NOT_VEHICLE.removeFrom(words))
                && EmergencyWords.BLOCKS.occurIn(words)) {
            return EmergencyWords.DISTRESS.occurIn(words) ? "help" : "";
        }
        return EmergencyWords.ENCLOSURE.occurIn(words) ? "help" : kind;
    }
}
