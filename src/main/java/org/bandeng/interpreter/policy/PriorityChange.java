package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Rewrites a decision for the rules that raise a ticket to a matter for today. */
record PriorityChange(Decision decision, KnownTicket ticket) {

    /** Returns the tickets that the decision's commands or its question are about. */
    static List<KnownTicket> tickets(Turn turn) {
        Stream<KnownTicket> asked = turn.decision() instanceof Decision.Confirm confirm
                ? confirm.question().tickets().stream().flatMap(number -> turn.situation().ticket(number).stream())
                : Stream.empty();
        return turn.decision() instanceof Decision.Clarify which
                ? which.tickets()
                : Stream.concat(turn.decision().named(), asked).distinct().toList();
    }

    /** Raises the ticket first, so that later replies name its new deadline. Commands that only pass the words on are dropped. */
    Decision raising(Input.Words message) {
        List<Command> replaced =
                decision.commands().stream().filter(this::isCovered).toList();
        Input.Words words =
                replaced.size() == 1 && replaced.get(0) instanceof FollowUpCommand only ? only.words() : message;
        List<Command> commands = new ArrayList<>(decision.commands());
        commands.removeAll(replaced);
        long first = commands.stream()
                .takeWhile(command -> joins(command) || command instanceof FollowUpCommand.Recategorize)
                .count();
        commands.add((int) first, new FollowUpCommand.RaisePriority(ticket, words));
        return decision.asks(Confirmation.Kind.TODAY)
                ? new Decision.Execute(commands)
                : decision.withCommands(commands);
    }

    /** Makes a report of words that were taken for a remark on the ticket. */
    Decision reporting(Command report) {
        List<Command> commands = Stream.concat(
                        decision.commands().stream().filter(command -> !isCovered(command)), Stream.of(report))
                .toList();
        return decision.asks(Confirmation.Kind.DANGER)
                ? decision.withCommands(commands)
                : new Decision.Execute(commands);
    }

    /** These end an unfinished report or a second ticket, so they stay, and run before the ticket is raised. */
    private static boolean joins(Command command) {
        return command.is(FollowUpCommand.SameProblem.class, FollowUpCommand.Merge.class);
    }

    private boolean isCovered(Command command) {
        if (command instanceof FollowUpCommand about) {
            return about.ticket().equals(ticket)
                    && !(about instanceof FollowUpCommand.Schedule)
                    && !joins(about)
                    && List.of("today", "words", "detail", "urge", "undone", "choice", "when", "reworded")
                            .contains(about.reply());
        }
        // A question to the office would become a second ticket.
        return command instanceof GeneralCommand.Unclear
                || (command instanceof GeneralCommand.Ask ask && ask.question().today());
    }
}
