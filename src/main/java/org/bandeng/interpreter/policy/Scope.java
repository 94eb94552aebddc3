package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;

/** The messages that a {@link Rule} reads. Only {@link #ALL} includes one that has raised an alarm. */
enum Scope {
    ALL,
    /** Free words, also those in an exact answer to a script's question. */
    WORDS,
    /** Free words that a model had to read. */
    TEXT,
    /** {@link #WORDS} about the sender's reports, and not about an emergency, a job or a feature's question. */
    MATTER_WORDS,
    /** {@link #TEXT} about the sender's reports. */
    MATTER_TEXT;

    boolean covers(Turn turn) {
        return switch (this) {
            case ALL -> true;
            case WORDS -> turn.hasFreeWords() && !turn.decision().has(EmergencyCommand.RaiseAlarm.class);
            case TEXT -> !turn.isExact() && WORDS.covers(turn);
            case MATTER_WORDS ->
                turn.hasFreeWords()
                        && !turn.subjects().isTaken()
                        && !turn.decision().has(EmergencyCommand.class, GeneralCommand.AnswerFeature.class)
                        && !turn.said().isListed(Repair.OTHER_MATTER);
            case MATTER_TEXT -> !turn.isExact() && MATTER_WORDS.covers(turn);
        };
    }
}
