package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.nlu.question.QuestionSubject;

/**
 * Keeps words with the feature's message that is their subject. A question is put to the feature first, then to the office's knowledge.
 * What is left becomes a note. A feature that takes no notes declines, and the usual decision runs.
 */
record FeatureSubject(Situation situation, Message message, Readings readings, Subject.OfFeature subject) {

    static boolean isNote(Command command) {
        return command instanceof GeneralCommand.Feature feature
                && feature.name().endsWith(GeneralCommand.Feature.NOTE);
    }

    /** @param usual each but the last may decline */
    List<Decision> around(List<Decision> usual) {
        Decision last = usual.get(usual.size() - 1);
        if (!message.alarm().isEmpty()
                || NewMatter.hasCue(message.text())
                || new QuestionReader(situation, message)
                        .read().stream().anyMatch(asked -> asked.topic().isAboutOffice())
                || !(last instanceof Decision.Execute)
                || !last.commands().stream().allMatch(this::stays)) {
            return usual;
        }
        List<Decision> decisions = new ArrayList<>(usual.subList(0, usual.size() - 1));
        if (QuestionReader.hasFormOfQuestion(message.text())) {
            decisions.add(0, toFeature(GeneralCommand.Feature.QUESTION));
        }
        // 要钱吗 is about the subject, and not about what a repair costs.
        if (QuestionSubject.of(message.text()).namesSomething()
                && last.commands().stream().allMatch(this::asks)) {
            decisions.add(Decision.Execute.of(new GeneralCommand.AnswerIfKnown(message.text())));
        }
        decisions.add(toFeature(GeneralCommand.Feature.NOTE));
        decisions.add(last);
        return decisions;
    }

    private Decision toFeature(String ending) {
        return Decision.Execute.of(new GeneralCommand.Feature(
                subject.question().command() + ending,
                GeneralCommand.Feature.Trigger.LEARNED,
                subject.question().subject(),
                message.text(),
                subject.question().context(),
                ""));
    }

    private boolean asks(Command command) {
        return command instanceof GeneralCommand.Ask || command instanceof GeneralCommand.AnswerQuestions;
    }

    private boolean stays(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return situation.startsReport(start)
                    ? ReportParts.requestsOf(start).stream().noneMatch(this::isReport)
                    : !isAnnouncement() || QuestionReader.hasFormOfQuestion(message.text());
        }
        if (command instanceof FollowUpCommand about) {
            return fitsAnySubject(about)
                    && situation.ticketNamedIn(message).isEmpty()
                    && situation.scripts().named(about.ticket().script()).stream()
                            .noneMatch(script -> ProblemReader.namesThing(message.text(), script));
        }
        if (command instanceof GeneralCommand.Unclear || command instanceof GeneralCommand.Complain) {
            return !isAnnouncement();
        }
        // A note that no push could deliver has left the conversation with staff.
        return asks(command) || (command instanceof GeneralCommand.MessageToStaff && !subject.ours());
    }

    /** Urging, a visit's time and the question when somebody comes can only mean a ticket. */
    private boolean fitsAnySubject(FollowUpCommand command) {
        return command instanceof FollowUpCommand.AskAbout
                ? List.of("cost", "question").contains(command.reply())
                : command instanceof FollowUpCommand.Comment
                        && List.of("words", "detail").contains(command.reply())
                        && (!isAnnouncement() || !command.ticket().isOpen());
    }

    /** It has gone to everybody, and is about no problem. So thanks and the vague beginning of a report are not meant for it. */
    private boolean isAnnouncement() {
        return subject.question().category().isEmpty();
    }

    private boolean isReport(Input.Words request) {
        double probability = readings.labelled(Label::isReport).total();
        boolean asksOnly =
                QuestionReader.hasFormOfQuestion(request.text()) && !AnswerPatterns.describesProblem(request.text());
        return (isAnnouncement() && !asksOnly && probability >= CommandPolicy.TO_CHANGE)
                || (!(asksOnly && probability < CommandPolicy.SURE)
                        && new NewMatter(new ProblemReader(situation, message), request, probability)
                                .isPlainReportBeside(subject.question().category()));
    }
}
