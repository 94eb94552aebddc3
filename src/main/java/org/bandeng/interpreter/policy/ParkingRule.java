package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.ParkingDetails;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.ParkingNumbers;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Brings a plate, a bay or a charger's number to its ticket, whatever the message was taken for. */
record ParkingRule(Turn turn, Situation situation, Clause said, Decision decision) {

    private static final Set<String> SCRIPTS = Set.of("parking", "ev-charging");

    Decision apply() {
        if (decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return decision;
        }
        if (situation.isTakingReport()) {
            return inReport();
        }
        if (situation.reported().isEmpty()
                || (turn.isExact()
                        && !decision.all(
                                command -> command.is(FollowUpCommand.class, GeneralCommand.LookUpTicket.class)))) {
            return decision;
        }
        return number().or(() -> ticket().map(this::noted)).orElse(decision);
    }

    /** An answer keeps only the place, so the numbers beside it are added to the report first. */
    private Decision inReport() {
        ParkingDetails numbers = ParkingNumbers.in(said, situation.opening());
        boolean kept = decision.has(
                        DialogCommand.AddDetail.class, FollowUpCommand.SameProblem.class, GeneralCommand.Complain.class)
                || turn.startsReport()
                || situation.isAsking(OpenQuestion.OfDialog::isForText);
        return kept || (numbers.plate().isEmpty() && numbers.charger().isEmpty())
                ? decision
                : decision.withCommands(with(new DialogCommand.AddDetail(said.words()), decision.commands()));
    }

    /** Just after the receipt, a bare number answers the request for it. A clerk may have asked for another number. */
    private Optional<Decision> number() {
        boolean free = !turn.isAsked()
                && !turn.withStaff()
                && (!turn.isExact() || decision.all(GeneralCommand.LookUpTicket.class::isInstance));
        return situation
                .openTicketWithin(KnownTicket.ONE_TALK)
                .filter(ticket -> free && ticket.isOwn() && SCRIPTS.contains(ticket.script()))
                .map(ticket -> new CorrectionCommand.NoteParking(
                        ticket, ParkingNumbers.answering(said, ticket), false, said.text()))
                .filter(note -> !note.details().isEmpty())
                .map(Decision::of);
    }

    /** A ticket that the message names comes first, then one about parking or charging, then the one that is being talked about. */
    private Optional<KnownTicket> ticket() {
        ParkingDetails numbers = ParkingNumbers.in(said, said.text());
        List<KnownTicket> open = situation.ownOpenTickets();
        List<KnownTicket> guessed = decision.named()
                .filter(ticket -> ticket.isOwn() && ticket.status() != KnownTicket.Status.WITHDRAWN)
                .toList();
        boolean charger = !numbers.charger().isEmpty();
        // A bay also says where a lamp or a leak is, so an older parking ticket has no claim to it.
        boolean onlyInTalk =
                !charger && numbers.plate().isEmpty() && open.stream().anyMatch(KnownTicket::isInTalk);
        List<KnownTicket> all = Stream.concat(guessed.stream(), open.stream())
                .filter(ticket -> !onlyInTalk || ticket.isInTalk())
                .toList();
        return Stream.of(
                        open.stream().filter(ticket -> said.contains(ticket.number())),
                        all.stream().filter(ticket -> ticket.script().equals(charger ? "ev-charging" : "parking")),
                        all.stream().filter(ticket -> SCRIPTS.contains(ticket.script())),
                        guessed.stream().filter(all::contains),
                        open.stream().filter(KnownTicket::isInTalk))
                .flatMap(tickets -> tickets)
                .findFirst();
    }

    private Decision noted(KnownTicket ticket) {
        ParkingNumbers numbers = ParkingNumbers.of(said, ticket, decision.has(FollowUpCommand.Relocate.class));
        if (numbers.details().isEmpty() || (!numbers.aside() && turn.startsReport())) {
            return decision;
        }
        boolean bare = numbers.bare() && !turn.isExact() && !ticket.urgent();
        // The note answers the question which ticket is meant.
        List<Command> read = decision instanceof Decision.Clarify which
                        && which.command().ticket().equals(ticket)
                ? with(which.command(), which.commands())
                : decision.commands();
        Decision others = bare
                ? moved(ticket, numbers.details())
                : new Decision.Execute(read.stream()
                        .filter(command -> !addsNothing(command, numbers.aside()))
                        .toList());
        boolean passedOn = others.has(
                FollowUpCommand.Urge.class,
                FollowUpCommand.Complain.class,
                FollowUpCommand.Comment.class,
                FollowUpCommand.RaisePriority.class,
                EmergencyCommand.class,
                GeneralCommand.SetContact.class);
        Command note = new CorrectionCommand.NoteParking(
                ticket, numbers.details(), numbers.further(), passedOn ? "" : said.text());
        List<Command> commands =
                isSaidByPlace(numbers.details(), others) ? others.commands() : with(note, others.commands());
        return !bare || decision.asks(Confirmation.Kind.DANGER, Confirmation.Kind.STILL_DANGER)
                ? decision.withCommands(commands)
                : new Decision.Execute(commands);
    }

    /** A bay is part of the place too, so that the ticket never names two. */
    private Decision moved(KnownTicket ticket, ParkingDetails numbers) {
        PlaceMatch place = turn.message().correctedPlace(said.text(), ticket);
        boolean meant = SCRIPTS.contains(ticket.script()) || decision.has(FollowUpCommand.Relocate.class);
        return meant
                        && !numbers.bay().isEmpty()
                        && place.isClear()
                        && !ticket.isWithin(place.one().name())
                ? Decision.of(new FollowUpCommand.Relocate(ticket, said.words().at(place)))
                : Decision.of();
    }

    /** A ticket takes the bay from its new place, and that reply names it. */
    private static boolean isSaidByPlace(ParkingDetails numbers, Decision others) {
        return numbers.known().size() == 1
                && !numbers.bay().isEmpty()
                && others.each(FollowUpCommand.Relocate.class)
                        .anyMatch(move -> ParkingNumbers.hasBay(NewMatter.placeIn(move.words())));
    }

    /** A command that may decline stays first, so that the next reading still gets its turn. */
    private static List<Command> with(Command note, List<Command> others) {
        List<Command> all = new ArrayList<>(others);
        all.add(new Decision.Execute(others).mayDecline() ? all.size() : 0, note);
        return all;
    }

    /** These would only note the words again, ask what they mean, or register them as a second problem. */
    private boolean addsNothing(Command command, boolean aside) {
        return command.isNote()
                || command.is(
                        GeneralCommand.Unclear.class, GeneralCommand.MessageToStaff.class, DialogCommand.Start.class)
                || (command instanceof FollowUpCommand.Recategorize other
                        && (aside || other.script().isEmpty())
                        && !turn.isExact());
    }
}
