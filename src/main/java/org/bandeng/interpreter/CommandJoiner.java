package org.bandeng.interpreter;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Joins the commands of one message that are one thing to the resident. */
record CommandJoiner(Situation situation, Message message, ReportBuilder reports) {

    List<Command> join(List<Command> commands) {
        return withReportsTogether(commands);
    }

    private List<Command> withReportsTogether(List<Command> commands) {
        List<DialogCommand.Start> starts = commands.stream()
                .filter(DialogCommand.Start.class::isInstance)
                .map(DialogCommand.Start.class::cast)
                .toList();
        // 我住3号楼501，门禁坏了 names the place of the report too.
        boolean namesHome = commands.stream()
                .anyMatch(command -> command instanceof GeneralCommand.SetHome
                        || (command instanceof DialogCommand.Answer && !situation.isTakingReport()));
        boolean sharePlace = starts.size() > (namesHome ? 0 : 1);
        Stream<Command> others = commands.stream().filter(command -> !sharePlace || !starts.contains(command));
        return Stream.concat(others, sharePlace ? Stream.of(reports.together(starts)) : Stream.empty())
                .distinct()
                .toList();
    }
}
