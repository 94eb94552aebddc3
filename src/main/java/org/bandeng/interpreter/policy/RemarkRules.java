package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/** The part of {@link QuestionRules} for a message that asks nothing: a remark or a protest is no new enquiry. */
record RemarkRules(Situation situation, Message message) {

    Decision applyTo(Decision decision) {
        return MatterRules.withCommands(decision, commands -> commands.stream()
                .flatMap(command -> instead(command, commands).stream())
                .distinct()
                .toList());
    }

    private Optional<Command> instead(Command command, List<Command> all) {
        if (command instanceof FollowUpCommand.AskAbout asked && isRemark(asked.words())) {
            return Optional.of(new FollowUpCommand.Comment(asked.ticket(), "detail", asked.words()));
        }
        if (command instanceof GeneralCommand.Ask ask && isRemark(own(ask))) {
            return all.stream().anyMatch(DialogCommand.Start.class::isInstance)
                    ? Optional.empty()
                    : remark(own(ask)).or(() -> Optional.of(command));
        }
        return isProtest(command) ? protest().or(() -> Optional.of(command)) : Optional.of(command);
    }

    /** A follow-up question has the one before in front of it. */
    private Input.Words own(GeneralCommand.Ask ask) {
        return ask.question().text().endsWith(message.text()) ? message.words() : ask.question();
    }

    /** The form of a question is enough, unless it is a reproach. The model has read a question, and may know better. */
    private boolean isRemark(Input.Words words) {
        String text = words.text();
        return QuestionForms.RHETORICAL.occurIn(text)
                || QuestionReader.isProtest(text)
                || (!QuestionReader.hasFormOfQuestion(text)
                        && !new QuestionReader(situation, message).asksSomething(text));
    }

    private Optional<Command> remark(Input.Words words) {
        if (situation.isTakingReport()) {
            return Optional.of(new DialogCommand.AddDetail(words));
        }
        if (YesNo.isYes(words.text())) {
            return situation.scripts().forEvent("thanks").map(script -> new ReportBuilder(situation, message)
                    .start(script, words));
        }
        boolean threat = QuestionForms.THREAT.occurIn(words.text());
        boolean rhetorical = threat || QuestionForms.RHETORICAL.occurIn(words.text());
        if (!rhetorical
                && message.reader().understanding().findFaqEntry(words.text()).isPresent()) {
            return Optional.empty();
        }
        return problem()
                .filter(report -> rhetorical)
                .or(() -> situation
                        .openTicketWithin(CommandPolicy.ONE_TALK)
                        .filter(ticket -> rhetorical || isEnquiry(ticket))
                        .map(ticket -> new FollowUpCommand.Comment(ticket, "detail", words)))
                .or(() -> threat ? Optional.of(new ReportBuilder(situation, message).report(words)) : Optional.empty());
    }

    private boolean isEnquiry(KnownTicket ticket) {
        return situation
                .scripts()
                .named(ticket.script())
                .filter(Script::answersQuestions)
                .isPresent();
    }

    /** Anger right after an answer says that the answer did not help. */
    private boolean isProtest(Command command) {
        return !situation.asked().isEmpty()
                && (command instanceof GeneralCommand.Complain
                        || (QuestionForms.RHETORICAL.occurIn(message.text())
                                && (command instanceof DialogCommand.Start
                                        || command instanceof GeneralCommand.Unclear)))
                && !message.words().analysis().place().named()
                && !AnswerPatterns.describesProblem(message.text())
                && problem().isEmpty();
    }

    /** Fees and the property company are named in passing. */
    private Optional<Command> problem() {
        return new ReportBuilder(situation, message)
                .problemIn(message.words())
                .filter(report -> report instanceof DialogCommand.Start start
                        && situation
                                .scripts()
                                .named(start.script())
                                .filter(script -> script.head().inPassing())
                                .isEmpty());
    }

    /** The question goes to staff with the protest, instead of a complaint that says nothing of it. */
    private Optional<Command> protest() {
        return new ReportBuilder(situation, message).ask(new Label(Verb.ASK, "more", "", message.text()));
    }
}
