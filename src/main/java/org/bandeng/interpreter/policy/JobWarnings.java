package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.interpreter.command.Verb;

/** Nobody is told of an internal note, so staff also get a colleague's words that may be a warning or a cry for help. */
record JobWarnings(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        Decision decided = withoutClosing();
        boolean onlyNoted = decided.has(GeneralCommand.Work.class)
                && decided.all(
                        command -> command instanceof GeneralCommand.Work work && JobSteps.isNote(work.action()));
        boolean aboutJob = decided.has(GeneralCommand.Work.class)
                || (decided instanceof Decision.Confirm asked && asked.asks(Confirmation.Kind.WORK));
        return (aboutJob && warns()) || (onlyNoted && mayNeedHelp())
                ? decided.withLast(GeneralCommand.PassOn.BESIDE_NOTE)
                : decided;
    }

    /** 窗扇快掉了，叫他们别推 tells of a finding, which the model may take for a result. */
    private Decision withoutClosing() {
        return warns()
                        && !said.has(Cue.REPAIRED)
                        && decision instanceof Decision.Confirm asked
                        && asked.asks(Confirmation.Kind.WORK)
                        && asked.question().detail().equals(JobSteps.RESOLVE)
                        && asked.question().tickets().size() == 1
                ? Decision.of(new GeneralCommand.Work(
                        JobSteps.ASIDE, asked.question().tickets().get(0), said.text(), true))
                : decision;
    }

    private boolean mayNeedHelp() {
        return findsDanger()
                || (turn.message().mayTellOfHarm() && turn.readings().probabilityOf(Verb.WORK) < Thresholds.IN_STORY);
    }

    /** Words that begin with 告诉住户 reach the resident by themselves. */
    private boolean warns() {
        return ToResident.mayWarn(said.text())
                && ToResident.wordsOf(said.text()).isEmpty();
    }

    /** Staff already know of the danger of an urgent job. */
    private boolean findsDanger() {
        return (turn.message().dangerSign().isPresent()
                        || !turn.message().alarm().isEmpty())
                && situation.jobs().stream().noneMatch(KnownTicket::urgent);
    }
}
