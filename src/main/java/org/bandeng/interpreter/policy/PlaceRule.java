package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.EmergencyBuilder;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Lets a place that differs from a ticket's correct the ticket or lead to one question, whatever the words were taken for. */
public record PlaceRule(Situation situation, Message message) {

    /** For this long, a message that owns a mistake is about the ticket that the resident heard of last. */
    private static final Duration CORRECTABLE = Duration.ofDays(2);

    private static final Set<Confirmation.Kind> ABOUT_DANGER =
            Set.of(Confirmation.Kind.DANGER, Confirmation.Kind.STILL_DANGER);

    /** Commands that only stand for the words, and have nothing left to do once the place is taken. */
    private static final Set<Class<?>> PASSIVE = Set.of(
            FollowUpCommand.Relocate.class,
            GeneralCommand.MessageToStaff.class,
            GeneralCommand.Unclear.class,
            GeneralCommand.AskAgain.class,
            GeneralCommand.Deny.class);

    private record Move(KnownTicket ticket, PlaceChange change) {}

    /** Applies the rule to a decision about a guess. */
    Decision applyTo(Decision decision) {
        if (isAboutDanger(decision) || decision.commands().stream().anyMatch(GeneralCommand.Work.class::isInstance)) {
            return decision;
        }
        DraftPlaceRule draft = new DraftPlaceRule(situation, message);
        if (draft.isOpen()) {
            return draft.applyTo(decision);
        }
        return ofTickets(decision);
    }

    private Decision ofTickets(Decision decision) {
        // Only its reporter moves a ticket. The words must not move another one instead.
        Optional<KnownTicket> followed = situation.ticketNamedIn(message).filter(ticket -> !ticket.isOwn());
        if (followed.isPresent()
                && MatterRules.meant(decision).stream().anyMatch(FollowUpCommand.Relocate.class::isInstance)) {
            return new Decision.Execute(Stream.concat(
                            Stream.of(FollowUpCommand.Comment.plain(followed.get(), message.words())),
                            decision.commands().stream().filter(command -> !PASSIVE.contains(command.getClass())))
                    .toList());
        }
        List<Move> moves = moves(decision, wordsOfMove(decision));
        if (moves.isEmpty()
                || (decision instanceof Decision.Clarify which
                        && which.command() instanceof FollowUpCommand.Relocate)) {
            return askInsteadOfMoving(decision);
        }
        Move first = moves.get(0);
        if (first.change().kind() == PlaceChange.Kind.ALSO) {
            return askInsteadOfMoving(decision);
        }
        if (namesNewProblem(decision, first)) {
            return decision;
        }
        return isCertain(first, decision) ? move(moves, decision) : ask(first, decision);
    }

    /** Returns the commands for a yes to the question about the place that these words name. */
    public List<Command> confirmed(KnownTicket ticket, String words) {
        return read(ticket, words)
                .map(change -> commands(new Move(ticket, change), words))
                .orElseGet(() -> List.of(new FollowUpCommand.Relocate(
                        ticket, located(words, message.reader().correctedPlace(words, ticket)))));
    }

    /** A problem at a place that is not the ticket's is a second report. */
    public Command denied(Confirmation asked) {
        return new ReportBuilder(situation, message)
                .problemIn(message.words(asked.words()))
                .filter(report -> AnswerPatterns.describesProblem(asked.words()))
                .orElse(new GeneralCommand.Deny(asked));
    }

    private boolean isAboutDanger(Decision decision) {
        return situation.isAskedBy("emergency")
                || decision.commands().stream().anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance)
                || (decision instanceof Decision.Confirm confirm
                        && ABOUT_DANGER.contains(confirm.question().kind()));
    }

    /** Returns the change of the ticket that the words fit best, and of those that were reported with it at the same place. */
    private List<Move> moves(Decision decision, String words) {
        List<KnownTicket> chosen = ticketsOf(decision);
        Optional<KnownTicket> named = situation.ticketNamedIn(message);
        List<KnownTicket> tickets = situation.ownOpenTickets().stream()
                .filter(ticket -> named.map(ticket::equals).orElse(true))
                .filter(ticket -> chosen.contains(ticket) || ticket.isToldWithin(CORRECTABLE))
                .filter(ticket -> ticket.urgent()
                        || situation
                                .scripts()
                                .named(ticket.script())
                                .filter(script -> script.asksForPlace() && !script.answersQuestions())
                                .isPresent())
                .sorted(Comparator.comparing((KnownTicket ticket) -> -fit(ticket, words))
                        .thenComparing(ticket -> !chosen.contains(ticket)))
                .toList();
        if (tickets.isEmpty()) {
            return List.of();
        }
        KnownTicket best = tickets.get(0);
        return tickets.stream()
                .filter(ticket -> fit(ticket, words) == fit(best, words)
                        && ticket.place().equals(best.place())
                        && ticket.told().minus(best.told()).abs().compareTo(CommandPolicy.ONE_TURN) <= 0)
                .flatMap(ticket -> read(ticket, words).stream().map(change -> new Move(ticket, change)))
                .filter(move -> move.change().kind() == PlaceChange.Kind.CORRECTS
                        || (move.ticket().equals(best) && isCurrent(move, chosen)))
                .toList();
    }

    /** Words that name the place of another ticket are about that one. */
    private boolean isCurrent(Move move, List<KnownTicket> chosen) {
        PlaceMatch named = message.words().analysis().place();
        boolean ofAnother = named.isOne()
                && situation.reported().stream()
                        .anyMatch(other -> !other.equals(move.ticket())
                                && other.isOpen()
                                && other.place().startsWith(named.one().name()));
        return !ofAnother && (chosen.contains(move.ticket()) || move.ticket().isToldWithin(CommandPolicy.ONE_TALK));
    }

    /** Counts the pairs of characters that the message shares with the report, apart from addresses. */
    private static long fit(KnownTicket ticket, String text) {
        if (text.contains(ticket.number())) {
            return text.length();
        }
        return IntStream.range(1, text.length())
                .mapToObj(end -> text.substring(end - 1, end + 1))
                .filter(pair -> ticket.words().contains(pair) && pair.matches("[\\p{IsHan}&&[^号楼栋单元层了的是不我]]{2}"))
                .count();
    }

    private static List<KnownTicket> ticketsOf(Decision decision) {
        Stream<Command> commands =
                decision instanceof Decision.Clarify which ? Stream.of(which.command()) : decision.commands().stream();
        return commands.flatMap(command -> command instanceof FollowUpCommand about
                        ? Stream.of(about.ticket())
                        : command instanceof EmergencyCommand.UpdateEmergency update
                                ? Stream.of(update.ticket())
                                : Stream.<KnownTicket>empty())
                .toList();
    }

    /** The ticket's number looks like a room. */
    private Optional<PlaceChange> read(KnownTicket ticket, String words) {
        return new PlaceChangeReader(message.reader().placeOf(ticket), ticket.words(), ticket.script())
                .read(words.replaceAll("(?<![0-9元楼层] ?)" + Pattern.quote(ticket.number()) + "(?![0-9室])", " "));
    }

    /** The place then belongs to the new problem. A correction beside one still corrects. */
    private boolean namesNewProblem(Decision decision, Move move) {
        if (move.change().kind() == PlaceChange.Kind.CORRECTS || guessesMove(decision, move.ticket())) {
            return false;
        }
        Optional<Command> problem = new ReportBuilder(situation, message).problemIn(message.words());
        if (decision.commands().stream().anyMatch(situation::startsReport)) {
            return !move.change().alone() || AnswerPatterns.describesProblem(message.text());
        }
        return !move.change().alone()
                && (decision.commands().stream().anyMatch(GeneralCommand.Ask.class::isInstance)
                        || (problem.orElse(null) instanceof DialogCommand.Start start
                                && !start.script().equals(move.ticket().script())
                                && AnswerPatterns.describesProblem(message.text())));
    }

    private boolean isCertain(Move move, Decision decision) {
        boolean saidAgain = situation
                .confirmation(Confirmation.Kind.RELOCATE)
                .filter(asked -> asked.detail().equals(shown(move.change().place(), move.ticket())))
                .isPresent();
        // The answer to a script's question may name a place for its own reasons.
        boolean free = situation.dialogQuestion().isEmpty() || move.change().kind() == PlaceChange.Kind.CORRECTS;
        return saidAgain
                || guessesMove(decision, move.ticket())
                || (free && move.change().needsNoQuestion());
    }

    private static boolean guessesMove(Decision decision, KnownTicket ticket) {
        return decision.commands().stream()
                .anyMatch(command -> (command instanceof FollowUpCommand.Relocate relocate
                                && relocate.ticket().equals(ticket))
                        || (command instanceof EmergencyCommand.UpdateEmergency update
                                && update.words().analysis().place().named()));
    }

    private Decision move(List<Move> moves, Decision decision) {
        Move first = moves.get(0);
        List<Command> others = others(first, decision);
        if (others.stream().anyMatch(EmergencyCommand.UpdateEmergency.class::isInstance)
                && first.ticket().urgent()) {
            return new Decision.Execute(others.stream()
                    .map(command -> command instanceof EmergencyCommand.UpdateEmergency update
                            ? new EmergencyBuilder(situation, message)
                                    .at(update, first.change().words())
                            : command)
                    .toList());
        }
        List<Command> all = new ArrayList<>();
        moves.forEach(move -> all.addAll(commands(move, wordsOfMove(decision))));
        if (all.stream().anyMatch(GeneralCommand.SetHome.class::isInstance)) {
            others = others.stream()
                    .filter(command -> !(command instanceof GeneralCommand.SetHome))
                    .toList();
        }
        all.addAll(others);
        List<Command> once = all.stream().distinct().toList();
        return decision instanceof Decision.Confirm confirm && keepsQuestion(confirm, first)
                ? new Decision.Confirm(once, confirm.question(), confirm.again())
                : new Decision.Execute(once);
    }

    /** The other parts of the message belong to their own commands. */
    private String wordsOfMove(Decision decision) {
        return decision.commands().stream()
                .filter(command -> command instanceof FollowUpCommand.Relocate
                        && decision.commands().stream().anyMatch(situation::startsReport))
                .map(relocate -> ((FollowUpCommand) relocate).words().text())
                .findFirst()
                .orElse(message.text());
    }

    private static boolean keepsQuestion(Decision.Confirm confirm, Move move) {
        return !move.change().alone() && !confirm.again();
    }

    private List<Command> commands(Move move, String words) {
        Command relocate = new FollowUpCommand.Relocate(
                move.ticket(), located(words, move.change().place()));
        PlaceMatch home = move.change().home();
        return home.named()
                ? List.of(relocate, new GeneralCommand.SetHome("", located(words, home)))
                : List.of(relocate);
    }

    private Input.Words located(String text, PlaceMatch place) {
        Input.Words words = message.words(text);
        return words.withAnalysis(words.analysis().withPlace(place));
    }

    /** The bot asks nothing while staff or a script wait for an answer, and one question is enough. */
    private Decision ask(Move move, Decision decision) {
        if (situation.sender().withStaff()
                || situation.dialogQuestion().isPresent()
                || (decision instanceof Decision.Confirm confirm && keepsQuestion(confirm, move))) {
            return decision;
        }
        // The question puts the words on the ticket.
        List<Command> others = others(move, decision).stream()
                .filter(command -> !isNote(command))
                .toList();
        return new Decision.Confirm(
                others, question(move.ticket(), move.change().place()));
    }

    /** A guess moves no ticket to a place that the words name for another reason. */
    private Decision askInsteadOfMoving(Decision decision) {
        return decision.commands().stream()
                .filter(FollowUpCommand.Relocate.class::isInstance)
                .map(FollowUpCommand.Relocate.class::cast)
                .filter(relocate -> decision instanceof Decision.Execute
                        && !relocate.ticket().place().isEmpty()
                        && read(relocate.ticket(), relocate.words().text())
                                .filter(change -> change.kind() != PlaceChange.Kind.ALSO)
                                .isEmpty())
                .findFirst()
                .<Decision>map(relocate -> new Decision.Confirm(
                        decision.commands().stream()
                                .filter(other -> !other.equals(relocate))
                                .toList(),
                        new Confirmation(
                                Confirmation.Kind.RELOCATE,
                                List.of(relocate.ticket().number()),
                                relocate.words().text(),
                                0,
                                shown(relocate.words().analysis().place(), relocate.ticket()))))
                .orElse(decision);
    }

    /** Returns the commands that still have something to do beside the place. */
    private List<Command> others(Move move, Decision decision) {
        boolean alone = move.change().alone() && wordsOfMove(decision).equals(message.text());
        return decision.commands().stream()
                .filter(command -> command instanceof EmergencyCommand.UpdateEmergency
                        || (!alone && !PASSIVE.contains(command.getClass()) && !repeats(command, move)))
                .toList();
    }

    /** Small talk, and the ticket's own problem as a second report. */
    private boolean repeats(Command command, Move move) {
        return command instanceof DialogCommand.Start start
                && (!situation.startsReport(start)
                        || (start.script().equals(move.ticket().script()) && !isFurther(start.request()))
                        || (new ReportBuilder(situation, message)
                                        .problemIn(start.request())
                                        .isEmpty()
                                && start.request().text().equals(message.text())));
    }

    /** The ticket's own thing has become a comment by now, unless it came with an address. */
    private boolean isFurther(Input.Words request) {
        String text = request.text();
        return !text.equals(message.text())
                && (!message.words(text).analysis().place().named()
                        || new ProblemReader(situation, message).has("another", text));
    }

    private static boolean isNote(Command command) {
        return command instanceof FollowUpCommand.Comment comment
                && Set.of("words", "detail").contains(comment.reply());
    }

    private Confirmation question(KnownTicket ticket, PlaceMatch place) {
        return new Confirmation(
                Confirmation.Kind.RELOCATE, List.of(ticket.number()), message.text(), 0, shown(place, ticket));
    }

    /** Nobody says the name of the compound that both places are in. */
    private String shown(PlaceMatch place, KnownTicket ticket) {
        Place before = message.reader().placeOf(ticket).place();
        String compound = before == null
                ? ""
                : message.reader().directory().compoundOf(before).fullName();
        String name = place.one().name();
        return name.startsWith(compound) ? name.substring(compound.length()) : name;
    }
}
