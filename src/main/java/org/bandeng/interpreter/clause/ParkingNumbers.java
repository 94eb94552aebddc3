package org.bandeng.interpreter.clause;

import org.bandeng.chinese.Clauses;
import org.bandeng.community.ParkingDetails;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.privacy.ParkingReader;

/**
 * The plates, bays and chargers that a message gives for a ticket.
 *
 * @param further whether they come on top of those that the ticket has
 * @param bare whether the message says nothing else
 * @param aside whether it adds at most a make or a model, and no new problem
 */
public record ParkingNumbers(ParkingDetails details, boolean further, boolean bare, boolean aside) {

    private static final int LONGEST_ASIDE = 3;

    /**
     * A bay that is named in passing replaces none, and where the resident parks meanwhile is never the ticket's.
     *
     * @param moves whether the message was read as a correction of the place
     */
    public static ParkingNumbers of(Clause said, KnownTicket ticket, boolean moves) {
        String right = CorrectionParser.withoutNegatedPart(said.text());
        String kept = Clauses.itemized(right).stream()
                .filter(PlaceChangeReader.MAKESHIFT.asPredicate())
                .reduce(right, (text, clause) -> text.replace(clause, ""));
        ParkingDetails found = ParkingReader.read(kept, ticket.words());
        boolean bayIsMeant = found.bay().isEmpty()
                || moves
                || !hasBay(ticket.place())
                || ParkingReader.rest(kept).replace(ticket.number(), "").isEmpty()
                || ParkingReader.namesFurther(kept)
                || PlaceChangeReader.of(said.message().reader(), ticket).ownsMistake(said.text());
        Clause rest = said.read(ParkingReader.rest(right)).without(ticket.number());
        return new ParkingNumbers(
                new ParkingDetails(
                        ParkingReader.read(right, ticket.words()).plate(),
                        bayIsMeant ? found.bay() : "",
                        found.charger()),
                ParkingReader.namesFurther(said.text()),
                rest.text().isEmpty() && !AnswerPatterns.hasQuestionMark(said.text()),
                rest.text().length() <= LONGEST_ASIDE && !rest.statesFault() && !rest.has(Cue.OBSTRUCTS));
    }

    /** Returns all numbers in a message about a report. */
    public static ParkingDetails in(Clause said, String report) {
        return ParkingReader.read(said.text(), report);
    }

    /** Reads a message that is only a number as the one that the ticket lacks. */
    public static ParkingDetails answering(Clause said, KnownTicket ticket) {
        return ParkingReader.readNumber(said.text(), ticket.words() + " " + ticket.place());
    }

    public static boolean hasBay(String place) {
        return !ParkingReader.read(place).bay().isEmpty();
    }
}
