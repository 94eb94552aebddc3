package org.bandeng.nlu.danger;

import java.util.Optional;
import org.bandeng.chinese.TextPattern;

/** Finds an ambulance, a fire engine or a patient's car that cannot get through. The model takes these for a parking problem. */
final class BlockedRescue {

    /** The number of a ticket or a flat may contain an emergency number. */
    private static final TextPattern OTHER_NUMBER = TextPattern.compile("[0-9]{4,}");

    private BlockedRescue() {}

    /**
     * Returns the sign. It is doubtful unless somebody is waiting, because complaints about parking use the same words.
     *
     * @param doubtful whether other words leave open that it is happening now
     */
    static Optional<DangerSigns.Sign> in(String message, boolean doubtful) {
        String words = OTHER_NUMBER.replaceAll(message, "_");
        String text = EmergencyWords.NOT_TRANSPORT.removeFrom(words);
        boolean drives = EmergencyWords.VEHICLE.occurIn(text)
                || EmergencyWords.AMBULANCE.occurIn(text)
                || EmergencyWords.RESCUERS.occurIn(text);
        if (!drives || !EmergencyWords.NO_WAY.occurIn(text)) {
            return Optional.empty();
        }
        boolean asks = doubtful || !EmergencyWords.WAITING.occurIn(text);
        if (EmergencyWords.FIRE_ENGINE.occurIn(text)) {
            return Optional.of(new DangerSigns.Sign("fire", "119", asks));
        }
        return EmergencyWords.PATIENT_TRANSPORT.occurIn(text)
                ? Optional.of(new DangerSigns.Sign("injury", "120", asks))
                : Optional.empty();
    }
}
