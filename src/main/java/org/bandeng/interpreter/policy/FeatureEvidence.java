package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.JobWords;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;

/** Tells whether words stay with a feature's message, such as an announcement or a request to move a car. */
record FeatureEvidence(Turn turn, Clause said, Subject.OfFeature subject) {

    boolean stays(Decision usual) {
        return usual instanceof Decision.Execute
                && turn.message().alarm().isEmpty()
                && !said.announcesMatter()
                && usual.all(this::stays);
    }

    static boolean asks(Command command) {
        return command.is(GeneralCommand.Ask.class, GeneralCommand.AnswerQuestions.class);
    }

    private boolean stays(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return turn.startsReport(start)
                    ? start.requests().stream().noneMatch(this::isReport)
                    : !isAnnouncement() || said.isQuestion();
        }
        // After the question about a visit, 回老家了 tells of the person and not of the steward's own leave.
        if (command instanceof GeneralCommand.Feature feature && feature.name().equals("away")) {
            return subject.question().category().equals("visit") && !JobWords.mayBeOwnLeave(said);
        }
        if (command instanceof FollowUpCommand about) {
            return fitsAnySubject(about)
                    && turn.message().namedTicket(turn.situation()).isEmpty()
                    && !turn.namesThingOf(said, about.ticket());
        }
        boolean unclear = command.is(GeneralCommand.Unclear.class, GeneralCommand.Complain.class);
        // A note that no push could deliver has left the conversation with staff.
        return unclear
                ? !isAnnouncement() || isAboutActivity()
                : asks(command) || (command instanceof GeneralCommand.MessageToStaff && !subject.ours());
    }

    /** Words that fit nothing else are for the organizer, unless they begin a report or may be a call for help. */
    private boolean isAboutActivity() {
        return subject.question().isAboutActivity()
                && !turn.message().mayTellOfHarm()
                && !said.statesFault()
                && turn.readings().shareOf(label -> label.verb() == Verb.UNCLEAR && !label.isAside())
                        < Thresholds.LIKELY;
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

    /** An organizer cannot help with 屋里冰凉，暖气啥时候来, while a notice of works or an announcement may answer it. */
    private boolean isPressing(Clause words) {
        return InvitationEvidence.isInvitation(subject.question())
                && words.today().isPresent();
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
        if (new InvitationEvidence(words, subject.question()).reportsNothing()) {
            return false;
        }
        boolean asksOnly = words.isQuestion() && !words.statesFault() && !isPressing(words);
        return (isAnnouncement() && !asksOnly && probability >= Thresholds.LIKELY)
                || (!(asksOnly && probability < Thresholds.SURE)
                        && new NewMatter(words, request, probability)
                                .isPlainReportBeside(subject.question().category()));
    }
}
