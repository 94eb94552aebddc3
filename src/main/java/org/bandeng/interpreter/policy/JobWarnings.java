package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.JobWords;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.JobNews;

/** Nobody is told of an internal note, so staff also get a colleague's words that may be a warning or a cry for help. */
record JobWarnings(Turn turn, Situation situation, Clause said, Decision decision) {

    /** The model is seldom sure that a short warning, such as 孩子离远点, is for the resident. A needless doubt costs staff a glance. */
    private static final double MAYBE_ADVICE = 0.1;

    private static final List<JobNews> RESULT_OR_PAYMENT = List.of(JobNews.DONE, JobNews.DONE_PAID, JobNews.PAID);

    Decision apply() {
        if (turn.isExact()
                || decision.has(GeneralCommand.PassOn.class)
                || ToResident.wordsOf(said.text()).isPresent()) {
            return decision;
        }
        Decision decided = withoutClosing();
        boolean onlyNoted = decided.has(GeneralCommand.Work.class)
                && decided.all(
                        command -> command instanceof GeneralCommand.Work work && JobSteps.isNote(work.action()));
        return warns(decided, onlyNoted) || (onlyNoted && (mayCallForHelp() || correctsPlace(decided)))
                ? decided.withLast(GeneralCommand.PassOn.BESIDE_NOTE)
                : decided;
    }

    private boolean warns(Decision decided, boolean onlyNoted) {
        return isAboutJob(decided)
                && !isOnAlarm()
                && (findsDanger()
                        || advises()
                        || advisesBesideVisit(decided)
                        || asksOffice()
                        || (onlyNoted && explainsHazard()));
    }

    /** Read as a whole, 要登高车，让经理联系施工队 is only a wait. */
    private boolean asksOffice() {
        return said.parts().size() > 1 && said.parts().stream().anyMatch(part -> newsIn(part) == JobNews.OFFICE);
    }

    /** 窗扇快掉了，叫他们别推 tells of a finding, which the model may take for a result. The note's card still offers to close. */
    private Decision withoutClosing() {
        if (!(decision instanceof Decision.Confirm asked)
                || !asked.asks(Confirmation.Kind.WORK)
                || !asked.question().detail().equals(JobSteps.RESOLVE)
                || asked.question().tickets().size() > 1
                || !(advises() && turn.message().mayTellOfHarm() && !said.has(Cue.REPAIRED))) {
            return decision;
        }
        String job = asked.question().tickets().get(0);
        Decision noted = new Decision.Execute(asked.commands())
                .withLast(new GeneralCommand.Work(
                        JobSteps.ASIDE, job, asked.question().words(), true));
        return situation.jobs().stream().anyMatch(each -> each.number().equals(job) && JobGuess.isOffered(each))
                ? noted.withFirst(new GeneralCommand.Work(JobSteps.ACCEPT, job, "", true))
                : noted;
    }

    private boolean isAboutJob(Decision decided) {
        return decided.has(GeneralCommand.Work.class)
                || decided.each(FollowUpCommand.Schedule.class)
                        .anyMatch(visit -> visit.ticket().isAssigned())
                || (decided instanceof Decision.Confirm asked && asked.asks(Confirmation.Kind.WORK));
    }

    /** Staff follow an emergency anyway. */
    private boolean isOnAlarm() {
        return turn.subjects().job().filter(job -> job.urgent() && job.isOpen()).isPresent();
    }

    private boolean findsDanger() {
        return turn.message().dangerSign().isPresent()
                || !turn.message().alarm().isEmpty();
    }

    /** One clause of several is for the resident. An answer to the resident's own question reaches them by itself. */
    private boolean advises() {
        return said.parts().size() > 1
                && !said.isQuestion()
                && !(turn.subjects().job().filter(JobGuess::awaitsAnswer).isPresent()
                        && ToResident.isImpersonal(said.text()))
                && turn.readings()
                                .shareOf(label -> label.verb() == Verb.WORK
                                        && label.kind().equals(JobSteps.TELL_RESIDENT))
                        >= Thresholds.TO_ACT;
    }

    /** Read as a whole, 那个先别用，我下午三点过去 is only a visit, and the resident gets only its time. */
    private boolean advisesBesideVisit(Decision decided) {
        return said.parts().size() > 1
                && decided.each(FollowUpCommand.Schedule.class)
                        .map(FollowUpCommand.Schedule::ticket)
                        .filter(KnownTicket::isAssigned)
                        .anyMatch(job -> said.parts().stream()
                                // 不是1003 only says which job is meant.
                                .filter(part -> situation.jobs().stream()
                                        .map(KnownTicket::number)
                                        .noneMatch(part::contains))
                                .anyMatch(part -> new JobWords(part, job).probability(JobSteps.TELL_RESIDENT::equals)
                                        >= MAYBE_ADVICE));
    }

    /** A single clause that names a socket or a valve is everyday talk, and so are the price of a new one and 软管换好了，收了25. */
    private boolean explainsHazard() {
        return said.parts().size() > 1
                && turn.message().mayTellOfHarm()
                && newsIn(said) != JobNews.QUOTE
                && !said.parts().stream().map(this::newsIn).allMatch(RESULT_OR_PAYMENT::contains);
    }

    private JobNews newsIn(Clause words) {
        return JobText.among(situation.jobs(), words.text()).news();
    }

    /** An assignee cannot move a job in the chat, so staff must hear that its address is wrong. */
    private boolean correctsPlace(Decision decided) {
        return decided.each(GeneralCommand.Work.class)
                .flatMap(work ->
                        situation.jobs().stream().filter(job -> job.number().equals(work.ticket())))
                .anyMatch(job -> said.placeChange(job).isPresent());
    }

    private boolean mayCallForHelp() {
        return turn.message().mayTellOfHarm() && turn.readings().probabilityOf(Verb.WORK) < Thresholds.IN_STORY;
    }
}
