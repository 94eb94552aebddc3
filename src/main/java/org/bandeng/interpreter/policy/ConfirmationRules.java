package org.bandeng.interpreter.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Confirmation.Kind;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Assent;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;

/** The rules that ask before a guess ends or reopens something, or acts on the wrong ticket. */
record ConfirmationRules(Turn turn, Situation situation, Clause said, Decision decision) {

    /** Two tickets whose probabilities lie closer than this need a question. */
    private static final double TARGET_MARGIN = 0.2;

    private static final int MAX_CHOICES = 6;

    /** As in 我不知道 and 可能有吧. */
    private static final int LONGEST_UNCLEAR_ANSWER = 4;

    private static final List<String> STATUS_REPLIES = List.of("choice", "when", "registered");

    Decision confirm() {
        List<Command> read = decision.commands();
        if (turn.isExact()) {
            return read.get(0) instanceof GeneralCommand.AskAgain again
                    ? askAgain(List.of(), again)
                    : isAmbiguous() && read.get(0) instanceof FollowUpCommand.Withdraw
                            ? confirmEnd(List.of(), read)
                            : decision;
        }
        List<Command> commands = read.stream()
                .filter(command -> read.stream().noneMatch(other -> outdates(other, command)))
                .sorted(Comparator.comparingInt(ConfirmationRules::rank))
                .toList();
        List<Command> ends =
                commands.stream().filter(ConfirmationRules::endsTicket).toList();
        List<Command> others = commands.stream()
                .filter(command -> !endsTicket(command) && !(command instanceof GeneralCommand.AskAgain))
                .toList();
        if (!ends.isEmpty()) {
            return confirmEnd(
                    others,
                    (ends.size() > 1 ? ends : rivals(ends.get(0)))
                            .stream().filter(ConfirmationRules::endsTicket).toList());
        }
        List<Command> harmless =
                others.stream().filter(other -> questionFor(other).isEmpty()).toList();
        return commands.stream()
                .flatMap(command -> command instanceof GeneralCommand.AskAgain again
                        ? Stream.of(askAgain(
                                harmless.isEmpty() && goesOn(again.asked()) ? List.of(turn.safe()) : harmless, again))
                        : questionFor(command).stream().map(question -> new Decision.Confirm(harmless, question)))
                .findFirst()
                .orElse(new Decision.Execute(commands));
    }

    /** Beside a new deadline, a status would name the old one. Nobody restores a ticket to withdraw it. */
    private static boolean outdates(Command change, Command other) {
        return change instanceof FollowUpCommand first
                && other instanceof FollowUpCommand second
                && first.ticket().equals(second.ticket())
                && ((first instanceof FollowUpCommand.RaisePriority && STATUS_REPLIES.contains(second.reply()))
                        || (first instanceof FollowUpCommand.Restore && second instanceof FollowUpCommand.Withdraw));
    }

    /** An exact command may fit several tickets. */
    private boolean isAmbiguous() {
        return turn.readings().all().get(0).probability() < 1;
    }

    /** Details come before the answer that may register the report. New reports, questions and a handover come last. */
    private static int rank(Command command) {
        if (command.is(DialogCommand.AddDetail.class, GeneralCommand.Complain.class)) {
            return 0;
        }
        if (command.is(DialogCommand.Start.class, GeneralCommand.Ask.class, GeneralCommand.Unclear.class)) {
            return 3;
        }
        return command instanceof GeneralCommand.RequestPerson ? 4 : command instanceof DialogCommand ? 1 : 2;
    }

    /** The next piece of a story, or its place, is no unclear answer to the question about danger. */
    private boolean goesOn(Confirmation asked) {
        return asked.kind() == Kind.DANGER
                && !asked.isAboutCrisis(situation.texts())
                && (said.length() > LONGEST_UNCLEAR_ANSWER || said.hasAddress())
                && !new Assent(said).isUnsure()
                && turn.readings().probabilityOf(Verb.NO_DANGER) < Thresholds.SURE;
    }

    private static Decision askAgain(List<Command> before, GeneralCommand.AskAgain again) {
        return new Decision.Confirm(before, again.asked().withTickets(again.tickets()), true);
    }

    private Optional<Confirmation> questionFor(Command command) {
        if (command instanceof DialogCommand.Cancel cancel
                && situation.isTakingReport()
                && !situation.isAskedBy("not-understood")) {
            return Optional.of(
                    Confirmation.of(Kind.ABANDON, List.of(), cancel.words().text()));
        }
        if (command instanceof FollowUpCommand.Restore restore
                && (turn.isChosen()
                        || turn.readings().probabilityOf(FollowUpCommand.Restore.class) < Thresholds.SURE)) {
            return Optional.of(Confirmation.of(
                    Kind.RESTORE,
                    List.of(restore.ticket().number()),
                    restore.words().text()));
        }
        return Optional.empty();
    }

    /** No probability is enough to withdraw a ticket or call it solved. */
    private static boolean endsTicket(Command command) {
        return command.is(FollowUpCommand.Withdraw.class, FollowUpCommand.Fixed.class)
                && ((FollowUpCommand) command).ticket().isOpen();
    }

    private static Decision confirmEnd(List<Command> before, List<Command> ends) {
        FollowUpCommand first = (FollowUpCommand) ends.get(0);
        List<String> numbers = ends.stream()
                .filter(command -> command.is(first.getClass()))
                .map(command -> ((FollowUpCommand) command).ticket().number())
                .distinct()
                .limit(MAX_CHOICES)
                .toList();
        Kind kind = first instanceof FollowUpCommand.Withdraw ? Kind.WITHDRAW : Kind.SOLVED;
        return new Decision.Confirm(
                before, Confirmation.of(kind, numbers, first.words().text()));
    }

    Decision whichTicket() {
        Command only = decision.only();
        if (!(decision instanceof Decision.Execute)
                || only == null
                || turn.readings().all().isEmpty()) {
            return decision;
        }
        if (turn.isExact()) {
            return isAmbiguous() && only instanceof FollowUpCommand about ? clarify(about) : decision;
        }
        if (only instanceof FollowUpCommand.AskAbout asked
                && asked.reply().equals("registered")
                && situation.ownOpenTickets().size() > 1) {
            return Decision.of(new GeneralCommand.ListTickets(asked.words()));
        }
        return only instanceof FollowUpCommand about && rivals(only).size() > 1 ? amongRivals(about) : decision;
    }

    private Decision amongRivals(FollowUpCommand about) {
        if (about.ticket().isAssigned()) {
            return Decision.of(new GeneralCommand.Inform("work-appointment-which"));
        }
        if (STATUS_REPLIES.contains(about.reply()) && !(about instanceof FollowUpCommand.Restore)) {
            return Decision.of(new GeneralCommand.ListTickets(about.words()));
        }
        // The same people read the comments on tickets that came from one message.
        boolean matters = about.is(FollowUpCommand.Comment.class, FollowUpCommand.Schedule.class)
                ? !((FollowUpCommand) rivals(about).get(1)).ticket().cameWith(about.ticket())
                : about.is(
                        FollowUpCommand.Urge.class,
                        FollowUpCommand.NotFixed.class,
                        FollowUpCommand.Relocate.class,
                        FollowUpCommand.Rate.class);
        return matters ? clarify(about) : decision;
    }

    private Decision clarify(FollowUpCommand command) {
        return new Decision.Clarify(
                command,
                new Decision.Execute(rivals(command)).named().limit(MAX_CHOICES).toList());
    }

    private List<Command> rivals(Command command) {
        return turn.readings().rivals(command, TARGET_MARGIN);
    }

    /** A resident who has not seen the work, or its result, must not reopen the ticket by accident. */
    Decision reopening() {
        return decision.map(command -> {
            if (command instanceof FollowUpCommand.NotFixed doubt
                    && !doubt.sure()
                    && isResultOnItsWay(doubt.ticket())) {
                return new FollowUpCommand.ShowStatus(doubt.ticket(), doubt.words());
            }
            return command instanceof DialogCommand.Answer
                            && situation.isAskedToReopen()
                            && new Verdict(said).isHalfYes()
                    ? new DialogCommand.RepeatQuestion(said.words())
                    : command;
        });
    }

    private static boolean isResultOnItsWay(KnownTicket ticket) {
        return ticket.status() == KnownTicket.Status.RESOLVED && ticket.surveyed() == null && !ticket.rated();
    }
}
