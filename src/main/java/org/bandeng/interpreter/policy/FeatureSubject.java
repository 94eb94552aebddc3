package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/**
 * Keeps words with the feature's message that is their subject. A question is put to the feature first, then to the office's
 * knowledge. What is left becomes a note. A feature that takes no notes declines, and the usual decision runs.
 */
record FeatureSubject(Turn turn, Clause said, Subject.OfFeature subject) {

    static Turn apply(Turn turn) {
        return turn.subject() instanceof Subject.OfFeature about
                        && !about.question().isAboutTopic()
                        && !turn.takesOffer()
                        && !turn.readings().isSettled()
                        && turn.decision() instanceof Decision.Execute
                ? new FeatureSubject(turn, turn.said(), about).withAttempts()
                : turn;
    }

    private Turn withAttempts() {
        Decision usual = turn.decision();
        if (!turn.message().alarm().isEmpty()
                || said.announcesMatter()
                || !usual.all(this::stays)
                || new QuestionReader(turn.situation(), said)
                        .read().stream().anyMatch(asked -> asked.topic().isAboutOffice())) {
            return turn;
        }
        List<Decision> attempts = new ArrayList<>(turn.attempts());
        if (said.isQuestion()) {
            attempts.add(toFeature(GeneralCommand.Feature.QUESTION));
        }
        // 要钱吗 is about the subject, and not about what a repair costs.
        if (usual.all(FeatureSubject::asks) && QuestionReader.namesSomething(said)) {
            attempts.add(Decision.of(new GeneralCommand.AnswerIfKnown(said.text())));
        }
        attempts.add(toFeature(GeneralCommand.Feature.NOTE));
        return turn.withAttempts(attempts);
    }

    private Decision toFeature(String ending) {
        return Decision.of(GeneralCommand.Feature.about(subject.question(), ending, said.text()));
    }

    private static boolean asks(Command command) {
        return command.is(GeneralCommand.Ask.class, GeneralCommand.AnswerQuestions.class);
    }

    private boolean stays(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return turn.startsReport(start)
                    ? start.requests().stream().noneMatch(this::isReport)
                    : !isAnnouncement() || said.isQuestion();
        }
        if (command instanceof FollowUpCommand about) {
            return fitsAnySubject(about)
                    && turn.message().namedTicket(turn.situation()).isEmpty()
                    && !turn.namesThingOf(said, about.ticket());
        }
        boolean unclear = command.is(GeneralCommand.Unclear.class, GeneralCommand.Complain.class)
                || command.equals(ThresholdRule.WORK_UNCLEAR);
        // A note that no push could deliver has left the conversation with staff.
        return unclear
                ? !isAnnouncement()
                : asks(command) || (command instanceof GeneralCommand.MessageToStaff && !subject.ours());
    }

    /** Urging, a visit's time and the question when somebody comes can only mean a ticket. */
    private boolean fitsAnySubject(FollowUpCommand command) {
        return command instanceof FollowUpCommand.AskAbout
                ? List.of("cost", "question").contains(command.reply())
                : command.isNote() && (!isAnnouncement() || !command.ticket().isOpen());
    }

    /** It has gone to everybody, and is about no problem. So thanks and the vague beginning of a report are not meant for it. */
    private boolean isAnnouncement() {
        return subject.question().category().isEmpty();
    }

    private boolean isReport(Input.Words request) {
        double probability = turn.readings().ofReport();
        Clause words = said.read(request);
        // The model knows no worries, and takes 两天没见人了 for some report.
        if (subject.question().category().equals("visit")
                && !words.hasAddress()
                && words.today().isEmpty()
                && words.sureCategory()
                        .filter(script -> words.statesFault() && words.namesThing(script))
                        .isEmpty()) {
            return false;
        }
        boolean asksOnly = words.isQuestion() && !words.statesFault();
        return (isAnnouncement() && !asksOnly && probability >= Thresholds.LIKELY)
                || (!(asksOnly && probability < Thresholds.SURE)
                        && new NewMatter(words, request, probability)
                                .isPlainReportBeside(subject.question().category()));
    }
}
