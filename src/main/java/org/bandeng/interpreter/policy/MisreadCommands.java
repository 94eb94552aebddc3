package org.bandeng.interpreter.policy;

import java.text.Normalizer;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.time.VisitTimeReader;

/** Recognizes two wishes that must never be taken for a report or a remark on a ticket, whatever the reading. */
record MisreadCommands(Situation situation, Message message) {

    /** A ticket's number, perhaps with a letter for a digit, as the first number of a message. A room or an amount is none. */
    private static final Pattern NUMBER =
            Pattern.compile("^\\p{IsHan}{0,12}+[\\s:#,]*+(?<number>\\d[\\dOoIl]{2,8}+)(?![-.室户房楼栋幢层家年米元块个]|号楼)");

    private static final Pattern ABOUT_WORK = Pattern.compile("编号|单号|工单|接单|接了|办结|退回|转派|[修办弄换理][好完]了|完成|办不了");

    /** Returns the decision that replaces a guessed one; empty if the guess stands. */
    Optional<Decision> insteadOf(Decision guessed) {
        return (situation.emergency() != null && !situation.emergency().calledOff()) || situation.isAskedBy("emergency")
                ? Optional.empty()
                : erasure(guessed).or(() -> unknownJob(guessed));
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

    /** A colleague who writes about a number that is none of theirs has mistyped it, or no longer has that job. */
    private Optional<Decision> unknownJob(Decision guessed) {
        if (!situation.sender().staff() || situation.dialogQuestion().isPresent()) {
            return Optional.empty();
        }
        Matcher typed = NUMBER.matcher(Normalizer.normalize(message.text(), Normalizer.Form.NFKC));
        boolean mistyped = typed.find()
                && situation.tickets().stream()
                        .filter(ticket -> ticket.isOpen() || !ticket.isAssigned())
                        .noneMatch(ticket -> ticket.number().equals(typed.group("number")))
                && (ABOUT_WORK.matcher(message.text()).find() || onlyNamesVisit())
                && guessed.commands().stream()
                        .anyMatch(command -> command instanceof DialogCommand.Start
                                || command instanceof GeneralCommand.Unclear
                                || command instanceof GeneralCommand.Complain
                                || command instanceof GeneralCommand.Ask);
        return mistyped
                ? Optional.of(Decision.Execute.of(new GeneralCommand.Work("list", typed.group("number"), "", true)))
                : Optional.empty();
    }

    private boolean onlyNamesVisit() {
        LocalDateTime now = message.reader().now();
        return VisitTimeReader.read(now, message.text(), now).isPresent()
                && !message.words().analysis().place().isOne()
                && !AnswerPatterns.describesProblem(message.text());
    }
}
