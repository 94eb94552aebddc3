package org.bandeng.interpreter.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Likeness;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** The rules for what a resident says about the tickets of one conversation together: that they are one matter, or that all are meant. */
record SeveralTickets(Turn turn, Situation situation, Clause said, Decision decision) {

    /** Merges two tickets that the words, or a sure guess, call one matter. */
    Decision merge() {
        boolean stated = said.has(Cue.ONE_MATTER);
        boolean meant = decision.has(FollowUpCommand.SameProblem.class)
                || (turn.isGuess() && (stated || (said.has(Cue.TWO_TICKETS) && said.has(Cue.WHY))));
        if (!meant || situation.isTakingReport() || turn.withStaff()) {
            return decision;
        }
        // Outside a report there is none to drop, so a guess that merges nothing only passes the words on.
        return pair().filter(any -> !said.has(Cue.NOT_SAME) && !said.has(Cue.NOT_THESE) && !said.doubts(Cue.ONE_MATTER))
                .filter(pair -> stated || !(said.has(Cue.THANKS) || areTwoThings(pair.get(0), pair.get(1))))
                // 就一个事，电梯坏了 only announces a report.
                .filter(pair -> Problems.concreteIn(said).stream()
                        .allMatch(problem -> pair.stream().anyMatch(problem::isOf)))
                .map(pair -> Decision.of(new FollowUpCommand.Merge(pair.get(0), pair.get(1), said.words())))
                .orElseGet(() -> decision.map(command -> command instanceof FollowUpCommand.SameProblem same
                        ? FollowUpCommand.Comment.plain(same.ticket(), said.words())
                        : command));
    }

    /** Returns the ticket that stays and its duplicate. Of more than two, those of one category are meant. Two places need two. */
    private Optional<List<KnownTicket>> pair() {
        List<KnownTicket> recent = recent();
        Comparator<KnownTicket> staying = Comparator.comparing(
                        (KnownTicket ticket) -> ticket.status() != KnownTicket.Status.ACCEPTED)
                .thenComparing(ticket -> !turn.isConcrete(ticket))
                .thenComparing(
                        ticket -> KnownPlace.of(turn.message().reader(), ticket).isVague())
                .thenComparing(KnownTicket.OLDEST_FIRST);
        return Optional.of(recent.stream()
                        .filter(one -> recent.size() == 2
                                || recent.stream()
                                        .anyMatch(other -> !other.equals(one)
                                                && other.script().equals(one.script())))
                        .sorted(staying)
                        .toList())
                .filter(pair -> pair.size() == 2 && pair.get(0).isAt(pair.get(1).place()));
    }

    /** A guess never ends the ticket of a lift for that of a lamp. */
    private boolean areTwoThings(KnownTicket one, KnownTicket other) {
        return turn.isConcrete(one)
                && turn.isConcrete(other)
                && situation.isScript(
                        one.script(), script -> new Clause.Problem(said.read(one.words()), script).differsFrom(other));
    }

    private List<KnownTicket> recent() {
        return situation.ordinaryTickets().stream()
                .filter(ticket -> ticket.isToldWithin(KnownTicket.ONE_CONVERSATION))
                .toList();
    }

    /** Applies a wish to all tickets if the words say so, also after the question which one is meant. */
    Decision forAll() {
        // 楼道灯两个都坏了 may only repeat a report.
        boolean all = said.has(Cue.BOTH)
                && !said.has(Cue.NEITHER)
                && situation.ordinaryTickets().stream().noneMatch(ticket -> new Likeness(said, ticket).isRepeated());
        DialogFrame asking = situation.dialog().top();
        if (asking != null
                && situation.isAskedBy("which-ticket")
                && situation.isAsking(asked -> asked.type().equals("ticket"))
                && (all || said.isListed("every"))) {
            String reply =
                    asking.answers().getOrDefault("reply", Answer.NOTHING).value();
            return forEach(
                    asking.offered().stream().flatMap(offered -> situation.ticket(offered.value()).stream()),
                    reply,
                    asking.opening());
        }
        return all && !turn.isExact() ? withWishForAll() : decision;
    }

    private Decision withWishForAll() {
        List<KnownTicket> tickets = situation.ordinaryTickets().size() == 2 ? situation.ordinaryTickets() : recent();
        if (tickets.size() < 2
                || decision instanceof Decision.Confirm
                || !(decision.meant().only() instanceof FollowUpCommand wish)
                || wish.is(FollowUpCommand.Schedule.class, FollowUpCommand.Merge.class)) {
            return decision;
        }
        return wish instanceof FollowUpCommand.ShowStatus
                ? Decision.of(new GeneralCommand.ListTickets(wish.words()))
                : forEach(tickets.stream(), wish.reply(), wish.words());
    }

    /** Nothing that ends, moves or rates a ticket is done for several at once. */
    private Decision forEach(Stream<KnownTicket> tickets, String reply, Input.Words words) {
        List<Command> commands = tickets.<Command>flatMap(ticket -> Stream.ofNullable(
                        switch (reply) {
                            case "urge" -> new FollowUpCommand.Urge(ticket, words);
                            case "today" -> new FollowUpCommand.RaisePriority(ticket, words);
                            case "complain" -> new FollowUpCommand.Complain(ticket, words);
                            case "undone" -> ticket.isOpen() ? new FollowUpCommand.Urge(ticket, words) : null;
                            case "words", "detail", "anonymous", "visit-time" ->
                                new FollowUpCommand.Comment(ticket, reply, words);
                            default -> null;
                        }))
                .toList();
        return commands.isEmpty() ? decision : new Decision.Execute(commands);
    }
}
