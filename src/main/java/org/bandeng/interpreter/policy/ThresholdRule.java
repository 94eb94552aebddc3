package org.bandeng.interpreter.policy;

import java.util.function.Predicate;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.FollowUpCommand.Schedule.Step;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.ScheduleBuilder;

/** Replaces a guess that is not probable enough by something that is right in every case. */
record ThresholdRule(Turn turn, Readings readings) {

    /** Commands that change something by themselves. */
    private static final Class<?>[] CHANGING = {
        FollowUpCommand.Relocate.class,
        FollowUpCommand.Recategorize.class,
        FollowUpCommand.SameProblem.class,
        DialogCommand.Cancel.class,
        GeneralCommand.SetHome.class,
        GeneralCommand.RequestPerson.class,
        GeneralCommand.ReturnToBot.class,
        GeneralCommand.Work.class,
        GeneralCommand.Feature.class
    };

    /** Commands that lead to a question first. */
    private static final Class<?>[] ASKING = {
        FollowUpCommand.Withdraw.class,
        FollowUpCommand.Fixed.class,
        FollowUpCommand.Rate.class,
        FollowUpCommand.OtherProblem.class
    };

    /** The model has learned from short messages, and finds these wishes in any long explanation. */
    private static final Class<?>[] DOUBTED = {
        FollowUpCommand.Withdraw.class,
        FollowUpCommand.Fixed.class,
        FollowUpCommand.RaisePriority.class,
        FollowUpCommand.Recategorize.class,
        FollowUpCommand.AskAbout.class,
        DialogCommand.Cancel.class,
        GeneralCommand.SetHome.class,
        GeneralCommand.RequestPerson.class,
        GeneralCommand.Feature.class
    };

    static final int LOWEST_GOOD_SCORE = 3;

    ThresholdRule(Turn turn) {
        this(turn, turn.readings());
    }

    Decision apply() {
        return readings.all().isEmpty()
                ? turn.decision()
                : turn.decision().map(this::ifProbable).map(this::besideRating);
    }

    /** A low rating brings in staff, but the fault that follows it belongs on the ticket, which shows no neighbour's chat. */
    private Command besideRating(Command command) {
        return turn.situation().reported().stream()
                .filter(ticket -> command instanceof GeneralCommand.MessageToStaff
                        && ticket.rated()
                        && !ticket.isOwn()
                        && turn.said().statesFault())
                .findFirst()
                .<Command>map(ticket ->
                        FollowUpCommand.Comment.plain(ticket, turn.said().words()))
                .orElse(command);
    }

    private Command ifProbable(Command command) {
        if (command instanceof FollowUpCommand.NotFixed fault) {
            boolean sure = reaches(Thresholds.SURE, FollowUpCommand.NotFixed.class, same -> same.ticket()
                            .equals(fault.ticket()))
                    && new Verdict(turn.said().read(fault.words())).saysNotFixed();
            return new FollowUpCommand.NotFixed(fault.ticket(), sure, fault.words());
        }
        if (command instanceof FollowUpCommand.Schedule step) {
            return ifProbableStep(step);
        }
        if (command instanceof GeneralCommand.Work work && work.action().equals(ScheduleBuilder.TELL_RESIDENT)) {
            return readings.probabilityOf(GeneralCommand.Work.class, FollowUpCommand.Schedule.class)
                            >= Thresholds.TO_CHANGE
                    ? command
                    : insteadOf(command);
        }
        if (command instanceof EmergencyCommand.NoDanger calm && !reaches(calm, Thresholds.SURE)) {
            return ifProbable(new EmergencyCommand.AllClear(calm.ticket(), calm.words()));
        }
        if (command instanceof EmergencyCommand.AllClear) {
            return readings.probabilityOf(EmergencyCommand.AllClear.class, EmergencyCommand.NoDanger.class)
                            >= Thresholds.TO_CLOSE
                    ? command
                    : turn.safe();
        }
        return ifProbableRemark(command);
    }

    private Command ifProbableRemark(Command command) {
        if (command instanceof FollowUpCommand.Rate rate && reaches(rate, Thresholds.TO_ASK)) {
            // A low rating reopens the ticket, so it needs its number.
            return rate.stated()
                            || reaches(
                                    Thresholds.SURE,
                                    FollowUpCommand.Rate.class,
                                    each -> each.score() >= LOWEST_GOOD_SCORE)
                    ? rate
                    : rate.withoutScore();
        }
        if (command instanceof FollowUpCommand.Comment comment
                && comment.reply().equals("words")
                && readings.ofReport() <= 1 - Thresholds.SURE) {
            return new FollowUpCommand.Comment(comment.ticket(), "detail", comment.words());
        }
        if (turn.isSmallTalk(command) && !turn.isSurelySmallTalk()) {
            return insteadOfSmallTalk();
        }
        return reaches(command, needed(command)) ? command : insteadOf(command);
    }

    /** The words go to their subject. Without one, {@link UnknownWords} brings them to a person. */
    private Command insteadOfSmallTalk() {
        boolean belongs = turn.subject() instanceof Subject.OfTicket
                || turn.isAsked()
                || turn.withStaff()
                || turn.situation().isInDanger()
                || readings.ofReport() >= Thresholds.MAYBE_REPORT;
        return belongs ? turn.safe() : new GeneralCommand.Unclear(turn.said().words());
    }

    /** A doubtful step changes no time, and its words still reach the other side. Only a sure one may undo an agreed time. */
    private Command ifProbableStep(FollowUpCommand.Schedule step) {
        double needed =
                switch (step.step()) {
                    case ASK -> 0;
                    case PROPOSE -> Thresholds.TO_ASK;
                    case AGREE, DECLINE, CANCEL -> Thresholds.TO_CHANGE;
                };
        // Calling a visit off says no to its time, too.
        if (reaches(
                needed,
                FollowUpCommand.Schedule.class,
                same -> same.step() == step.step() || (step.step() == Step.DECLINE && same.step() == Step.CANCEL))) {
            boolean sure = reaches(
                    Thresholds.SURE,
                    FollowUpCommand.Schedule.class,
                    same -> same.step() == step.step() && same.ticket().equals(step.ticket()));
            return new FollowUpCommand.Schedule(step.ticket(), step.step(), step.time(), sure, step.words());
        }
        return step.ticket().isAssigned()
                ? ifProbable(new GeneralCommand.Work(
                        ScheduleBuilder.TELL_RESIDENT,
                        step.ticket().number(),
                        step.words().text(),
                        true))
                : FollowUpCommand.Comment.plain(step.ticket(), step.words());
    }

    private double needed(Command command) {
        boolean smallTalk = command instanceof DialogCommand.Start && !turn.startsReport(command);
        Clause words = command instanceof FollowUpCommand about ? turn.said().read(about.words()) : turn.said();
        if ((smallTalk || command.is(DOUBTED)) && !words.isShort() && hasOwnSubject()) {
            return Thresholds.SURE;
        }
        if (command instanceof FollowUpCommand.RaisePriority) {
            return toRaise();
        }
        return command.is(CHANGING) ? Thresholds.TO_CHANGE : smallTalk || command.is(ASKING) ? Thresholds.TO_ASK : 0;
    }

    /** Beside its subject, only the office's list and a demand raise a ticket. */
    double toRaise() {
        return hasOwnSubject() ? Thresholds.TO_CHANGE : Thresholds.MAYBE_TODAY;
    }

    private boolean hasOwnSubject() {
        Subject subject = turn.subject();
        return subject != null && !subject.ours() && !(subject instanceof Subject.OfFeature);
    }

    private boolean reaches(Command command, double needed) {
        return reaches(needed, command.getClass(), any -> true);
    }

    /** The sum builds the commands of every reading, so it is left out where any probability will do. */
    private <T> boolean reaches(double needed, Class<T> type, Predicate<T> sort) {
        return needed == 0
                || readings.probabilityOf(each -> type.isInstance(each) && sort.test(type.cast(each))) >= needed;
    }

    private Command insteadOf(Command command) {
        if (command instanceof GeneralCommand.Work) {
            return new GeneralCommand.Inform("work-unclear");
        }
        return command instanceof FollowUpCommand about
                        && about.ticket().status() != KnownTicket.Status.WITHDRAWN
                        && !turn.withStaff()
                ? FollowUpCommand.Comment.plain(about.ticket(), about.words())
                : turn.safe();
    }
}
