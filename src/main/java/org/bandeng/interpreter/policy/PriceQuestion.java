package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** A message that only asks a price is an enquiry, even if it names a place: 车库遥控器多少钱一个. */
record PriceQuestion(Situation situation, Message message) {

    /** Greetings, and a card, whose character also means that something is stuck. */
    private static final Pattern HARMLESS = Pattern.compile("[你您]好|请问|我?想?问一?下|谢谢|(?<=[月年门禁梯车电])卡(?![住顿死])");

    /** No list has every fault, so any change, denial or wish for work may be one. */
    private static final Pattern MAYBE_FAULT = Pattern.compile("[了不没修换通清乱太]");

    Decision applyTo(Decision decision) {
        if (decision.commands().size() != 1
                || !isOrdinaryReport(decision.commands().get(0))
                || !onlyAsksPrice()) {
            return decision;
        }
        Input.Words words = message.words();
        return situation.scripts().all().stream()
                .filter(Script::answersQuestions)
                .findFirst()
                .map(faq -> new GeneralCommand.Ask(
                        words.withAnalysis(words.analysis().withScript(faq.name()))))
                .map(ask -> MatterRules.withCommands(decision, report -> List.of(ask)))
                .orElse(decision);
    }

    /** An office's own script may be for just this question. */
    private boolean isOrdinaryReport(Command command) {
        return command instanceof DialogCommand.Start start
                && !start.request().analysis().today()
                && situation
                        .scripts()
                        .named(start.script())
                        .filter(script -> script.opensTicket() && !script.hasFewExamples())
                        .isPresent();
    }

    private boolean onlyAsksPrice() {
        String text = HARMLESS.matcher(message.text()).replaceAll("");
        String subject = QuestionForms.PRICE.removeFrom(text);
        return QuestionForms.PRICE.occurIn(text)
                && QuestionReader.besides(List.of(), text).stream().allMatch(QuestionForms.PRICE::occurIn)
                && !AnswerPatterns.describesProblem(subject)
                && !MAYBE_FAULT.matcher(subject).find();
    }
}
