package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.BarePlace;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.FollowUpCommand.Schedule.Step;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;

/** The one fallback: the words of an unsure command go to their subject. Without one, {@link UnknownWords} brings them to a person. */
record ThresholdRule(Turn turn, Readings readings) {

    /** These only take the words down, so the fallback could do no less. A withdrawn ticket takes none, so restoring it is asked about. */
    private static final Class<?>[] TAKING_DOWN = {
        DialogCommand.Answer.class,
        DialogCommand.Correct.class,
        DialogCommand.AddDetail.class,
        DialogCommand.Skip.class,
        DialogCommand.RepeatQuestion.class,
        FollowUpCommand.Comment.class,
        FollowUpCommand.Restore.class,
        EmergencyCommand.UpdateEmergency.class,
        GeneralCommand.AnswerFeature.class,
        GeneralCommand.AskAgain.class,
        GeneralCommand.Deny.class,
        GeneralCommand.Inform.class,
        GeneralCommand.Complain.class,
        GeneralCommand.Unclear.class,
        GeneralCommand.MessageToStaff.class,
        GeneralCommand.SetContact.class
    };

    /** Commands with much the same effect. A model that wavers between them is still sure of what the sender wants. */
    private static final List<List<Class<?>>> ALIKE = List.of(
            List.of(
                    FollowUpCommand.Withdraw.class,
                    FollowUpCommand.Fixed.class,
                    FollowUpCommand.Rate.class,
                    DialogCommand.Cancel.class),
            List.of(
                    FollowUpCommand.Urge.class,
                    FollowUpCommand.Complain.class,
                    FollowUpCommand.NotFixed.class,
                    FollowUpCommand.RaisePriority.class),
            List.of(
                    FollowUpCommand.AskAbout.class,
                    FollowUpCommand.ShowStatus.class,
                    GeneralCommand.ListTickets.class,
                    GeneralCommand.Ask.class),
            List.of(EmergencyCommand.AllClear.class, EmergencyCommand.NoDanger.class));

    /** 电梯那个取消 names its ticket, is too short to tell a story, and only leads to a question. */
    private static final int LONGEST_BARE_END = 6;

    static final int LOWEST_GOOD_SCORE = 3;

    ThresholdRule(Turn turn) {
        this(turn, turn.readings());
    }

    Decision apply() {
        return readings.all().isEmpty()
                ? turn.decision()
                : turn.decision().flatMap(this::checked).map(this::besideRating);
    }

    /** Beside a report, the words of an unsure command are a part of its text. */
    private Stream<Command> checked(Command command) {
        if (turn.startsReport(command)) {
            return Stream.of(command);
        }
        return turn.startsReport() && command instanceof GeneralCommand && !isProbable(command)
                ? Stream.empty()
                : Stream.of(ifProbable(command));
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
        // Nobody comes for a note on a finished job, so the bot asks instead.
        if (command instanceof FollowUpCommand.NotFixed fault && !fault.ticket().isOpen()) {
            // A neighbour who has just rated the work may only be giving the reason for their score.
            boolean sure = (fault.ticket().isOwn() || !fault.ticket().rated())
                    && reaches(
                            Thresholds.SURE,
                            FollowUpCommand.NotFixed.class,
                            same -> same.ticket().equals(fault.ticket()))
                    && new Verdict(turn.said().read(fault.words())).saysNotFixed();
            return new FollowUpCommand.NotFixed(fault.ticket(), sure, fault.words());
        }
        if (command instanceof FollowUpCommand.Schedule step) {
            return ifProbableStep(step);
        }
        if (command instanceof GeneralCommand.Work) {
            // Each step of a job has its own threshold, which JobGuess knows.
            return command;
        }
        if (command instanceof EmergencyCommand.NoDanger calm
                && !isSure(EmergencyCommand.NoDanger.class, any -> true)) {
            return ifProbable(new EmergencyCommand.AllClear(calm.ticket(), calm.words()));
        }

        return ifProbableRemark(command);
    }

    private Command ifProbableRemark(Command command) {
        if (command instanceof FollowUpCommand.Rate rate) {
            // A low rating reopens the ticket, so it needs its number.
            return rate.stated() || isSure(FollowUpCommand.Rate.class, each -> each.score() >= LOWEST_GOOD_SCORE)
                    ? rate
                    : rate.withoutScore();
        }
        if (command instanceof FollowUpCommand.Comment comment
                && comment.reply().equals("words")
                && readings.ofReport() <= 1 - Thresholds.SURE) {
            return new FollowUpCommand.Comment(comment.ticket(), "detail", comment.words());
        }
        return isProbable(command) ? command : insteadOf(command);
    }

    private boolean isProbable(Command command) {
        if (turn.isSmallTalk(command)) {
            return turn.isSurelySmallTalk();
        }
        if (command instanceof GeneralCommand.SetHome && !turn.isChosen() && BarePlace.isAllOf(turn.said())) {
            return false;
        }
        // Without a subject, a question is answered by an entry that fits it, or else reaches a person as an enquiry.
        boolean enquiry = command instanceof GeneralCommand.Ask
                && !turn.isInStory()
                && (turn.said().isQuestion() || QuestionReader.isKnown(turn.said()));
        List<Class<?>> alike = ALIKE.stream()
                .filter(group -> group.contains(command.getClass()))
                .findFirst()
                .orElse(List.of(command.getClass()));

        return enquiry
                || command.is(TAKING_DOWN)
                || (command instanceof GeneralCommand.Feature && command.addsWords())
                || turn.isChosen()
                || readings.probabilityOf(each -> alike.contains(each.getClass())) >= needed(command);
    }

    private double needed(Command command) {
        // Like small talk, an address that names no known place would end a report that it hides.
        if (command instanceof GeneralCommand.SetHome home
                && home.words().place().places().isEmpty()) {
            return Thresholds.SMALL_TALK;
        }

        return command.is(FollowUpCommand.Withdraw.class, FollowUpCommand.Fixed.class)
                        && turn.said().length() <= LONGEST_BARE_END
                        && turn.namesThingOf(turn.said(), ((FollowUpCommand) command).ticket())
                ? Thresholds.TO_ACT
                : turn.threshold();
    }

    /** A doubtful step changes no time, and its words still reach the other side. Only a sure one may undo an agreed time. */
    private Command ifProbableStep(FollowUpCommand.Schedule step) {
        double needed = neededFor(step);
        // Calling a visit off says no to its time, too.
        if (reaches(
                needed,
                FollowUpCommand.Schedule.class,
                same -> same.step() == step.step() || (step.step() == Step.DECLINE && same.step() == Step.CANCEL))) {
            boolean sure = isSure(
                    FollowUpCommand.Schedule.class,
                    same -> same.step() == step.step() && same.ticket().equals(step.ticket()));
            return new FollowUpCommand.Schedule(step.ticket(), step.step(), step.time(), sure, step.words());
        }
        return step.ticket().isAssigned()
                ? new GeneralCommand.Work(
                        JobSteps.TELL_RESIDENT,
                        step.ticket().number(),
                        step.words().text(),
                        true)
                : FollowUpCommand.Comment.plain(step.ticket(), step.words());
    }

    /** Until somebody has named a time, a resident's 星期六要去闺女家 is only a piece of their story. */
    private static double neededFor(FollowUpCommand.Schedule step) {
        if (step.step() == Step.ASK) {
            return 0;
        }
        boolean first = step.step() == Step.PROPOSE
                && !step.ticket().isAssigned()
                && !step.ticket().visit().hasTime();
        return first ? Thresholds.IN_STORY : Thresholds.TO_ACT;
    }

    /** Only the learned model's probabilities are measured, so a language model's choice skips no question. */
    private <T> boolean isSure(Class<T> type, Predicate<T> sort) {
        return !turn.isChosen() && reaches(Thresholds.SURE, type, sort);
    }

    /** The sum builds the commands of every reading, so it is left out where any probability will do. */
    private <T> boolean reaches(double needed, Class<T> type, Predicate<T> sort) {
        return needed == 0
                || readings.probabilityOf(each -> type.isInstance(each) && sort.test(type.cast(each))) >= needed;
    }

    private Command insteadOf(Command command) {

        return command instanceof FollowUpCommand about
                        && about.ticket().status() != KnownTicket.Status.WITHDRAWN
                        && !turn.withStaff()
                ? FollowUpCommand.Comment.plain(about.ticket(), about.words())
                : belongsSomewhere()
                        ? turn.safe()
                        : new GeneralCommand.Unclear(turn.said().words());
    }

    private boolean belongsSomewhere() {
        return turn.subject() instanceof Subject.OfTicket
                || turn.isAsked()
                || turn.withStaff()
                || turn.situation().isInDanger()
                || readings.ofReport() >= Thresholds.MAYBE_REPORT;
    }
}
