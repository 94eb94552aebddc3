package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** A bare answer belongs to the last question that reached the person. After a clerk's question, 2 may count keys, so it rates nothing. */
record ClerksAnswer(Turn turn, Clause said, Decision decision) {

    ClerksAnswer(Turn turn) {
        this(turn, turn.said(), turn.decision().meant());
    }

    Decision apply() {
        boolean clerkAskedLast = turn.situation().sender().clerkSinceSurvey()
                && turn.message().tap().isEmpty()
                && !turn.isAsked()
                && turn.situation().question(OpenQuestion.Source.CONFIRMATION).isEmpty();
        if (!clerkAskedLast || !isTakenForVerdict()) {
            return turn.decision();
        }
        // Once the lease has ended, the clerk has to be called back.
        Command toClerk =
                turn.withStaff() ? new GeneralCommand.MessageToStaff() : new GeneralCommand.PassOn("passed-on-brief");
        return decision.map(
                command -> command.is(FollowUpCommand.Rate.class, FollowUpCommand.NotFixed.class) ? toClerk : command);
    }

    private boolean isTakenForVerdict() {
        Verdict verdict = new Verdict(said);
        return decision.has(FollowUpCommand.Rate.class)
                ? !verdict.isWordedAsRating()
                : decision.has(FollowUpCommand.NotFixed.class) && verdict.isBareAnswer();
    }
}
