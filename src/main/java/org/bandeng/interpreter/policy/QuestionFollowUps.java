package org.bandeng.interpreter.policy;

import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.question.OfficeFollowUp;

/** The part of {@link QuestionRules} for a message that means something only after an answer. */
record QuestionFollowUps(Situation situation, Message message) {

    /** Returns empty if the guess stands. */
    Optional<Command> insteadOf(Decision guessed) {
        if (situation.dialogQuestion().isPresent()) {
            return Optional.empty();
        }
        if (QuestionForms.ONLY_ASKED.occurIn(message.text())
                && guessed.commands().stream().anyMatch(this::wouldRegister)) {
            return Optional.of(new GeneralCommand.Inform("received"));
        }
        if (asksMoreAboutOffice()) {
            return ask(Input.Words.of(withEarlierQuestion()));
        }
        return changesSubject(guessed) ? ask(message.words()) : Optional.empty();
    }

    private boolean wouldRegister(Command command) {
        return command instanceof GeneralCommand.Ask
                || command instanceof GeneralCommand.Unclear
                || situation.startsReport(command);
    }

    private boolean asksMoreAboutOffice() {
        String text = message.text();
        return OfficeFollowUp.read(situation.asked(), text).isPresent()
                && (QuestionReader.hasFormOfQuestion(text) || EverydayQuestions.addressesOffice(text));
    }

    /** 物业电话多少 lends no subject to any other question. */
    private boolean changesSubject(Decision guessed) {
        return !EverydayQuestions.detailsIn(situation.asked()).isEmpty()
                && QuestionReader.hasFormOfQuestion(message.text())
                && !QuestionReader.isProtest(message.text())
                && guessed.commands().stream()
                        .anyMatch(command -> command instanceof GeneralCommand.Ask ask
                                && ask.question().text().equals(withEarlierQuestion()));
    }

    private String withEarlierQuestion() {
        return situation.asked() + " " + message.text();
    }

    private Optional<Command> ask(Input.Words words) {
        return situation.scripts().all().stream()
                .filter(Script::answersQuestions)
                .findFirst()
                .map(faq -> new GeneralCommand.Ask(
                        words.withAnalysis(words.analysis().withScript(faq.name()))));
    }
}
