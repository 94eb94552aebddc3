package org.bandeng.interpreter.command;

import org.bandeng.interpreter.Situation;

/**
 * One thing that a sender wants. A command carries every value that its handler needs. Its words are stored or quoted, and
 * never interpreted again.
 */
public sealed interface Command
        permits DialogCommand, FollowUpCommand, CorrectionCommand, EmergencyCommand, GeneralCommand {

    /** Returns whether it has one of the types. */
    default boolean is(Class<?>... types) {
        for (Class<?> type : types) {
            if (type.isInstance(this)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether its handler may find that it does not apply, so that the next reading of the message counts. */
    default boolean mayDecline() {
        return false;
    }

    /** Returns whether it starts a script that opens a ticket. */
    default boolean startsReport(Situation situation) {
        return false;
    }

    /** Returns whether it leaves its words with their subject, be it as a note, a complaint or a question. */
    default boolean addsWords() {
        return false;
    }

    /** Returns whether it only puts words on a ticket. */
    default boolean isNote() {
        return false;
    }
}
