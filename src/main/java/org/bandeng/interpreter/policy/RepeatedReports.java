package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Likeness;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;

/** Takes a report for the sender's open ticket of the same category and place, unless the things differ. */
record RepeatedReports(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        return sentTwice()
                .filter(_ -> turn.isGuess() || turn.startsReport())
                .map(ticket -> Decision.of(again(ticket, said.words())))
                .orElseGet(() -> decision.flatMap(command -> command instanceof DialogCommand.Start start
                                && !turn.isChosen()
                        ? withoutRepeats(start)
                        : command instanceof DialogCommand.Answer answer ? afterAnswer(answer) : Stream.of(command)));
    }

    /** Without a place, the same words on another day may be about another building. */
    private Optional<KnownTicket> sentTwice() {
        PlaceMatch place = said.place();
        return tickets()
                .filter(ticket -> !turn.isExact()
                        && !turn.isAsked()
                        && !turn.withStaff()
                        && new Likeness(said, ticket).isRepeated())
                .filter(ticket -> place.named()
                        ? (place.isOne() && isAt(ticket, place.one().answer()))
                                || new Likeness(said, ticket).isVerbatim()
                        : ticket.isInTalk())
                .findFirst();
    }

    private Stream<Command> withoutRepeats(DialogCommand.Start start) {
        List<Command> commands = new ArrayList<>();
        List<Input.Words> fresh = new ArrayList<>();
        for (Input.Words request : start.requests()) {
            situation
                    .scripts()
                    .named(request.script())
                    .flatMap(script -> ticketOf(request, script))
                    .ifPresentOrElse(
                            ticket -> commands.add(
                                    start.replaces() && commands.isEmpty()
                                            ? new FollowUpCommand.SameProblem(ticket, request)
                                            : about(ticket, request)),
                            () -> fresh.add(request));
        }
        if (commands.isEmpty()) {
            return Stream.of(start);
        }
        return Stream.concat(
                commands.stream(), fresh.isEmpty() ? Stream.empty() : Stream.of(DialogCommand.Start.of(fresh, false)));
    }

    /** Words without a place are about the stored home, or go on with the ticket that the talk is about. */
    private Optional<KnownTicket> ticketOf(Input.Words request, Script script) {
        PlaceMatch place = request.place();
        Clause words = said.read(request);
        if (place.named()) {
            return place.isOne() ? sameTicket(script, place.one().answer(), words) : Optional.empty();
        }
        return Optional.ofNullable(turn.message().reader().home())
                .filter(any -> script.takesHome())
                .flatMap(home -> sameTicket(script, home.candidate().answer(), words))
                .or(() -> tickets()
                        .filter(ticket -> ticket.isInTalk()
                                && ticket.script().equals(script.name())
                                && new Likeness(words, ticket).isSameThing(script))
                        .findFirst());
    }

    private Command about(KnownTicket ticket, Input.Words request) {
        Clause words = said.read(request);
        boolean repeated = new Likeness(words, ticket).isRepeated();
        if (!repeated && request.today() && words.isShort()) {
            return new FollowUpCommand.RaisePriority(ticket, request);
        }
        return !repeated && ticket.isInTalk() ? FollowUpCommand.Comment.plain(ticket, request) : again(ticket, request);
    }

    /** A repeated report urges, unless it only closes the story with a plea. */
    private Command again(KnownTicket ticket, Input.Words words) {
        return turn.isGuess() && turn.as(ToneRules::new).closes(ticket)
                ? new FollowUpCommand.Comment(ticket, "detail", words)
                : new FollowUpCommand.Urge(ticket, words);
    }

    /** The answer to the question for the place can show that the report has its ticket. One that cannot wait raises that. */
    private Stream<Command> afterAnswer(DialogCommand.Answer answer) {
        OpenQuestion.OfDialog asked = situation.dialogQuestion().orElse(null);
        if (asked == null
                || !situation.isTakingReport()
                || !asked.isForPlace()
                || tickets().noneMatch(ticket -> ticket.script().equals(asked.script()))
                || !(asked.slot().parse(answer.words(), asked.context()) instanceof SlotMatch.Filled filled)) {
            return Stream.of(answer);
        }
        Clause all = saidSoFar().and(said.read(answer.words()));
        Input.Words words = answer.words().withText(all.text());
        DialogFrame report = situation.dialog().top();
        return situation
                .askingScript()
                .flatMap(script -> sameTicket(script, filled.answer(), all))
                .map(ticket -> Stream.<Command>of(
                                new FollowUpCommand.SameProblem(ticket, words),
                                new FollowUpCommand.RaisePriority(ticket, words))
                        .limit(report != null && report.opening().today() ? 2 : 1))
                .orElseGet(() -> Stream.of(answer));
    }

    /** After a vague opening, the problem stands in an answer. */
    private Clause saidSoFar() {
        DialogFrame report = situation.dialog().top();
        Clause opening = said.read(situation.opening());
        return situation.askingScript().stream()
                .flatMap(Script::questions)
                .filter(question -> question.kind() instanceof TextSlot)
                .flatMap(question -> Stream.ofNullable(
                        report == null ? null : report.answers().get(question.slot())))
                .filter(detail -> !opening.contains(detail.text()))
                .map(detail -> said.read(detail.text()))
                .reduce(opening, Clause::and);
    }

    private Optional<KnownTicket> sameTicket(Script script, Answer place, Clause words) {
        return tickets()
                .filter(ticket -> ticket.script().equals(script.name()) && isAt(ticket, place))
                .map(ticket -> new Likeness(words, ticket))
                .filter(likeness -> likeness.isRepeated() || likeness.isSameThing(script))
                .map(Likeness::ticket)
                .findFirst();
    }

    private Stream<KnownTicket> tickets() {
        return situation.ordinaryTickets().stream();
    }

    /** Two floors or two flats of one unit are two places. */
    private static boolean isAt(KnownTicket ticket, Answer place) {
        String id =
                ticket.placeId() == null ? "" : String.valueOf(ticket.placeId().value());
        return id.equals(place.value()) && !ticket.place().isEmpty() && ticket.isAt(place.text());
    }
}
