package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Clause.Problem;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Likeness;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Tells a problem that takes the place of a ticket's from one that was mentioned beside it and still needs a ticket. */
record CorrectedProblems(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        if (turn.withStaff()
                || (turn.isAsked() && !situation.isAskedBy("follow-up"))
                || decision.has(FollowUpCommand.Merge.class)) {

            return decision;
        }
        return decision.meant()
                .each(FollowUpCommand.Recategorize.class)
                .map(FollowUpCommand::ticket)
                .findFirst()
                .or(() -> situation.reported().stream()
                        .findFirst()
                        .filter(last -> last.isToldWithin(KnownTicket.REPLY_WINDOW)))
                .filter(ticket -> ticket.isOwn() && !ticket.urgent() && !ticket.isApartFrom(said.place()))
                .flatMap(ticket -> ticket.isOpen()
                        ? denied(ticket).or(() -> namedAgain(ticket)).or(() -> wrongFee(ticket))
                        : leftBehind(ticket))
                .orElse(decision);
    }

    /** 不是停电，是灯坏了 names the real problem. After the conversation it changes the subject, unless the ticket's words name the new thing. */
    private Optional<Decision> denied(KnownTicket ticket) {
        boolean denies = said.denied().anyMatch(thing -> turn.namesThingOf(thing, ticket));
        if (!denies && !decision.has(FollowUpCommand.Recategorize.class)) {
            return Optional.empty();
        }
        boolean later = !ticket.isToldWithin(KnownTicket.ONE_CONVERSATION) && turn.isConcrete(ticket);
        return otherProblem(ticket)
                .flatMap(problem -> later && !said.read(ticket.words()).namesThing(problem.script())
                        ? Optional.of(report(problem, said.words()))
                        : Optional.of(corrected(ticket, problem)).filter(any -> denies && !announcesAnother()));
    }

    /** 反光镜那个记了没 asks for a problem that the ticket's words name beside its own. */
    private Optional<Decision> namedAgain(KnownTicket ticket) {
        boolean both = said.has(Cue.BOTH) && situation.ownOpenTickets().size() == 1;
        if (!(both || said.has(Cue.NAMED_AGAIN))
                || decision.asks(Confirmation.Kind.WITHDRAW, Confirmation.Kind.SOLVED)
                || reportsSeveral()) {
            return Optional.empty();
        }
        List<Problem> named = Problems.concreteIn(said.read(ticket.words()));
        boolean hasOwn = turn.isConcrete(ticket) || named.stream().anyMatch(problem -> problem.isOf(ticket));
        return named.stream()
                .filter(problem -> !problem.isOf(ticket) && !hasTicket(problem, ticket))
                .filter(problem -> both || new Likeness(said, ticket).pointsAt(problem))
                .findFirst()
                .map(problem ->
                        hasOwn ? report(problem, problem.clause().and(said), ticket) : corrected(ticket, problem));
    }

    private boolean hasTicket(Problem problem, KnownTicket beside) {
        return situation.reported().stream()
                .anyMatch(ticket -> problem.isOf(ticket)
                        && (ticket.isOpen() || ticket.isToldWithin(KnownTicket.REPLY_WINDOW))
                        && ticket.isAt(beside.place()));
    }

    /** Whoever repairs a charger refunds nothing, so a wrong fee is no remark on that job. */
    private Optional<Decision> wrongFee(KnownTicket ticket) {
        boolean remark = decision.only() instanceof FollowUpCommand.Comment comment
                && comment.ticket().equals(ticket)
                && !comment.reply().equals("anonymous");
        return Optional.of(said)
                .filter(words -> remark && words.has(Cue.WRONG_FEE))
                .flatMap(Clause::problem)
                .filter(problem -> problem.isOf(ticket)
                        && situation.ownOpenTickets().stream().allMatch(problem::differsFrom))
                .map(problem -> report(problem, said, ticket));
    }

    /** Whoever asks for a cleaner after the plumber does not want the plumber back. */
    private Optional<Decision> leftBehind(KnownTicket ticket) {
        boolean aboutIt = decision.meant()
                        .all(command -> command.is(
                                FollowUpCommand.NotFixed.class,
                                FollowUpCommand.Comment.class,
                                DialogCommand.Answer.class,
                                DialogCommand.Start.class))
                && !reportsSeveral()
                && !(decision instanceof Decision.Confirm);
        return aboutIt && ticket.isFinished() && ticket.isInTalk() && said.has(Cue.REPAIRED) && !announcesAnother()
                ? otherProblem(ticket).map(problem -> report(problem, said, ticket))
                : Optional.empty();
    }

    private boolean reportsSeveral() {
        return decision.each(DialogCommand.Start.class)
                .anyMatch(start -> start.requests().size() > 1);
    }

    private boolean announcesAnother() {
        return said.parts().stream().anyMatch(part -> part.beginsWith(Cue.CONNECTIVE));
    }

    private Optional<Problem> otherProblem(KnownTicket ticket) {
        return Problems.concreteIn(said.affirmed()).stream().findFirst().filter(problem -> !problem.isOf(ticket));
    }

    /** The other commands stay, but for those that misread the rest of the correction as a report or as the end of the job. */
    private Decision corrected(KnownTicket ticket, Problem problem) {
        Stream<Command> others = decision.commands().stream()
                .filter(command -> command.is(
                                FollowUpCommand.Relocate.class,
                                FollowUpCommand.RaisePriority.class,
                                GeneralCommand.SetContact.class)
                        || (command instanceof FollowUpCommand.AskAbout question && !said.isAllOf(question.words())));
        List<Command> commands = Stream.concat(
                        Stream.of(new FollowUpCommand.Recategorize(
                                ticket, problem.script().name(), said.words())),
                        others)
                .toList();
        return decision.asks(Confirmation.Kind.WITHDRAW) && !decision.has(DialogCommand.Start.class)
                ? decision.withCommands(commands)
                : new Decision.Execute(commands);
    }

    private Decision report(Problem problem, Clause words, KnownTicket beside) {
        return report(problem, words.place().isClear() ? words.words() : beside.locate(words.words()));
    }

    private Decision report(Problem problem, Input.Words located) {
        boolean today = decision.has(FollowUpCommand.RaisePriority.class)
                || decision.each(DialogCommand.Start.class)
                        .anyMatch(start -> start.request().today());
        return Decision.of(new DialogCommand.Start(
                located.forScript(problem.script().name()).forToday(today), false));
    }
}
