package org.bandeng.interpreter.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;

/** Recognizes a wish that must never be taken for a report or a remark on a ticket, whatever the reading. */
record MisreadCommands(Situation situation, Message message) {

    /** Returns the decision that replaces a guessed one; empty if the guess stands. */
    Optional<Decision> insteadOf(Decision guessed) {
        return (situation.emergency() != null && !situation.emergency().calledOff()) || situation.isAskedBy("emergency")
                ? Optional.empty()
                : erasure(guessed);
    }

    /** Only staff can check who is asking and erase the data. A report with its place is still taken. */
    private Optional<Decision> erasure(Decision guessed) {
        if (!QuestionForms.ERASURE.occurIn(message.text()) || QuestionForms.NOT_ERASURE.occurIn(message.text())) {
            return Optional.empty();
        }
        Stream<Command> reports = guessed.commands().stream()
                .filter(command -> situation.startsReport(command)
                        && message.words().analysis().place().named()
                        && AnswerPatterns.describesProblem(message.text()));
        Stream<Command> passedOn = Stream.of(
                new GeneralCommand.Inform("erasure-passed-on"),
                situation.sender().withStaff()
                        ? new GeneralCommand.MessageToStaff()
                        : new GeneralCommand.RequestPerson(message.words()));
        return Optional.of(new Decision.Execute(Stream.concat(reports, passedOn).toList()));
    }
}
