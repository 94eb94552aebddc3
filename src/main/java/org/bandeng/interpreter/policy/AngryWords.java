package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Answers anger: a grumble gets the question what has happened, and a threat to retaliate gets a word against it. */
record AngryWords(Situation situation, Message message, ProblemReader problems) {

    static final Command DISSUASION = new GeneralCommand.Inform("no-retaliation");

    /** A longer complaint says enough for staff to answer it. */
    private static final int LONGEST_GRUMBLE = 24;

    List<Command> applyTo(List<Command> commands) {
        if (commands.size() == 1 && isGrumble(commands.get(0))) {
            return List.of(new GeneralCommand.Complain(message.words()));
        }
        Optional<Command> report = reportAfterGrumble(commands);
        if (report.isPresent()) {
            return List.of(report.get());
        }
        boolean threatens = problems.has("retaliation", message.text())
                && !commands.isEmpty()
                && commands.stream().allMatch(FollowUpCommand.class::isInstance);
        return threatens
                ? Stream.concat(Stream.of(DISSUASION), commands.stream()).toList()
                : commands;
    }

    /** The answer alone chooses the category. */
    private Optional<Command> reportAfterGrumble(List<Command> commands) {
        ReportBuilder reports = new ReportBuilder(situation, message);
        return situation.isAskedBy("not-understood")
                        && commands.size() == 1
                        && lacksCategory(commands.get(0))
                        && problems.mayBeAnger(reports.vagueOpening())
                ? problems.concreteIn(message.text()).stream()
                        .findFirst()
                        .map(ProblemReader.Problem::script)
                        .or(() -> problems.possibleCategories(message.text())
                                .findFirst()
                                .filter(script ->
                                        ProblemReader.isConcrete(script) && problems.namesProblem(message.text())))
                        .map(script -> reports.start(script, message.words()))
                : Optional.empty();
    }

    private boolean lacksCategory(Command command) {
        return command instanceof DialogCommand.Answer
                || command instanceof DialogCommand.AddDetail
                || command instanceof GeneralCommand.Complain
                || (command instanceof DialogCommand.Start start && isInPassing(start.request()));
    }

    private boolean opensComplaint(Command command) {
        String text = message.text();
        if (command instanceof GeneralCommand.Ask) {
            return !QuestionReader.hasFormOfQuestion(text)
                    && situation.asked().isEmpty()
                    && situation.openTicketWithin(CommandPolicy.ONE_TALK).isEmpty()
                    && message.reader().understanding().findFaqEntry(text).isEmpty()
                    && problems.mayBeAnger(text);
        }
        boolean inPassing = command instanceof GeneralCommand.Complain complaint
                ? isInPassing(complaint.words())
                : command instanceof DialogCommand.Start start && isInPassing(start.request());
        return inPassing
                && (command instanceof GeneralCommand.Complain ? problems.mayBeAnger(text) : problems.isAnger(text));
    }

    private boolean isInPassing(Input.Words words) {
        return words.analysis().further().isEmpty()
                && situation.scripts().named(words.analysis().script()).stream()
                        .anyMatch(script -> script.head().inPassing());
    }

    private boolean isGrumble(Command command) {
        String text = message.text();
        return text.length() <= LONGEST_GRUMBLE
                && !message.words().analysis().place().named()
                && !problems.has("service", text)
                && situation.dialogQuestion().isEmpty()
                && !situation.sender().withStaff()
                && opensComplaint(command)
                && problems.concreteIn(text).isEmpty();
    }
}
