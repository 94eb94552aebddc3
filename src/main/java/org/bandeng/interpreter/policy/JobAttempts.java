package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.nlu.JobNews;

/** What is tried before the decision about a colleague's words. It needs the job's history, so its handler declines if it does not apply. */
record JobAttempts(Turn turn, Situation situation, Clause said) {

    /** A yes that nothing else takes may answer the choice under a note. */
    List<Decision> chooseAgain(Decision decided) {
        boolean idle = decided instanceof Decision.Execute
                && decided.all(command -> turn.isSmallTalk(command)
                        || (command instanceof GeneralCommand.Work work && JobSteps.isNote(work.action())));
        return idle
                        && said.isYes()
                        && situation.confirmation().isEmpty()
                        && turn.subjects()
                                .job()
                                .filter(job -> job.lastWord() != KnownTicket.LastWord.OURS)
                                .isPresent()
                ? List.of(Decision.of(new GeneralCommand.Work(JobSteps.CHOOSE_AGAIN, "", "", true)))
                : List.of();
    }

    /** A result or a payment may be about a job that the situation no longer has. */
    List<Decision> earlierJob() {
        boolean free = !turn.isAsked()
                && turn.subject() == null
                && turn.message().dangerSign().isEmpty();
        JobText text = JobText.among(situation.jobs(), said.text());
        return free && (text.mayBeDone() || text.mayBePaid() || text.news() == JobNews.UNPAID)
                ? List.of(Decision.of(new GeneralCommand.Work(JobSteps.EARLIER_JOB, "", said.text(), true)))
                : List.of();
    }
}
