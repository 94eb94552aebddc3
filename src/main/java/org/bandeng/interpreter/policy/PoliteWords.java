package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Keeps politeness from being taken for a wish: a friendly close is no urging, thanks are no rating, and a yes ends no handover. */
record PoliteWords(Situation situation, Message message, ProblemReader problems) {

    Decision applyTo(Decision decision) {
        List<Command> meant = MatterRules.meant(decision);
        if (!(decision instanceof Decision.Confirm)
                && meant.size() == 1
                && meant.get(0) instanceof FollowUpCommand.Urge urge
                && closes(urge.ticket())) {
            return Decision.Execute.of(new FollowUpCommand.Comment(urge.ticket(), "detail", urge.words()));
        }
        return MatterRules.withCommands(decision, commands -> commands.stream()
                .map(this::withoutGuessedScore)
                .map(this::besideStaff)
                .filter(command -> !asksForScore(command) || commands.stream().noneMatch(situation::startsReport))
                .distinct()
                .toList());
    }

    /** A new report would wait behind that question, perhaps for ever. */
    private static boolean asksForScore(Command command) {
        return command instanceof FollowUpCommand.Rate rate && rate.score() == 0;
    }

    /** 可以，换吧 answers the staff. Only words about the handover end it. */
    private Command besideStaff(Command command) {
        return situation.sender().withStaff()
                        && command instanceof GeneralCommand.ReturnToBot
                        && !problems.has("hand-back", message.text())
                ? new GeneralCommand.MessageToStaff()
                : command;
    }

    /** The words accept the receipt that the bot has just given, and ask for no speed. */
    private boolean closes(KnownTicket ticket) {
        return ticket.changed().compareTo(CommandPolicy.ONE_TALK) <= 0
                && YesNo.isYes(Clauses.of(message.text()).get(0))
                && !problems.has("hurry", message.text());
    }

    /** The words are noted, and the bot asks for the score. */
    private Command withoutGuessedScore(Command command) {
        return command instanceof FollowUpCommand.Rate rate
                        && !rate.stated()
                        && rate.ticket().surveyed() != null
                        && problems.has("thanks", message.text())
                ? new FollowUpCommand.Rate(rate.ticket(), 0, false, rate.remark(), rate.words())
                : command;
    }
}
