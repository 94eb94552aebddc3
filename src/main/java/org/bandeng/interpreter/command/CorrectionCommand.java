package org.bandeng.interpreter.command;

import java.util.List;
import org.bandeng.community.ParkingDetails;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;

/** A command that completes a ticket or begins its {@link Repair}. No model chooses these. */
public sealed interface CorrectionCommand extends Command {

    /**
     * Stores a plate, a bay or a charger's number.
     *
     * @param adds whether they are further ones, which leave those that the ticket has
     * @param note the message; empty if another command passes it on
     */
    record NoteParking(KnownTicket ticket, ParkingDetails details, boolean adds, String note)
            implements CorrectionCommand {}

    /**
     * Asks what a repair still needs: which of several tickets, or else the right place or problem.
     *
     * @param value the place or problem that was given already; may be empty
     */
    record AskRepair(Repair repair, List<KnownTicket> tickets, String value) implements CorrectionCommand {

        /** Returns the question that waits for the answer. */
        public Confirmation question() {
            List<String> numbers = tickets.stream().map(KnownTicket::number).toList();
            return new Confirmation(Confirmation.Kind.REPAIR, numbers, value, 0, repair.code());
        }
    }

    /** Replaces an unsure category by the one that the story has come to vote for. */
    record ReplaceCategory(KnownTicket ticket, String script, String title) implements CorrectionCommand {}

    /** Passes on a corrected place that the directory does not have. */
    record UnknownPlace(KnownTicket ticket, String note) implements CorrectionCommand {}
}
