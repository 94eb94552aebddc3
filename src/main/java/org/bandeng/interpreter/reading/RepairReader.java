package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Subjects;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;

/** Reads the exact commands of the {@link Repair}s, typed or tapped, and the answers to their questions. */
public record RepairReader(Situation situation, Message message) {

    private static final TextPattern NUMBER = TextPattern.compile("(?:编号|工单)?\\s*(?<![0-9])([0-9]{4,9})(?![0-9室])");
    private static final TextPattern EDGES = TextPattern.compile("^[\\s\\p{P}]*+(?:改?[成到为]|应该是|是)?\\s*|[\\s。!！]++$");

    private static final TextPattern STATES = TextPattern.compile("[也又太]|(?<!错)了|有人");

    /** Just after a receipt, its ticket is meant, whatever others are open. */
    private static final Duration A_MOMENT = Duration.ofMinutes(15);

    private static final int MAX_CHOICES = 6;

    /** Returns empty if the message is neither a repair nor an answer to one. */
    public Optional<Command> read() {
        return AnswerPatterns.hasQuestionMark(message.text())
                ? Optional.empty()
                : command()
                        .or(() ->
                                situation.confirmation(Confirmation.Kind.REPAIR).flatMap(this::answer));
    }

    /** Goes on with the tickets that the resident has chosen from the list. */
    List<Command> chosen(Confirmation asked) {
        List<KnownTicket> tickets = ticketsOf(asked);
        Repair repair = repairOf(asked);
        if (tickets.isEmpty()) {
            return List.of(new GeneralCommand.Inform("repair-nothing"));
        }
        return repair != Repair.TODAY && asked.words().isEmpty()
                ? List.of(new CorrectionCommand.AskRepair(repair, tickets, ""))
                : tickets.stream()
                        .map(ticket -> carryOut(repair, ticket, asked.words()))
                        .toList();
    }

    /** Returns whether the command holds free words, in which the danger detector has the last say. */
    public static boolean holdsFreeWords(Command command) {
        return command instanceof FollowUpCommand.Relocate
                || command instanceof FollowUpCommand.Recategorize
                || command instanceof CorrectionCommand;
    }

    private Optional<Command> command() {
        Optional<MatchResult> own = NUMBER.matcher(message.text())
                .results()
                .filter(number -> situation.ticket(number.group(1)).isPresent())
                .findFirst();
        String text = own.map(number -> message.text().replace(number.group(), " "))
                .orElse(message.text())
                .replaceFirst("^[\\s\\p{P}]+", "");
        String named = own.map(number -> number.group(1)).orElse(message.tap());
        for (Repair repair : Repair.values()) {
            for (String words : repair.words(situation.texts())) {
                if (text.startsWith(words)) {
                    return command(repair, named, EDGES.replaceAll(text.substring(words.length()), ""));
                }
            }
        }
        return Optional.empty();
    }

    /** @param named the number of the ticket, or whatever else a tap has brought */
    private Optional<Command> command(Repair repair, String named, String value) {
        boolean numbered = NUMBER.matcher(named).matches();
        if (!numbered && NUMBER.matcher(value).matches() && !isRoom(repair, value)) {
            return Optional.of(new GeneralCommand.Inform("repair-not-found"));
        }
        // Without a number, the words may be about the report that is being taken, or about an emergency.
        if ((repair == Repair.TODAY && !value.isEmpty()) || (!numbered && hasOtherSubject())) {
            return Optional.empty();
        }
        List<KnownTicket> tickets = numbered ? situation.ticket(named).stream().toList() : candidates();
        if (tickets.isEmpty()) {
            return Optional.of(new GeneralCommand.Inform(numbered ? "repair-not-found" : "repair-nothing"));
        }
        return tickets.size() > 1
                ? Optional.of(new CorrectionCommand.AskRepair(repair, tickets, value))
                : Optional.of(tickets.get(0))
                        .filter(ticket -> !ticket.urgent() && (ticket.isOwn() || repair == Repair.TODAY))
                        .map(ticket -> carryOut(repair, ticket, value));
    }

    private boolean isRoom(Repair repair, String value) {
        return repair == Repair.PLACE
                && candidates().stream()
                        .anyMatch(
                                ticket -> message.correctedPlace(value, ticket).isClear());
    }

    private boolean hasOtherSubject() {
        return situation.isTakingReport()
                || situation.isAskedBy("emergency")
                || situation.isAskedBy("work")
                || situation.reported().stream()
                        .filter(KnownTicket::isOpen)
                        .limit(1)
                        .anyMatch(ticket -> ticket.urgent() || !ticket.isOwn());
    }

    private List<KnownTicket> candidates() {
        List<KnownTicket> open =
                situation.ordinaryTickets().stream().limit(MAX_CHOICES).toList();
        if (open.size() < 2 || !open.get(0).isToldWithin(A_MOMENT)) {
            return open;
        }
        Duration sameTurn = open.get(0).told().plus(KnownTicket.ONE_TURN);
        return open.stream().filter(ticket -> ticket.isToldWithin(sameTurn)).toList();
    }

    private Optional<Command> answer(Confirmation asked) {
        List<KnownTicket> tickets = ticketsOf(asked);
        Repair repair = repairOf(asked);
        String text = message.text();
        if (tickets.isEmpty() || isAboutSomethingElse(text)) {
            return Optional.empty();
        }
        if (tickets.size() > 1) {
            return CandidateMatcher.match(
                            text,
                            tickets.stream()
                                    .map(ticket -> ticket.choice(situation.texts()))
                                    .toList())
                    .flatMap(choice -> situation.ticket(choice.value()))
                    .map(ticket -> carryOut(repair, ticket, asked.words()));
        }
        KnownTicket ticket = tickets.get(0);
        return repair == Repair.TODAY || isNewReport(repair, ticket, text)
                ? Optional.empty()
                : Optional.of(carryOut(repair, ticket, text));
    }

    /** An answer changes the place or the problem. Words that change both, or that announce a further matter, are a report. */
    private boolean isNewReport(Repair repair, KnownTicket ticket, String text) {
        // A place may be described by a thing that is often reported: 东门垃圾桶旁边.
        boolean mayBePlace = repair == Repair.PLACE && !STATES.occursIn(text);
        if (!AnswerPatterns.describesProblem(text)
                && (mayBePlace || !Clause.of(situation, message).isSureReport())) {
            return false;
        }
        if (Clauses.beginsWithConnective(text)) {
            return true;
        }
        if (repair == Repair.PLACE) {
            return text.contains("也") || namesOtherThing(ticket, text);
        }
        return ticket.isApartFrom(message.place());
    }

    private boolean namesOtherThing(KnownTicket ticket, String text) {
        return category(text).filter(each -> !each.equals(ticket.script())).isPresent()
                || situation.scripts().named(ticket.script()).stream()
                        .map(script -> script.head().subjects())
                        .anyMatch(things -> Subjects.differ(things.namedIn(text), things.namedIn(ticket.words())));
    }

    /** 停车 starts a report and may be the answer. 人工 and 谢谢 are none. */
    private boolean isAboutSomethingElse(String text) {
        return QuestionForms.isQuestion(text)
                || YesNo.isYes(text)
                || YesNo.isNo(text)
                || AnswerPatterns.isRefusal(text)
                || text.codePoints().noneMatch(Character::isLetterOrDigit)
                || situation.ticket(text).isPresent()
                || situation.scripts().standardReplies().isCommand("cancel", text)
                || situation
                        .scripts()
                        .startedBy(text)
                        .filter(script ->
                                !script.opensTicket() || !script.head().events().isEmpty())
                        .isPresent();
    }

    private Command carryOut(Repair repair, KnownTicket ticket, String value) {
        Input.Words words = message.words(value.isEmpty() ? repair.caption(situation.texts()) : value);
        if (!ticket.isOpen()) {
            return new FollowUpCommand.ShowStatus(ticket, Input.Words.of(""));
        }
        if (repair == Repair.TODAY) {
            return new FollowUpCommand.RaisePriority(ticket, words);
        }
        if (value.isEmpty()) {
            return new CorrectionCommand.AskRepair(repair, List.of(ticket), "");
        }
        if (repair == Repair.CATEGORY) {
            return new FollowUpCommand.Recategorize(
                    ticket,
                    category(value)
                            .filter(each -> !each.equals(ticket.script()))
                            .orElse(""),
                    words);
        }
        PlaceMatch place = message.correctedPlace(value, ticket);
        return place.isClear()
                ? new FollowUpCommand.Relocate(ticket, words.at(place))
                : new CorrectionCommand.UnknownPlace(ticket, repair.caption(situation.texts()) + " " + value);
    }

    private Optional<String> category(String words) {
        return Repair.category(words, situation.scripts(), message.understanding())
                .map(Script::name);
    }

    private List<KnownTicket> ticketsOf(Confirmation asked) {
        return asked.tickets().stream()
                .flatMap(number -> situation.ticket(number).stream())
                .toList();
    }

    private static Repair repairOf(Confirmation asked) {
        return Stream.of(Repair.values())
                .filter(repair -> repair.code().equals(asked.detail()))
                .findFirst()
                .orElse(Repair.PLACE);
    }
}
