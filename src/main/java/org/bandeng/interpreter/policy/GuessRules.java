package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.EmergencyBuilder;
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.ScheduleBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/** The part of {@link CommandPolicy} that replaces a guess which is not probable enough by something that is right in every case. */
record GuessRules(Situation situation, Message message, Readings readings) {

    /** Commands that change something by themselves. */
    private static final Set<Class<?>> CHANGING = Set.of(
            FollowUpCommand.Relocate.class,
            FollowUpCommand.Recategorize.class,
            FollowUpCommand.SameProblem.class,
            DialogCommand.Cancel.class,
            GeneralCommand.SetHome.class,
            GeneralCommand.RequestPerson.class,
            GeneralCommand.ReturnToBot.class,
            GeneralCommand.Work.class,
            GeneralCommand.Feature.class);

    /** Commands that lead to a question first. */
    private static final Set<Class<?>> ASKING = Set.of(
            FollowUpCommand.Withdraw.class,
            FollowUpCommand.Fixed.class,
            FollowUpCommand.Rate.class,
            FollowUpCommand.OtherProblem.class);

    private static final Set<Class<?>> DOUBTED = Set.of(
            FollowUpCommand.Withdraw.class,
            FollowUpCommand.Fixed.class,
            FollowUpCommand.RaisePriority.class,
            FollowUpCommand.Recategorize.class,
            FollowUpCommand.AskAbout.class,
            DialogCommand.Cancel.class,
            GeneralCommand.SetHome.class,
            GeneralCommand.RequestPerson.class,
            GeneralCommand.Feature.class);

    /** Commands under which a report would reach nobody who repairs it. */
    private static final Set<Class<?>> HIDING = Set.of(
            FollowUpCommand.Comment.class,
            FollowUpCommand.Schedule.class,
            GeneralCommand.SetHome.class,
            GeneralCommand.MessageToStaff.class,
            GeneralCommand.Feature.class);

    /** Words that are not understood go to the ticket that the sender has heard of within this time. */
    private static final Duration REPLY_WINDOW = Duration.ofDays(2);

    static final int LOWEST_GOOD_SCORE = 3;

    /** Returns the commands of the best reading, each as far as it is probable. */
    List<Command> commands(Interpretation best) {
        Readings reports = readings.labelled(Label::isReport);
        boolean maybeReport = best.commands().stream().allMatch(command -> HIDING.contains(command.getClass()))
                && reports.total() >= CommandPolicy.MAYBE_REPORT;
        Interpretation chosen = unsplit(maybeReport ? reports.best().orElse(best) : best);
        return forToday(chosen, reports).orElse(chosen).commands().stream()
                .map(command -> reportBesideAddress(command).orElseGet(() -> ifProbable(command)))
                .map(this::besideRating)
                .distinct()
                .toList();
    }

    /** Returns the reading that makes a report, or the ticket of a remark, a matter for today, if that is likely enough. */
    private Optional<Interpretation> forToday(Interpretation chosen, Readings reports) {
        if (chosen.labels().size() != 1) {
            return Optional.empty();
        }
        Label only = chosen.labels().get(0);
        if (only.name().equals(Verb.START.wireName())) {
            Readings today = reports.labelled(label -> label.kind().equals("today") || label.isOutage());
            return today.best().filter(any -> today.total() >= CommandPolicy.MAYBE_TODAY * reports.total());
        }
        Readings raised = readings.labelled(
                label -> label.verb() == Verb.RAISE_PRIORITY && label.target().equals(only.target()));
        return raised.best()
                .filter(any ->
                        (only.verb() == Verb.COMMENT || only.verb() == Verb.URGE) && raised.total() >= toRaise());
    }

    /** One ticket loses no words, while a needless second one sends somebody out for nothing. */
    private Interpretation unsplit(Interpretation best) {
        Readings split = readings.where(reading -> reports(reading) > 1);
        return reports(best) > 1 && split.total() < CommandPolicy.TO_SPLIT
                ? readings.where(reading -> reports(reading) == 1).best().orElse(best)
                : best;
    }

    private static long reports(Interpretation reading) {
        return reading.labels().stream().filter(Label::isReport).count();
    }

    /** A low rating brings in staff, but the fault that follows it belongs on the ticket, which shows no neighbour's chat. */
    private Command besideRating(Command command) {
        return situation.reported().stream()
                .filter(ticket -> command instanceof GeneralCommand.MessageToStaff
                        && ticket.rated()
                        && !ticket.isOwn()
                        && AnswerPatterns.describesProblem(message.text()))
                .findFirst()
                .<Command>map(ticket -> FollowUpCommand.Comment.plain(ticket, message.words()))
                .orElse(command);
    }

    /** Without a ticket to note them on, the words beside an address would reach nobody. */
    private Optional<Command> reportBesideAddress(Command command) {
        return command instanceof GeneralCommand.SetHome home && home.ticket().isEmpty()
                ? new ReportBuilder(situation, message).problemIn(home.words())
                : Optional.empty();
    }

    private Command ifProbable(Command command) {
        if (command instanceof FollowUpCommand.NotFixed notFixed) {
            double probability = readings.probabilityOf(other -> other instanceof FollowUpCommand.NotFixed same
                    && same.ticket().equals(notFixed.ticket()));
            boolean sure = probability >= CommandPolicy.SURE
                    && new ProblemReader(situation, message)
                            .saysNotFixed(notFixed.words().text());
            return new FollowUpCommand.NotFixed(notFixed.ticket(), sure, notFixed.words());
        }
        if (command instanceof FollowUpCommand.Schedule schedule) {
            return ifProbableStep(schedule);
        }
        if (isForResident(command)) {
            return readings.probabilityOf(GeneralCommand.Work.class, FollowUpCommand.Schedule.class)
                            >= CommandPolicy.TO_CHANGE
                    ? command
                    : insteadOf(command);
        }
        return ifProbableByType(command);
    }

    /** A doubtful step changes no time, and its words still reach the other side. */
    private Command ifProbableStep(FollowUpCommand.Schedule step) {
        // Calling a visit off says no to its time, too.
        double probability = readings.probabilityOf(other -> other instanceof FollowUpCommand.Schedule same
                && (same.step() == step.step()
                        || (step.step() == FollowUpCommand.Schedule.Step.DECLINE
                                && same.step() == FollowUpCommand.Schedule.Step.CANCEL)));
        double needed =
                switch (step.step()) {
                    case ASK -> 0;
                    case PROPOSE -> CommandPolicy.TO_ASK;
                    case AGREE, DECLINE, CANCEL -> CommandPolicy.TO_CHANGE;
                };
        if (probability >= needed) {
            return new FollowUpCommand.Schedule(step.ticket(), step.step(), step.time(), isSure(step), step.words());
        }
        return step.ticket().isAssigned()
                ? ifProbable(new GeneralCommand.Work(
                        ScheduleBuilder.TELL_RESIDENT,
                        step.ticket().number(),
                        step.words().text(),
                        true))
                : FollowUpCommand.Comment.plain(step.ticket(), step.words());
    }

    /** Only a step that is sure, and sure of its ticket, may undo an agreed time. */
    private boolean isSure(FollowUpCommand.Schedule step) {
        return readings.probabilityOf(other -> other instanceof FollowUpCommand.Schedule same
                        && same.step() == step.step()
                        && same.ticket().equals(step.ticket()))
                >= CommandPolicy.SURE;
    }

    private static boolean isForResident(Command command) {
        return command instanceof GeneralCommand.Work work && work.action().equals(ScheduleBuilder.TELL_RESIDENT);
    }

    private Command ifProbableByType(Command command) {
        if (command instanceof FollowUpCommand.Rate rate && reaches(rate, CommandPolicy.TO_ASK)) {
            return rate.stated() || isSurelyGood()
                    ? rate
                    : new FollowUpCommand.Rate(rate.ticket(), 0, false, rate.remark(), rate.words());
        }
        if (command instanceof FollowUpCommand.Comment comment
                && comment.reply().equals("words")
                && readings.labelled(Label::isReport).total() <= 1 - CommandPolicy.SURE) {
            return new FollowUpCommand.Comment(comment.ticket(), "detail", comment.words());
        }
        if (command instanceof EmergencyCommand.NoDanger calm && !reaches(calm, CommandPolicy.SURE)) {
            return ifProbable(new EmergencyCommand.AllClear(calm.ticket(), calm.words()));
        }
        if (command instanceof EmergencyCommand.AllClear) {
            return readings.probabilityOf(EmergencyCommand.AllClear.class, EmergencyCommand.NoDanger.class)
                            >= CommandPolicy.TO_CLOSE
                    ? command
                    : safe();
        }
        return reaches(command, isDoubted(command) ? CommandPolicy.SURE : needed(command))
                ? command
                : insteadOf(command);
    }

    /** The model has learned from short messages, and finds a wish in any long explanation. */
    private boolean isDoubted(Command command) {
        boolean smallTalk = command instanceof DialogCommand.Start && !situation.startsReport(command);
        String words = command instanceof FollowUpCommand about ? about.words().text() : message.text();
        return (smallTalk || DOUBTED.contains(command.getClass())) && !NewMatter.isShort(words) && hasOwnSubject();
    }

    /** Beside its subject, only the office's list and a demand raise a ticket. */
    private double toRaise() {
        return hasOwnSubject() ? CommandPolicy.TO_CHANGE : CommandPolicy.MAYBE_TODAY;
    }

    private boolean hasOwnSubject() {
        return Subject.of(message, situation)
                .filter(subject -> !subject.ours() && !(subject instanceof Subject.OfFeature))
                .isPresent();
    }

    /** The sum builds the commands of every reading, so it is left out where any probability will do. */
    private boolean reaches(Command command, double needed) {
        return needed == 0 || readings.probabilityOf(command.getClass()) >= needed;
    }

    /** A low rating reopens the ticket, so it needs its number. */
    private boolean isSurelyGood() {
        return readings.probabilityOf(
                        command -> command instanceof FollowUpCommand.Rate rate && rate.score() >= LOWEST_GOOD_SCORE)
                >= CommandPolicy.SURE;
    }

    private double needed(Command command) {
        if (command instanceof DialogCommand.Start start) {
            // Small talk reaches nobody.
            return situation
                            .scripts()
                            .named(start.script())
                            .filter(Script::opensTicket)
                            .isPresent()
                    ? 0
                    : CommandPolicy.TO_ASK;
        }
        if (command instanceof FollowUpCommand.RaisePriority) {
            return toRaise();
        }
        return CHANGING.contains(command.getClass())
                ? CommandPolicy.TO_CHANGE
                : ASKING.contains(command.getClass()) ? CommandPolicy.TO_ASK : 0;
    }

    private Command insteadOf(Command command) {
        if (command instanceof GeneralCommand.Work) {
            return new GeneralCommand.Inform("work-unclear");
        }
        return command instanceof FollowUpCommand about
                        && about.ticket().status() != KnownTicket.Status.WITHDRAWN
                        && !situation.sender().withStaff()
                ? FollowUpCommand.Comment.plain(about.ticket(), about.words())
                : safe();
    }

    /** Returns the command that brings the words to a person and changes nothing else. */
    Command safe() {
        Input.Words words = message.words();
        Situation.Emergency open = situation.emergency();
        if (open != null && !open.calledOff()) {
            return new EmergencyBuilder(situation, message).update(open, "", false);
        }
        if (situation.dialogQuestion().isPresent()) {
            return situation.isTakingReport() ? new DialogCommand.AddDetail(words) : new DialogCommand.Answer(words);
        }
        if (situation.sender().withStaff()) {
            return new GeneralCommand.MessageToStaff();
        }
        return situation.reported().stream()
                .filter(ticket -> (ticket.isOpen() || ticket.surveyed() != null) && ticket.isToldWithin(REPLY_WINDOW))
                .findFirst()
                .<Command>map(ticket -> FollowUpCommand.Comment.plain(ticket, words))
                .or(() -> Optional.of(new Label(Verb.ASK, "", "", words.text()))
                        .filter(any -> QuestionReader.hasFormOfQuestion(words.text())
                                && !new ProblemReader(situation, message).isSureReport(words.text()))
                        .flatMap(new ReportBuilder(situation, message)::ask))
                .orElseGet(() -> new ReportBuilder(situation, message).report(words));
    }
}
