package org.bandeng.interpreter.policy;

import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;

/** Keeps a resident who has not seen the work, or its result, from reopening the ticket by accident. */
record ReopenRule(Situation situation, Message message) {

    Decision applyTo(Decision decision) {
        return MatterRules.withCommands(
                decision, commands -> commands.stream().map(this::checked).toList());
    }

    private Command checked(Command command) {
        if (command instanceof FollowUpCommand.NotFixed doubt && !doubt.sure() && isResultOnItsWay(doubt.ticket())) {
            return new FollowUpCommand.ShowStatus(doubt.ticket(), doubt.words());
        }
        return command instanceof DialogCommand.Answer && situation.isAskedToReopen() && isHalfYes(message.text())
                ? new DialogCommand.RepeatQuestion(message.words())
                : command;
    }

    private static boolean isResultOnItsWay(KnownTicket ticket) {
        return ticket.status() == KnownTicket.Status.RESOLVED && ticket.surveyed() == null && !ticket.rated();
    }

    /** 嗯 还没看呢 begins like a yes, but says that the resident does not know. */
    private boolean isHalfYes(String words) {
        return YesNo.inOwnWords(words) == YesNo.YES
                && Clauses.of(words).stream()
                        .anyMatch(clause -> !YesNo.isYes(clause) && ProblemReader.mayNotKnow(clause))
                && !new ProblemReader(situation, message).saysNotFixed(words);
    }
}
