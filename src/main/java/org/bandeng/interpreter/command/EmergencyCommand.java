package org.bandeng.interpreter.command;

import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.danger.Triage;

/** A command about danger to life. */
public sealed interface EmergencyCommand extends Command {

    /**
     * Opens an urgent ticket and gives advice.
     *
     * @param need what the sender needs advice on; empty if that is not known
     * @param ticket the number of the open ticket that becomes the emergency instead; empty if the danger belongs to none
     */
    record RaiseAlarm(String kind, String need, Triage triage, Input.Words words, String ticket)
            implements EmergencyCommand {

        public boolean called() {
            return triage.called();
        }
    }

    /**
     * Passes on news of the open emergency.
     *
     * @param kind the kind of danger that the advice is for
     * @param wants {@code more}, {@code hurry}, {@code called}, {@code advice} or {@link #ELSEWHERE}
     * @param called whether the sender has said that rescuers were called
     */
    record UpdateEmergency(
            KnownTicket ticket, String kind, String wants, boolean called, String need, Input.Words words)
            implements EmergencyCommand {

        /** The sender denies the presumed estate. */
        public static final String ELSEWHERE = "elsewhere";
    }

    /**
     * Says that there never was any danger. It runs only as the answer to a question.
     *
     * @param script the category of the ordinary report that it was
     */
    record NoDanger(KnownTicket ticket, String script, Input.Words words) implements EmergencyCommand {}

    /** Says that the danger is over. The ticket stays urgent until staff have checked. */
    record AllClear(KnownTicket ticket, Input.Words words) implements EmergencyCommand {}
}
