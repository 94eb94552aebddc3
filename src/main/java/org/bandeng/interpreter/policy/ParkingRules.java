package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.ParkingDetails;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.privacy.ParkingReader;

/**
 * A step of {@link CommandPolicy}: a plate, a bay or a charger's number reaches its ticket, whatever the message was taken for.
 *
 * @param exact whether the decision comes from exact words
 */
record ParkingRules(Situation situation, Message message, boolean exact) {

    private static final Set<String> SCRIPTS = Set.of("parking", "ev-charging");
    private static final Pattern OBSTRUCTS = Pattern.compile("[占堵挡停]");

    /** So few further characters name a make or a model, and no new problem. */
    private static final int LONGEST_ASIDE = 3;

    Decision applyTo(Decision decision) {
        if (decision.commands().stream().anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance)) {
            return decision;
        }
        if (situation.isTakingReport()) {
            return inReport(decision);
        }
        if (exact
                && !decision.commands().stream()
                        .allMatch(command ->
                                command instanceof FollowUpCommand || command instanceof GeneralCommand.LookUpTicket)) {
            return decision;
        }
        return number(decision)
                .or(() -> ticket(decision).flatMap(ticket -> noted(decision, ticket)))
                .orElse(decision);
    }

    /** An answer keeps only the place, so the numbers beside it are added to the report first. */
    private Decision inReport(Decision decision) {
        String opening =
                situation.dialogQuestion().map(OpenQuestion.OfDialog::opening).orElse("");
        ParkingDetails said = ParkingReader.read(message.text(), opening);
        boolean kept = decision.commands().stream()
                .anyMatch(command -> command instanceof DialogCommand.AddDetail
                        || command instanceof FollowUpCommand.SameProblem
                        || command instanceof GeneralCommand.Complain
                        || situation.startsReport(command));
        boolean asksForText = situation
                .dialogQuestion()
                .filter(asked -> asked.type().equals("text"))
                .isPresent();
        if (kept || asksForText || (said.plate().isEmpty() && said.charger().isEmpty())) {
            return decision;
        }
        return decision.withCommands(with(new DialogCommand.AddDetail(message.words()), decision.commands()));
    }

    /** Just after the receipt, a bare number answers the request for it. A clerk may have asked for another number. */
    private Optional<Decision> number(Decision decision) {
        boolean taken = exact && !decision.commands().stream().allMatch(GeneralCommand.LookUpTicket.class::isInstance);
        if (taken || situation.dialogQuestion().isPresent()) {
            return Optional.empty();
        }
        return situation
                .openTicketWithin(CommandPolicy.ONE_TALK)
                .filter(ticket -> ticket.isOwn() && SCRIPTS.contains(ticket.script()))
                .filter(ticket -> !situation.sender().withStaff())
                .map(ticket -> new CorrectionCommand.NoteParking(
                        ticket,
                        ParkingReader.readNumber(message.text(), ticket.words() + " " + ticket.place()),
                        false,
                        message.text()))
                .filter(note -> !note.details().isEmpty())
                .map(Decision.Execute::of);
    }

    /** A ticket that the message names comes first, then one about parking or charging, then the one that is being talked about. */
    private Optional<KnownTicket> ticket(Decision decision) {
        List<KnownTicket> open = situation.ownOpenTickets();
        List<KnownTicket> guessed = decision.commands().stream()
                .flatMap(command ->
                        command instanceof FollowUpCommand about ? Stream.of(about.ticket()) : Stream.empty())
                .filter(ticket -> ticket.isOwn() && ticket.status() != KnownTicket.Status.WITHDRAWN)
                .toList();
        ParkingDetails said = ParkingReader.read(message.text());
        boolean charger = !said.charger().isEmpty();
        // A bay also says where a lamp or a leak is, so an older parking ticket has no claim to it.
        boolean onlyBay = !charger && said.plate().isEmpty();
        boolean inTalk = open.stream().anyMatch(ticket -> ticket.isToldWithin(CommandPolicy.ONE_TALK));
        List<KnownTicket> all = Stream.concat(guessed.stream(), open.stream())
                .filter(ticket -> !onlyBay || !inTalk || ticket.isToldWithin(CommandPolicy.ONE_TALK))
                .toList();
        return Stream.of(
                        open.stream().filter(ticket -> message.text().contains(ticket.number())),
                        all.stream().filter(ticket -> ticket.script().equals(charger ? "ev-charging" : "parking")),
                        all.stream().filter(ticket -> SCRIPTS.contains(ticket.script())),
                        guessed.stream().filter(all::contains),
                        open.stream().filter(ticket -> ticket.isToldWithin(CommandPolicy.ONE_TALK)))
                .flatMap(tickets -> tickets)
                .findFirst();
    }

    private Optional<Decision> noted(Decision decision, KnownTicket ticket) {
        String text = message.text();
        String right = CorrectionParser.withoutNegatedPart(text);
        ParkingDetails said = ofProblem(right, ticket, decision);
        if (said.isEmpty()) {
            return Optional.empty();
        }
        String rest = ParkingReader.rest(right).replace(ticket.number(), "");
        boolean aside = rest.length() <= LONGEST_ASIDE
                && !AnswerPatterns.describesProblem(rest)
                && !OBSTRUCTS.matcher(rest).find();
        if (!aside && decision.commands().stream().anyMatch(situation::startsReport)) {
            return Optional.empty();
        }
        boolean bare = rest.isEmpty() && !exact && !ticket.urgent() && !AnswerPatterns.hasQuestionMark(text);
        List<Command> others = bare
                ? moved(decision, ticket, said)
                : commandsOf(decision, ticket).stream()
                        .filter(command -> !addsNothing(command, aside))
                        .toList();
        boolean passedOn = others.stream().anyMatch(ParkingRules::passesWordsOn);
        Command note =
                new CorrectionCommand.NoteParking(ticket, said, ParkingReader.namesFurther(text), passedOn ? "" : text);
        List<Command> commands = isSaidByPlace(said, others) ? others : with(note, others);
        return Optional.of(
                decision instanceof Decision.Confirm confirm && (!bare || isAboutDanger(confirm))
                        ? new Decision.Confirm(commands, confirm.question(), confirm.again())
                        : new Decision.Execute(commands));
    }

    /** A bay that is named in passing replaces none, and where the resident parks meanwhile is never the ticket's. */
    private ParkingDetails ofProblem(String words, KnownTicket ticket, Decision decision) {
        String kept = words;
        for (String clause : Clauses.of(words)) {
            kept = PlaceChangeReader.MAKESHIFT.matcher(clause).find() ? kept.replace(clause, "") : kept;
        }
        ParkingDetails said = ParkingReader.read(kept, ticket.words());
        boolean meant = ParkingReader.read(ticket.place()).bay().isEmpty()
                || ParkingReader.rest(kept).replace(ticket.number(), "").isEmpty()
                || ParkingReader.namesFurther(kept)
                || decision.commands().stream().anyMatch(FollowUpCommand.Relocate.class::isInstance)
                || new PlaceChangeReader(message.reader().placeOf(ticket), ticket.words(), ticket.script())
                        .ownsMistake(message.text());
        return new ParkingDetails(
                ParkingReader.read(words, ticket.words()).plate(), meant ? said.bay() : "", said.charger());
    }

    /** The note answers the question which ticket is meant. */
    private static List<Command> commandsOf(Decision decision, KnownTicket ticket) {
        return decision instanceof Decision.Clarify which
                        && which.command().ticket().equals(ticket)
                ? with(which.command(), which.commands())
                : decision.commands();
    }

    /** A bay is part of the place too, so that the ticket never names two. */
    private List<Command> moved(Decision decision, KnownTicket ticket, ParkingDetails said) {
        PlaceMatch place = message.reader().correctedPlace(message.text(), ticket);
        if (said.bay().isEmpty()
                || !place.isClear()
                || ticket.place().startsWith(place.one().name())) {
            return List.of();
        }
        boolean meant = SCRIPTS.contains(ticket.script())
                || decision.commands().stream().anyMatch(FollowUpCommand.Relocate.class::isInstance);
        Input.Words words = message.words();
        return meant
                ? List.of(new FollowUpCommand.Relocate(
                        ticket, words.withAnalysis(words.analysis().withPlace(place))))
                : List.of();
    }

    /** A ticket takes the bay from its new place, and that reply names it. */
    private static boolean isSaidByPlace(ParkingDetails said, List<Command> commands) {
        return said.known().size() == 1
                && !said.bay().isEmpty()
                && commands.stream()
                        .anyMatch(command -> command instanceof FollowUpCommand.Relocate move
                                && move.words().analysis().place().isOne()
                                && !ParkingReader.read(move.words()
                                                .analysis()
                                                .place()
                                                .one()
                                                .name())
                                        .bay()
                                        .isEmpty());
    }

    /** A command that may decline stays first, so that the next reading still gets its turn. */
    private static List<Command> with(Command note, List<Command> others) {
        return new Decision.Execute(others).mayDecline()
                ? Stream.concat(others.stream(), Stream.of(note)).toList()
                : Stream.concat(Stream.of(note), others.stream()).toList();
    }

    /** These would only note the words again, ask what they mean, or register them as a second problem. */
    private boolean addsNothing(Command command, boolean aside) {
        return (command instanceof FollowUpCommand.Comment comment
                        && List.of("words", "detail").contains(comment.reply()))
                || (command instanceof FollowUpCommand.Recategorize other
                        && (aside || other.script().isEmpty())
                        && !exact)
                || command instanceof GeneralCommand.Unclear
                || command instanceof GeneralCommand.MessageToStaff
                || command instanceof DialogCommand.Start;
    }

    private static boolean passesWordsOn(Command command) {
        return command instanceof FollowUpCommand.Urge
                || command instanceof FollowUpCommand.Complain
                || command instanceof FollowUpCommand.Comment
                || command instanceof FollowUpCommand.RaisePriority
                || command instanceof EmergencyCommand
                || command instanceof GeneralCommand.SetContact;
    }

    private static boolean isAboutDanger(Decision.Confirm confirm) {
        Confirmation.Kind kind = confirm.question().kind();
        return kind == Confirmation.Kind.DANGER || kind == Confirmation.Kind.STILL_DANGER;
    }
}
