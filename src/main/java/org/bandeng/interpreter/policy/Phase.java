package org.bandeng.interpreter.policy;

import java.util.function.Predicate;
import org.bandeng.data.Coded;

/**
 * The groups of {@link Rule}s, in the order in which they run. {@link #REPAIR} takes only the built-in guess. The other phases also take
 * an exact command and a language model's choice. They carry that choice out, and change it only for safety, consent, privacy or a fact,
 * so a repair that must run in one of them skips it. The manual lists the phases with these comments.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Phase implements Coded {
    /** Chooses the reading that counts, raises the alarm, and asks before anything is ended, rated or done to the wrong ticket. */
    CONSENT(_ -> true),
    /** Corrects the known mistakes of the built-in model. */
    REPAIR(Turn::isGuess),
    /** Keeps private words from the company, opens no second ticket for one thing, and leaves a colleague's words with their job. */
    MATTER(_ -> true),
    /** Brings questions and notes to whoever they are for. */
    SUBJECT(Phase::isAboutNoJob),
    /** Asks whether anybody is in danger. */
    DANGER(_ -> true),
    /** Keeps the places, numbers and words of the message, applies the office's list and notices, and finds unread words a reader. */
    FACTS(Phase::isAboutNoJob),
    /** Undoes whatever would lower an alarm. */
    GUARD(_ -> true);

    private final Predicate<Turn> takes;

    Phase(Predicate<Turn> takes) {
        this.takes = takes;
    }

    boolean takes(Turn turn) {
        return takes.test(turn);
    }

    private static boolean isAboutNoJob(Turn turn) {
        return !turn.decision().isAboutJob();
    }
}
