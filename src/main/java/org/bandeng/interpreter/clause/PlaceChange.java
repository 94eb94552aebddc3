package org.bandeng.interpreter.clause;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/**
 * What a message says about the place of a ticket or of an unfinished report.
 *
 * @param words the clauses that name the new place
 * @param alone whether the message says nothing else
 * @param home the corrected address of the resident; no place if it stays
 */
public record PlaceChange(Kind kind, PlaceMatch place, String words, boolean alone, PlaceMatch home) {

    /** How the new place relates to the known one. */
    public enum Kind {
        /** It only adds precision. */
        REFINES,
        /** The words say that the known place is wrong. */
        CORRECTS,
        /** It differs, and the words do not say why. */
        DIFFERS,
        /** The problem is there too. */
        ALSO
    }

    public boolean corrects() {
        return kind == Kind.CORRECTS;
    }

    /** Returns the commands that carry it out. */
    public List<Command> commands(KnownTicket ticket, Input.Words said) {
        Command relocate = new FollowUpCommand.Relocate(ticket, said.at(place));
        return home.named() ? List.of(relocate, new GeneralCommand.SetHome("", said.at(home))) : List.of(relocate);
    }
}
