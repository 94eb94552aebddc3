package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.conversation.confirmation.Confirmation.Kind;
import org.bandeng.conversation.confirmation.ConfirmationAnswer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Asks before a ticket is withdrawn or called solved, and carries out the answer. This is no script, so that no edit of the
 * dialogs can let a guess end a ticket.
 */
@Component
@RequiredArgsConstructor
class TicketConfirmations {

    private final TicketActionExecutor actions;
    private final FollowUpRunner followUps;
    private final TicketService ticketService;
    private final TicketFormatter formatter;
    private final DialogRunner dialogs;
    private final Clock clock;

    /** Asks about one ticket, or which of several is meant. The words become a note, because they may say something else. */
    Mono<TurnResult> ask(MessageContext context, Kind kind, String words, List<String> numbers) {
        Confirmation asked = new Confirmation(kind, numbers, words, context.messageId());
        return numbers.size() == 1 && kind != Kind.RESTORE
                ? note(context, numbers.get(0), words).then(question(context, asked, "-ask"))
                : question(context, asked, "-ask");
    }

    /** Takes the report in the same message first. If it has a question of its own, the other words are only noted. */
    Mono<TurnResult> askAfterReport(
            MessageContext context, Kind kind, String text, List<String> numbers, Input.Words report) {
        String words = NewReportDetector.wordsBefore(report, text);
        return dialogs.runTurn(context, report)
                .flatMap(taken -> taken.after().dialogState().top() != null
                        ? note(context, numbers.get(0), words).thenReturn(taken)
                        : ask(context.with(taken.after()), kind, words, numbers)
                                .map(asked -> new TurnResult(
                                        List.of(taken.reply(), asked.reply()), Map.of(), asked.after(), taken.turn())));
    }

    /** Carries out an answer. Returns empty if the text is about something else. */
    Mono<TurnResult> answer(MessageContext context, Confirmation asked, String words) {
        List<String> chosen = asked.tickets().size() > 1 ? WithdrawalParser.chosen(words, asked.tickets()) : List.of();
        if (!chosen.isEmpty()) {
            return carryOut(context, asked, chosen);
        }
        return switch (ConfirmationAnswer.of(
                words, asked.kind(), context.release().notices())) {
            case YES ->
                asked.tickets().size() == 1
                        ? carryOut(context, asked, asked.tickets())
                        : askAgain(context, asked, asked.tickets());
            case NO -> asked.kind() == Kind.RESTORE ? takeAsNew(context, asked.words()) : deny(context, asked);
            case UNCLEAR -> askAgain(context, asked, asked.tickets());
            // A place belongs to the earlier words, which were a report after all.
            case OTHER ->
                asked.kind() == Kind.RESTORE && context.placeIn(words).isPresent() && !context.isReport(words)
                        ? takeAsNew(context, asked.words() + "，" + words)
                        : narrowDown(context, asked, words);
        };
    }

    /** Restores the sender's withdrawn tickets, or says why it is too late. */
    Mono<TurnResult> restore(MessageContext context, List<String> numbers) {
        return Flux.fromIterable(numbers)
                .concatMap(number -> actions.findReportedOrFollowed(number, context))
                .filter(ticket -> ticket.resident().equals(context.sender()) && ticket.allows(TicketAction.RESTORE))
                .concatMap(ticket -> ticket.isRestorableByReporter(clock.instant())
                        ? context.requireTransaction(() -> ticketService.change(
                                        ticket.number(), TicketCommand.of(TicketAction.RESTORE, Actor.RESIDENT, "")))
                                .map(restored -> text("restored", restored, context))
                        : Mono.just(text("restore-too-late", ticket, context)))
                .defaultIfEmpty(context.release().notices().render("restore-nothing", Map.of()))
                .collect(Collectors.joining("\n"))
                .flatMap(reply -> dialogs.say(context, reply));
    }

    private Mono<TurnResult> takeAsNew(MessageContext context, String words) {
        return dialogs.runTurn(context, context.interpreter().interpret(words, "", context.dialogState()));
    }

    /** Words that fitted several tickets are on none of them yet, so the latest one gets them now. */
    private Mono<TurnResult> deny(MessageContext context, Confirmation asked) {
        String reply = context.release().notices().render(asked.kind().code() + "-denied", Map.of());
        boolean unrecorded = asked.tickets().size() > 1
                && !ConfirmationAnswer.isExactly(
                        asked.kind().code(), asked.words(), context.release().notices());
        return (unrecorded ? note(context, asked.tickets().get(0), asked.words()) : Mono.<Void>empty())
                .then(Mono.defer(() -> dialogs.say(context, reply)));
    }

    private Mono<Void> note(MessageContext context, String number, String words) {
        return actions.execute(new DialogAction.AddToTicket(number, words), context)
                .then();
    }

    private Mono<TurnResult> carryOut(MessageContext context, Confirmation asked, List<String> numbers) {
        return switch (asked.kind()) {
            case WITHDRAW -> followUps.runForEach(context, Input.Words.of(asked.words()), ReplyIntent.CANCEL, numbers);
            case SOLVED ->
                followUps.runForEach(
                        context,
                        Input.Words.of(context.release().notices().render("solved-note", Map.of())),
                        ReplyIntent.DONE,
                        numbers);
            case RESTORE -> restore(context, numbers);
            case ABANDON, DANGER -> Mono.empty();
        };
    }

    /** 灯那个 points to one of the listed tickets. That is a guess again, so the resident is asked about this one. */
    private Mono<TurnResult> narrowDown(MessageContext context, Confirmation asked, String words) {
        if (asked.tickets().size() == 1 || AnswerPatterns.describesProblem(words) || context.isEmergency(words)) {
            return Mono.empty();
        }
        return tickets(context, asked)
                .flatMap(listed -> Mono.justOrEmpty(CandidateMatcher.match(
                        words,
                        listed.stream()
                                .map(ticket -> candidate(ticket, context))
                                .toList())))
                .filter(one -> !context.release().soundsLikeReport(words)
                        || context.placeIn(words).isEmpty())
                .flatMap(one -> askAgain(context, asked, List.of(one.value())));
    }

    private Mono<TurnResult> askAgain(MessageContext context, Confirmation asked, List<String> numbers) {
        return question(
                context, new Confirmation(asked.kind(), numbers, asked.words(), context.messageId()), "-ask-again");
    }

    private Mono<TurnResult> question(MessageContext context, Confirmation asked, String suffixForOne) {
        String name = asked.kind().code();
        return tickets(context, asked)
                .map(listed -> listed.size() == 1
                        ? text(name + suffixForOne, listed.get(0), context)
                        : context.release()
                                .notices()
                                .render(name + "-which", Map.of("list", numbered(listed, context))))
                .map(text -> TurnResult.of(text, context.before().withConfirmation(asked)));
    }

    private Mono<List<Ticket>> tickets(MessageContext context, Confirmation asked) {
        return Flux.fromIterable(asked.tickets())
                .concatMap(number -> actions.findReportedOrFollowed(number, context))
                .collectList();
    }

    private String text(String notice, Ticket ticket, MessageContext context) {
        return context.release()
                .notices()
                .render(
                        notice,
                        formatter.notificationVariables(ticket.asSeenBy(context.sender(), context.directory())));
    }

    private static String numbered(List<Ticket> tickets, MessageContext context) {
        return IntStream.range(0, tickets.size())
                .mapToObj(
                        i -> (i + 1) + ". " + candidate(tickets.get(i), context).name())
                .collect(Collectors.joining("\n"));
    }

    private static Candidate candidate(Ticket ticket, MessageContext context) {
        return TicketFormatter.choice(
                ticket.number(),
                ticket.title(),
                ticket.asSeenBy(context.sender(), context.directory()).placeText(),
                ticket.resident().equals(context.sender()) ? ticket.words() : "");
    }
}
