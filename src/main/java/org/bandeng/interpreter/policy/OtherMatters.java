package org.bandeng.interpreter.policy;

import java.util.Optional;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.danger.Triage;

/**
 * Decides which other matters are taken up beside an open alarm. A frightened person's plan is easily read as a report or an enquiry,
 * so a guess needs evidence in the words.
 *
 * @param acute whether the sender has not called the alarm off
 */
record OtherMatters(Turn turn, Clause said, Triage triage, boolean acute, boolean exact) {

    /** Returns whether a command that is not about the alarm runs. */
    boolean admits(Command command) {
        if (AlarmSubject.cancels(command, turn.situation())) {
            return turn.isAsked();
        }
        if (command instanceof DialogCommand.Start) {
            return turn.starts(command, this::admits);
        }
        if (command instanceof FollowUpCommand about) {
            return isMeant(about.ticket());
        }
        if (command instanceof GeneralCommand.Ask) {
            return !acute && hasStandardAnswer() && !speaksOfDanger();
        }
        return !command.is(
                        GeneralCommand.Complain.class,
                        GeneralCommand.Unclear.class,
                        GeneralCommand.Unreadable.class,
                        GeneralCommand.AnswerQuestions.class)
                && (exact
                        || isCalm()
                        || command.is(
                                DialogCommand.class, GeneralCommand.Work.class, GeneralCommand.AnswerFeature.class));
    }

    private boolean admits(Script script) {
        if (exact) {
            return script.opensTicket() || script.head().interrupts() || isCalm();
        }
        boolean plain = said.statesFault() || said.beginsWith(Cue.CONNECTIVE);
        return script.opensTicket()
                && !speaksOfDanger()
                && (isCalm() ? plain || isNamed(script) : plain && isNamed(script));
    }

    boolean isMeant(KnownTicket ticket) {
        return exact
                || said.contains(ticket.number())
                || (!speaksOfDanger() && (isCalm() || turn.situation().isScript(ticket.script(), this::isNamed)));
    }

    /** Returns whether a guess is trusted again. Despair, and a question that may be about safety, are misread after a denial too. */
    boolean isCalm() {
        return !acute && !triage.isSelfHarm() && (exact || !said.isQuestion() || hasStandardAnswer());
    }

    private boolean isNamed(Script script) {
        return said.namesKeyword(script)
                || (script.asksForPlace() && said.sureCategory().equals(Optional.of(script)));
    }

    private boolean speaksOfDanger() {
        return !turn.message().alarm().isEmpty() || !turn.message().need(triage).isEmpty();
    }

    /** Any other question would be referred to an office, and may be about safety. */
    private boolean hasStandardAnswer() {
        return QuestionReader.asksAboutOffice(said) || QuestionReader.isKnown(said);
    }
}
