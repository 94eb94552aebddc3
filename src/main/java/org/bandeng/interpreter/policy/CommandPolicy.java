package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.RepairReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.nlu.Analysis;
import org.jspecify.annotations.Nullable;

/** Decides whether the commands of a message run, need a confirmation or need a question. The thresholds for commands are here. */
public final class CommandPolicy {

    /** From this probability on, an alarm is raised whatever else the message seems to mean. */
    public static final double CLEAR_ALARM = 0.65;

    /** What a command needs that only leads to a question. */
    static final double TO_ASK = 0.4;

    /** What a command needs that changes something. Below it, a second interpreter is asked, if there is one. */
    public static final double TO_CHANGE = 0.6;

    /** What a language model's answer counts: enough to act on, but not enough to close a ticket or to skip a question. */
    public static final double SECOND_OPINION = 0.65;

    /** What the end of a danger needs. */
    static final double TO_CLOSE = 0.7;

    /** What it takes to make several tickets of one message. */
    static final double TO_SPLIT = 0.7;

    /** What it takes to ask whether an emergency is none, to record a good rating that names no score, or to use words that a feature is waiting for as a command. */
    static final double SURE = 0.85;

    /** A remark that is this likely to be a report is registered, because a lost report is the worse mistake. */
    static final double MAYBE_REPORT = 0.35;

    /** What is this likely to be a matter for today is taken as one, because waiting for Monday is the worse mistake. */
    static final double MAYBE_TODAY = 0.25;

    /** A message that is this likely to be about an outage gets the notice before its usual reply. */
    static final double MAYBE_OUTAGE = 0.1;

    /** Tickets that the sender heard of within this time of each other came from one message. */
    public static final Duration ONE_TURN = Duration.ofSeconds(5);

    /** For this long after a message, words without a subject go on with it. */
    public static final Duration ONE_TALK = Duration.ofMinutes(30);

    /** Two tickets whose probabilities lie closer than this need a question. */
    private static final double TARGET_MARGIN = 0.2;

    private static final int MAX_CHOICES = 6;

    /** The assignees' actions that end a job, pass it on or stop its clock. */
    private static final Set<String> RISKY_WORK =
            Set.of("resolve", "explain", "decline", "hand-over", "wait-resident", "wait-parts", "wait-office");

    /** The commands that do harm on the wrong ticket. */
    private static final Set<Class<?>> NEED_THEIR_TICKET = Set.of(
            FollowUpCommand.Urge.class,
            FollowUpCommand.NotFixed.class,
            FollowUpCommand.Relocate.class,
            FollowUpCommand.Rate.class);

    private final Situation situation;
    private final Message message;
    private final Readings readings;
    private final GuessRules guesses;
    private final Optional<Subject> subject;

    /** Creates the policy for a message's interpretations, the best first. */
    public CommandPolicy(Situation situation, Message message, List<Interpretation> interpretations) {
        this.situation = situation;
        this.message = message;
        Readings all = new Readings(interpretations);
        this.readings = situation.ticketNamedIn(message).map(all::about).orElse(all);

        this.subject = Subject.of(message, situation);
        this.guesses = new GuessRules(situation, message, readings);
    }

    /** Returns the decisions to try in order. Each but the last has a handler that may find that it does not apply. */
    public List<Decision> decideInOrder() {
        Readings meant = OutageOffer.withoutUnclearAnswers(withAwaitedText());
        List<Decision> usual = decideInOrder(new OutageOffer(situation, message).withReports(meant));
        if (OutageOffer.isTakenBy(meant)) {
            return usual;
        }
        List<Decision> all = Stream.concat(
                        new OutageRules(situation, message, meant).before(usual.get(0)).stream(), usual.stream())
                .toList();
        return subject.orElse(null) instanceof Subject.OfFeature about && !isSettledExactly()
                ? new FeatureSubject(situation, message, readings, about).around(all)
                : all;
    }

    private boolean isSettledExactly() {
        return readings.all().stream()
                .takeWhile(Interpretation::isExact)
                .anyMatch(reading -> !new Decision.Execute(reading.commands()).mayDecline());
    }

    /** Returns whether the message might be a matter of its own, although a decision leaves it with its subject. */
    public boolean mayBeOtherMatter(Decision decision) {
        return !isSettledExactly()
                && subject.filter(about -> new SubjectRule(situation, message, readings, about).mayBeOther(decision))
                        .isPresent();
    }

    private List<Decision> decideInOrder(Readings all) {
        List<Decision> decisions = new ArrayList<>();
        for (Readings rest = all; ; rest = rest.withoutBest()) {
            Decision decision = new CommandPolicy(situation, message, rest.all()).decide();
            decisions.add(decision);
            if (rest.all().isEmpty() || !decision.mayDecline()) {
                return decisions;
            }
        }
    }

    /** A feature that waits for free text gets it before any guess, because it may be confidential. */
    private Readings withAwaitedText() {
        List<Interpretation> awaited = situation.questions().stream()
                .flatMap(question -> question instanceof OpenQuestion.OfFeature asked
                                && asked.question().takesText()
                                && asked.recency() != OpenQuestion.Recency.EARLIER
                        ? Stream.of(Interpretation.exact(GeneralCommand.AnswerFeature.inWords(asked, message.text())))
                        : Stream.empty())
                .toList();
        if (awaited.isEmpty() || !message.alarm().isEmpty()) {
            return readings;
        }
        List<Interpretation> all = new ArrayList<>(readings.all());
        all.addAll(
                (int) all.stream()
                        .takeWhile(each -> each.isExact() || overridesAwaitedText(each))
                        .count(),
                awaited);
        return new Readings(all);
    }

    private static boolean overridesAwaitedText(Interpretation guess) {
        Label label = guess.labels().get(0);
        return guess.probability() >= SURE
                && (label.verb() == Verb.FEATURE || label.kind().equals("thanks"));
    }

    /** Returns whether the best guess is weak, or is about words that fit no category. */
    public boolean isUnsure() {
        Interpretation best = readings.best().orElse(null);
        if (best == null || best.probability() < TO_CHANGE) {
            return true;
        }
        return (best.labels().get(0).isReport() || best.probability() < SURE)
                && message.reader().understanding().categories(message.text()).stream()
                        .limit(1)
                        .noneMatch(Analysis.Guess::isSure);
    }

    /** Decides about the best reading. */
    public Decision decide() {
        Interpretation best = readings.best().orElse(null);
        FactRules facts = new FactRules(situation, message, readings);
        ReopenRule reopening = new ReopenRule(situation, message);
        if (best != null && best.isExact() && !yieldsToAlarm(best)) {
            Decision marked =
                    new TodayRules(situation, message).markReports(facts.applyTo(reopening.applyTo(ofExact(best))));
            return new AlarmGuard(situation, message, true)
                    .applyTo(new ParkingRules(situation, message, true).applyTo(marked));
        }
        Decision prioritized = new TodayRules(situation, message)
                .applyTo(new ProtestRules(situation, message)
                        .applyTo(facts.applyTo(reopening.applyTo(unlessAlarm(best)))));
        boolean exact = best != null && best.isExact();
        return new AlarmGuard(situation, message, exact)
                .applyTo(new ParkingRules(situation, message, exact).applyTo(prioritized));
    }

    private Decision unlessAlarm(@Nullable Interpretation best) {
        DangerRules danger = new DangerRules(situation, message, readings);
        return danger.alarm().orElseGet(() -> {
            boolean exact = best != null && best.isExact();
            Decision chosen =
                    best == null ? Decision.Execute.of(guesses.safe()) : exact ? ofExact(best) : ofGuess(best);
            Decision counted = QuestionRules.applyTo(
                    new MatterRules(situation, message).applyTo(chosen, exact), situation, message, exact);
            Decision ordinary = exact
                    ? counted
                    : subject.map(about -> new SubjectRule(situation, message, readings, about).applyTo(counted))
                            .orElseGet(() -> new OpeningWords(situation, message).applyTo(counted));
            // The ordinary answer comes too, so that the report is taken even if the resident never replies.
            return danger.question(ordinary)
                    .<Decision>map(question -> new Decision.Confirm(
                            ordinary.commands().isEmpty() ? List.of(guesses.safe()) : ordinary.commands(), question))
                    .orElse(ordinary);
        });
    }

    /** 有人困在里面 answers a question, and is an emergency too. */
    private boolean yieldsToAlarm(Interpretation exact) {
        Command first = exact.commands().get(0);
        return (first instanceof DialogCommand.Answer || RepairReader.holdsFreeWords(first))
                && !situation.isAskedBy("work")
                && message.tap().isEmpty();
    }

    private Decision ofExact(Interpretation best) {
        Command first = best.commands().get(0);
        if (first instanceof GeneralCommand.AskAgain again) {
            return askAgain(List.of(), again);
        }
        if (best.probability() >= 1) {
            return new Decision.Execute(best.commands());
        }
        return first instanceof FollowUpCommand.Withdraw
                ? confirmEnd(List.of(), best.commands())
                : clarify((FollowUpCommand) first, readings.rivals(first, TARGET_MARGIN));
    }

    private Decision ofGuess(Interpretation best) {
        List<Command> commands = guesses.commands(best).stream()
                .sorted(Comparator.comparingInt(CommandPolicy::rank))
                .toList();
        List<Command> ends = commands.stream().filter(CommandPolicy::endsTicket).toList();
        if (!ends.isEmpty()) {
            List<Command> likely = ends.size() > 1 ? ends : readings.rivals(ends.get(0), TARGET_MARGIN);
            return confirmEnd(
                    commands.stream()
                            .filter(command -> !endsTicket(command) && !(command instanceof GeneralCommand.AskAgain))
                            .toList(),
                    likely.stream().filter(CommandPolicy::endsTicket).toList());
        }
        for (Command command : commands) {
            List<Command> others = commands.stream()
                    .filter(other -> !other.equals(command)
                            && confirmationFor(other).isEmpty()
                            && !(other instanceof GeneralCommand.AskAgain))
                    .toList();
            if (command instanceof GeneralCommand.AskAgain again) {
                return askAgain(others, again);
            }
            Optional<Confirmation> question = confirmationFor(command);
            if (question.isPresent()) {
                return new Decision.Confirm(others, question.get());
            }
        }
        return commands.size() == 1 ? ofSingle(commands.get(0)) : new Decision.Execute(commands);
    }

    private static Decision askAgain(List<Command> before, GeneralCommand.AskAgain again) {
        return new Decision.Confirm(before, again.asked().withTickets(again.tickets()), true);
    }

    private Optional<Confirmation> confirmationFor(Command command) {
        if (command instanceof DialogCommand.Cancel cancel
                && situation.isTakingReport()
                && !situation.isAskedBy("not-understood")) {
            return Optional.of(Confirmation.of(
                    Confirmation.Kind.ABANDON, List.of(), cancel.words().text()));
        }
        if (command instanceof FollowUpCommand.Restore restore
                && readings.probabilityOf(FollowUpCommand.Restore.class) < SURE) {
            return Optional.of(Confirmation.of(
                    Confirmation.Kind.RESTORE,
                    List.of(restore.ticket().number()),
                    restore.words().text()));
        }
        return command instanceof GeneralCommand.Work work && RISKY_WORK.contains(work.action())
                ? Optional.of(new Confirmation(
                        Confirmation.Kind.WORK, List.of(work.ticket()), work.words(), 0, work.action()))
                : Optional.empty();
    }

    /** No probability is enough to withdraw a ticket or call it solved. */
    private static boolean endsTicket(Command command) {
        return (command instanceof FollowUpCommand.Withdraw withdraw
                        && withdraw.ticket().isOpen())
                || (command instanceof FollowUpCommand.Fixed fixed
                        && fixed.ticket().isOpen());
    }

    private static Decision confirmEnd(List<Command> before, List<Command> ends) {
        FollowUpCommand first = (FollowUpCommand) ends.get(0);
        List<String> numbers = ends.stream()
                .filter(command -> command.getClass() == first.getClass())
                .map(command -> ((FollowUpCommand) command).ticket().number())
                .distinct()
                .limit(MAX_CHOICES)
                .toList();
        Confirmation.Kind kind =
                first instanceof FollowUpCommand.Withdraw ? Confirmation.Kind.WITHDRAW : Confirmation.Kind.SOLVED;
        return new Decision.Confirm(
                before, Confirmation.of(kind, numbers, first.words().text()));
    }

    private Decision ofSingle(Command command) {
        List<Command> rivals = readings.rivals(command, TARGET_MARGIN);
        if (command instanceof FollowUpCommand.AskAbout asked
                && asked.reply().equals("registered")
                && situation.ownOpenTickets().size() > 1) {
            return Decision.Execute.of(new GeneralCommand.ListTickets(asked.words()));
        }
        if (rivals.size() < 2) {
            return Decision.Execute.of(command);
        }
        if (command instanceof GeneralCommand.Work work) {
            // Without a ticket, the script asks which is meant.
            return Decision.Execute.of(new GeneralCommand.Work(work.action(), "", work.words(), true));
        }
        FollowUpCommand about = (FollowUpCommand) command;
        if (about.ticket().isAssigned()) {
            return Decision.Execute.of(new GeneralCommand.Inform("work-appointment-which"));
        }
        if (List.of("choice", "when", "registered").contains(about.reply())
                && !(command instanceof FollowUpCommand.Restore)) {
            return Decision.Execute.of(new GeneralCommand.ListTickets(about.words()));
        }
        // The same people read the comments on tickets that came from one message.
        Duration apart = ((FollowUpCommand) rivals.get(1))
                .ticket()
                .told()
                .minus(about.ticket().told())
                .abs();
        boolean matters = (command instanceof FollowUpCommand.Comment || command instanceof FollowUpCommand.Schedule)
                ? apart.compareTo(ONE_TURN) > 0
                : NEED_THEIR_TICKET.contains(command.getClass());
        return matters ? clarify(about, rivals) : Decision.Execute.of(command);
    }

    private static Decision clarify(FollowUpCommand command, List<Command> rivals) {
        return new Decision.Clarify(
                command,
                rivals.stream()
                        .map(each -> ((FollowUpCommand) each).ticket())
                        .limit(MAX_CHOICES)
                        .toList());
    }

    /** Details come before the answer that may register the report. New reports, questions and a handover come last. */
    private static int rank(Command command) {
        if (command instanceof DialogCommand.AddDetail || command instanceof GeneralCommand.Complain) {
            return 0;
        }
        if (command instanceof DialogCommand.Start
                || command instanceof GeneralCommand.Ask
                || command instanceof GeneralCommand.Unclear) {
            return 3;
        }
        return command instanceof GeneralCommand.RequestPerson ? 4 : command instanceof DialogCommand ? 1 : 2;
    }
}
