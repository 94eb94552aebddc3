package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.question.EverydayQuestions;

/** Lets somebody go on whose first few words name neither a problem nor a question: 物业在不, or a single character. */
record OpeningWords(Situation situation, Message message) {

    private static final int FEW_LETTERS = 5;

    Decision applyTo(Decision decision) {
        String letters = PlainText.withoutAddress(message.text());
        if (decision.commands().size() == 1
                && situation.asked().isEmpty()
                && decision.commands().get(0) instanceof GeneralCommand.Ask
                && unclear() instanceof DialogCommand.Start asking
                && isUnanswered()) {
            // 停车的事你们管不管 names only a subject, and its script asks what is wrong.
            return decision.withCommands(List.of(asking));
        }
        boolean bare = decision instanceof Decision.Execute
                && decision.commands().size() == 1
                && situation.dialogQuestion().isEmpty()
                && situation.emergency() == null
                && situation.asked().isEmpty()
                && !situation.sender().withStaff()
                && letters.length() <= FEW_LETTERS
                && opensWithoutMatter(decision.commands().get(0), letters);
        return bare ? Decision.Execute.of(unclear()) : decision;
    }

    private Command unclear() {
        return new ReportBuilder(situation, message).unclear(message.words());
    }

    private boolean isUnanswered() {
        return EverydayQuestions.factsIn(message.text()).isEmpty()
                && message.reader().understanding().findFaqEntry(message.text()).isEmpty();
    }

    /** A script whose subject they name asks what is wrong by itself. */
    private boolean opensWithoutMatter(Command command, String letters) {
        if (command instanceof GeneralCommand.Ask
                || (command instanceof GeneralCommand.AnswerQuestions asked
                        && asked.questions().stream()
                                .noneMatch(each -> each.topic().isAboutOffice()))) {
            return letters.length() == 1
                    || (new ProblemReader(situation, message).isOnlyOpening(message.text()) && isUnanswered());
        }
        if (!(command instanceof DialogCommand.Start start) || !situation.startsReport(start)) {
            return false;
        }
        Input.Words request = start.request();
        return request.analysis().further().isEmpty()
                && !AnswerPatterns.describesProblem(letters)
                && situation.scripts().named(start.script()).stream()
                        .filter(script -> !(AnswerPatterns.isVague(letters, script) && script.isNamedIn(letters))
                                && !script.head().about().contains(letters))
                        .anyMatch(script -> script.head().inPassing()
                                || (letters.length() == 1
                                        && !request.analysis().place().named()));
    }
}
