package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Rewrites a decision for the rules that raise a ticket to a matter for today. */
final class PriorityChange {

    private PriorityChange() {}

    /** Returns the tickets that the decision's commands or its question are about. */
    static List<KnownTicket> tickets(Decision decision, Situation situation) {
        if (decision instanceof Decision.Clarify which) {
            return which.tickets();
        }
        Stream<KnownTicket> asked = decision instanceof Decision.Confirm confirm
                ? confirm.question().tickets().stream().flatMap(number -> situation.ticket(number).stream())
                : Stream.empty();
        Stream<KnownTicket> named = decision.commands().stream()
                .flatMap(command ->
                        command instanceof FollowUpCommand about ? Stream.of(about.ticket()) : Stream.empty());
        return Stream.concat(named, asked).distinct().toList();
    }

    /** Raises the ticket first, so that later replies name its new deadline. Commands that only pass the words on are dropped. */
    static Decision raising(Decision decision, KnownTicket ticket, Message message) {
        List<Command> replaced = decision.commands().stream()
                .filter(command -> isCoveredByRaising(command, ticket))
                .toList();
        Input.Words words = replaced.size() == 1 && replaced.get(0) instanceof FollowUpCommand only
                ? only.words()
                : message.words();
        boolean answered = decision instanceof Decision.Confirm confirm
                && confirm.question().kind() == Confirmation.Kind.TODAY;
        List<Command> commands = new ArrayList<>(decision.commands());
        commands.removeAll(replaced);
        int first = (int) commands.stream()
                .takeWhile(command -> joins(command) || command instanceof FollowUpCommand.Recategorize)
                .count();
        commands.add(first, new FollowUpCommand.RaisePriority(ticket, words));
        return answered ? new Decision.Execute(commands) : decision.withCommands(commands);
    }

    /** These end an unfinished report or a second ticket, so they stay, and run before the ticket is raised. */
    private static boolean joins(Command command) {
        return command instanceof FollowUpCommand.SameProblem || command instanceof FollowUpCommand.Merge;
    }

    /** Makes a report of words that were taken for a remark on the ticket. */
    static Decision reporting(Decision decision, KnownTicket ticket, Command report) {
        Stream<Command> others = decision.commands().stream().filter(command -> !isCoveredByRaising(command, ticket));
        List<Command> commands = Stream.concat(others, Stream.of(report)).toList();
        return decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.DANGER
                ? decision.withCommands(commands)
                : new Decision.Execute(commands);
    }

    private static boolean isCoveredByRaising(Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand about) {
            return about.ticket().equals(ticket)
                    && !(about instanceof FollowUpCommand.Schedule)
                    && !joins(about)
                    && List.of("today", "words", "detail", "urge", "undone", "choice", "when", "reworded")
                            .contains(about.reply());
        }
        // A question to the office would become a second ticket.
        return command instanceof GeneralCommand.Unclear
                || (command instanceof GeneralCommand.Ask ask
                        && ask.question().analysis().today());
    }
}
