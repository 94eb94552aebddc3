package org.bandeng.interpreter.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Confirmation.Kind;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Likeness;
import org.bandeng.interpreter.clause.PlaceChange;
import org.bandeng.interpreter.clause.ReportPlace;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand.UpdateEmergency;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.EmergencyBuilder;

/** Lets a place that differs from a ticket's correct the ticket or lead to one question, whatever the words were taken for. */
record PlaceRule(Turn turn, Situation situation, Clause said, Decision decision) {

    /** Commands that only stand for the words, and have nothing left to do once the place is taken. */
    private static final Class<?>[] PASSIVE = {
        FollowUpCommand.Relocate.class,
        GeneralCommand.MessageToStaff.class,
        GeneralCommand.Unclear.class,
        GeneralCommand.AskAgain.class,
        GeneralCommand.Deny.class
    };

    private record Move(KnownTicket ticket, PlaceChange change) {}

    static boolean mayApply(Turn turn) {
        return !turn.situation().isAskedBy("emergency")
                && !turn.decision().asks(Kind.DANGER, Kind.STILL_DANGER)
                && !turn.decision().has(GeneralCommand.Work.class);
    }

    Decision apply() {
        if (leavesDangerOpen()) {
            // The question about danger stays open through a story, whose receipt has also asked for the place.
            Decision moved = turn.withDecision(new Decision.Execute(decision.commands()))
                    .as(PlaceRule::new)
                    .apply();
            return moved instanceof Decision.Execute ? decision.withCommands(moved.commands()) : decision;
        }
        if (!mayApply(turn) || situation.hasDraft()) {
            return decision;
        }
        // Only its reporter moves a ticket. The words must not move another one instead.
        Optional<KnownTicket> named = turn.message().namedTicket(situation);
        boolean guessed = decision.meant().has(FollowUpCommand.Relocate.class);
        if (guessed && named.isPresent() && !named.get().isOwn()) {
            return new Decision.Execute(Stream.concat(
                            Stream.of(FollowUpCommand.Comment.plain(named.get(), said.words())),
                            decision.commands().stream().filter(command -> !command.is(PASSIVE)))
                    .toList());
        }
        List<Move> moves = moves(named);
        if (moves.isEmpty()
                || (guessed && decision instanceof Decision.Clarify)
                || moves.get(0).change.kind() == PlaceChange.Kind.ALSO) {
            return askInsteadOfMoving();
        }
        return namesNewProblem(moves.get(0)) ? decision : isCertain(moves.get(0)) ? move(moves) : ask(moves.get(0));
    }

    private boolean leavesDangerOpen() {
        return decision instanceof Decision.Confirm open
                && open.asks(Kind.DANGER)
                && open.again()
                && !open.commands().isEmpty();
    }

    /** Returns the change of the ticket that the words fit best, and of those that were reported with it at the same place. */
    private List<Move> moves(Optional<KnownTicket> named) {
        Clause words = wordsOfMove();
        List<KnownTicket> chosen = Stream.concat(
                        decision.meant().named(), updates().map(UpdateEmergency::ticket))
                .toList();
        ToLongFunction<KnownTicket> fit = ticket -> new Likeness(words, ticket).fit();
        List<KnownTicket> tickets = situation.ownOpenTickets().stream()
                .filter(ticket -> named.map(ticket::equals).orElse(true))
                .filter(ticket -> chosen.contains(ticket) || ticket.isToldWithin(KnownTicket.REPLY_WINDOW))
                .filter(ticket -> ticket.urgent()
                        || situation.isScript(
                                ticket.script(), script -> script.asksForPlace() && !script.answersQuestions()))
                .sorted(Comparator.comparingLong(fit).reversed().thenComparing(ticket -> !chosen.contains(ticket)))
                .toList();
        if (tickets.isEmpty()) {
            return List.of();
        }
        KnownTicket best = tickets.get(0);
        return tickets.stream()
                .filter(ticket -> ticket.equals(best)
                        || (fit.applyAsLong(ticket) == fit.applyAsLong(best)
                                && ticket.place().equals(best.place())
                                && ticket.cameWith(best)))
                .flatMap(ticket -> words.placeChange(ticket).stream().map(change -> new Move(ticket, change)))
                .filter(move -> move.change.corrects()
                        || (move.ticket.equals(best)
                                && (chosen.contains(best) || best.isInTalk())
                                && !namesOtherThan(best)))
                .toList();
    }

    /** Words that name the place of another ticket are about that one. */
    private boolean namesOtherThan(KnownTicket ticket) {
        return said.place().isOne()
                && situation.reported().stream()
                        .anyMatch(other -> !other.equals(ticket)
                                && other.isOpen()
                                && other.isWithin(said.place().one().name()));
    }

    /** The other parts of the message belong to their own commands. */
    private Clause wordsOfMove() {
        return decision.each(FollowUpCommand.Relocate.class)
                .filter(any -> turn.startsReport())
                .map(relocate -> said.read(relocate.words()))
                .findFirst()
                .orElse(said);
    }

    private Stream<UpdateEmergency> updates() {
        return decision.each(UpdateEmergency.class);
    }

    /** The place then belongs to the new problem. A correction beside one still corrects. */
    private boolean namesNewProblem(Move move) {
        if (move.change.corrects() || guessesMove(move.ticket)) {
            return false;
        }
        if (turn.startsReport()) {
            return (!move.change.alone() || said.statesFault()) && !tellsAgain(move);
        }
        return !move.change.alone()
                && (decision.has(GeneralCommand.Ask.class)
                        || (said.statesFault()
                                && turn.reports().problemIn(said.words()).orElse(null)
                                        instanceof DialogCommand.Start start
                                && !start.script().equals(move.ticket.script())));
    }

    /** People answer the receipt's question with the whole report: 楼道灯坏了, and then 5号楼2单元楼道灯坏了. */
    private boolean tellsAgain(Move move) {
        KnownTicket ticket = move.ticket;
        MessageReader reader = turn.message().reader();
        return move.change.kind() == PlaceChange.Kind.REFINES
                && !said.announcesMatter()
                && decision.each(DialogCommand.Start.class)
                        .allMatch(start -> start.script().equals(ticket.script()))
                && new ReportPlace(reader, ticket.script(), ticket.words()).lacksPart(KnownPlace.of(reader, ticket))
                && situation.isScript(ticket.script(), new Likeness(said, ticket)::isSameThing);
    }

    private boolean isCertain(Move move) {
        boolean saidAgain = situation
                .confirmation(Kind.RELOCATE)
                .filter(asked -> asked.detail().equals(shown(move.change.place(), move.ticket)))
                .isPresent();
        // The answer to a script's question may name a place for its own reasons.
        return saidAgain
                || guessesMove(move.ticket)
                || move.change.corrects()
                || (!turn.isAsked() && move.change.kind() == PlaceChange.Kind.REFINES);
    }

    private boolean guessesMove(KnownTicket ticket) {
        return decision.each(FollowUpCommand.Relocate.class)
                        .anyMatch(relocate -> relocate.ticket().equals(ticket))
                || updates().anyMatch(update -> update.words().place().named());
    }

    private Decision move(List<Move> moves) {
        Move first = moves.get(0);
        Decision others = new Decision.Execute(others(first).toList());
        if (others.has(UpdateEmergency.class) && first.ticket.urgent()) {
            return others.map(command -> command instanceof UpdateEmergency update
                    ? new EmergencyBuilder(situation, turn.message()).at(update, first.change.words())
                    : command);
        }
        List<Command> moving = moves.stream()
                .flatMap(move -> move.change.commands(move.ticket, wordsOfMove().words()).stream())
                .toList();
        boolean movesHome = moving.stream().anyMatch(GeneralCommand.SetHome.class::isInstance);
        List<Command> all = Stream.concat(
                        moving.stream(),
                        others(first).filter(command -> !(movesHome && command instanceof GeneralCommand.SetHome)))
                .distinct()
                .toList();
        return keepsQuestion(first) ? decision.withCommands(all) : new Decision.Execute(all);
    }

    private boolean keepsQuestion(Move move) {
        return decision instanceof Decision.Confirm confirm && !move.change.alone() && !confirm.again();
    }

    /** The bot asks nothing while staff or a script wait for an answer, and one question is enough. It puts the words on the ticket. */
    private Decision ask(Move move) {
        return turn.withStaff() || turn.isAsked() || keepsQuestion(move)
                ? decision
                : new Decision.Confirm(
                        others(move).filter(command -> !command.isNote()).toList(),
                        question(move.ticket, said.words().at(move.change.place())));
    }

    /** A guess moves no ticket to a place that the words name for another reason. */
    private Decision askInsteadOfMoving() {
        return decision.each(FollowUpCommand.Relocate.class)
                .filter(relocate -> decision instanceof Decision.Execute
                        && !KnownPlace.of(turn.message().reader(), relocate.ticket())
                                .isVague())
                .filter(relocate -> said.read(relocate.words())
                        .placeChange(relocate.ticket())
                        .filter(change -> change.kind() != PlaceChange.Kind.ALSO)
                        .isEmpty())
                .findFirst()
                .<Decision>map(relocate -> new Decision.Confirm(
                        decision.commands().stream()
                                .filter(other -> !other.equals(relocate))
                                .toList(),
                        question(relocate.ticket(), relocate.words())))
                .orElse(decision);
    }

    /** Returns the commands that still have something to do beside the place. */
    private Stream<Command> others(Move move) {
        boolean alone = move.change.alone() && wordsOfMove().isAllOf(said.words());
        return decision.commands().stream()
                .filter(command -> command instanceof UpdateEmergency
                        || (!alone
                                && !command.is(PASSIVE)
                                && !(command instanceof DialogCommand.Start start && repeats(start, move))));
    }

    /** Small talk, and the ticket's own problem as a second report. That has become a comment by now, unless it came with an address. */
    private boolean repeats(DialogCommand.Start start, Move move) {
        Clause words = said.read(start.request());
        boolean whole = said.isAllOf(start.request());
        boolean further = !whole && (!words.place().named() || words.has(Cue.ANOTHER));
        return !turn.startsReport(start)
                || (start.script().equals(move.ticket.script()) && !further)
                || (whole && turn.reports().problemIn(start.request()).isEmpty());
    }

    private Confirmation question(KnownTicket ticket, Input.Words words) {
        return new Confirmation(Kind.RELOCATE, List.of(ticket.number()), words.text(), 0, shown(words.place(), ticket));
    }

    private String shown(PlaceMatch place, KnownTicket ticket) {
        return KnownPlace.of(turn.message().reader(), ticket).nameOf(place);
    }
}
