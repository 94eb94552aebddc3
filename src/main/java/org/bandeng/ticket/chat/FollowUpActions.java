package org.bandeng.ticket.chat;

import static org.bandeng.conversation.DialogActionExecutor.UNCHANGED;
import static org.bandeng.ticket.chat.TicketChanges.command;
import static org.bandeng.ticket.chat.TicketChanges.isReporter;
import static org.bandeng.ticket.chat.TicketLookup.with;

import java.time.Clock;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.DialogAction;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.SharedTickets;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.staff.ComplaintMarks;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes the dialog actions that follow up on a ticket, such as adding to it, urging it or withdrawing it. */
@Component
@RequiredArgsConstructor
class FollowUpActions {

    private final TicketLookup lookup;
    private final TicketChanges changes;
    private final TicketService ticketService;
    private final SharedTickets shared;
    private final TicketRepository tickets;
    private final SurveyService surveys;
    private final ComplaintMarks complaints;
    private final Clock clock;

    Mono<Map<String, String>> add(DialogAction.AddToTicket add, MessageContext context) {
        return changes.applyWithNote(add.ticket(), TicketAction.ADD, add.note(), context);
    }

    Mono<Ticket> keepWords(DialogAction.KeepWords keep, MessageContext context) {
        String message = context.understood().text();
        return lookup.findReportedOrFollowed(keep.ticket(), context)
                .filter(ticket -> !ticket.summary().contains(message))
                .delayUntil(ticket -> changes.attach(ticket, context))
                .flatMap(ticket -> changes.addWords(ticket, message, context));
    }

    Mono<Map<String, String>> urge(DialogAction.Urge urge, MessageContext context) {
        return changes.applyWithNote(urge.ticket(), TicketAction.URGE, urge.note(), context);
    }

    /** A withdrawn ticket gets no further event. Staff read that complaint in the conversation. */
    Mono<Map<String, String>> complain(DialogAction.Complain complaint, MessageContext context) {
        return lookup.findReportedOrFollowed(complaint.ticket(), context)
                .delayUntil(ticket -> changes.attach(ticket, context))
                .flatMap(ticket -> {
                    TicketAction action = ticket.status().isOpen() ? TicketAction.URGE : TicketAction.ADD;
                    TicketCommand command =
                            command(ticket, action, complaint.note(), context).because(ChangeReason.COMPLAINT);
                    return ticket.allows(action) ? changes.change(ticket, command, context) : Mono.just(ticket);
                })
                .delayUntil(ticket -> complaints.mark(ticket.id()))
                .map(ticket -> lookup.scriptVariables(ticket, context))
                .defaultIfEmpty(Map.of());
    }

    Mono<Map<String, String>> reopen(DialogAction.Reopen again, MessageContext context) {
        return changes.applyWithNote(again.ticket(), TicketAction.REOPEN, again.note(), context)
                .delayUntil(values -> Mono.justOrEmpty(TicketNumber.parse(again.ticket()))
                        .filter(any -> "true".equals(values.get("reopened")))
                        .flatMap(number -> surveys.answerNotFixed(context.sender(), number, again.note())));
    }

    /** Withdraws the sender's own report. A ticket that others share goes on for them, and the receipt says so. */
    Mono<Map<String, String>> withdraw(DialogAction.Withdraw withdraw, MessageContext context) {
        return lookup.findReportedOrFollowed(withdraw.ticket(), context)
                .delayUntil(ticket -> changes.attach(ticket, context))
                .flatMap(ticket -> withdraw(ticket, withdraw.note(), context)
                        .map(values -> with(values, "withdrawn", "true"))
                        .onErrorComplete(IllegalTicketActionException.class)
                        .defaultIfEmpty(with(lookup.scriptVariables(ticket, context), "withdrawn", "false")))
                .defaultIfEmpty(Map.of("withdrawn", "false"));
    }

    private Mono<Map<String, String>> withdraw(Ticket ticket, String words, MessageContext context) {
        if (!isReporter(ticket, context)) {
            return shared.unfollow(ticket.number(), context.sender(), words)
                    .map(left -> with(lookup.scriptVariables(left, context), UNCHANGED, "unfollowed"));
        }
        return tickets.followersOf(ticket.id())
                .hasElements()
                .flatMap(followed -> ticketService
                        .change(ticket.number(), TicketCommand.of(TicketAction.WITHDRAW, Actor.RESIDENT, words))
                        .map(changed -> lookup.scriptVariables(changed, context))
                        .map(values -> followed ? with(values, UNCHANGED, "withdrawn-for-you") : values));
    }

    Mono<Map<String, String>> restore(DialogAction.Restore restore, MessageContext context) {
        return lookup.findReportedOrFollowed(restore.ticket(), context)
                .flatMap(ticket -> {
                    boolean withdrawn = isReporter(ticket, context) && ticket.allows(TicketAction.RESTORE);
                    return withdrawn && ticket.isRestorableByReporter(clock.instant())
                            ? ticketService
                                    .change(ticket.number(), TicketCommand.of(TicketAction.RESTORE, Actor.RESIDENT, ""))
                                    .map(restored ->
                                            with(lookup.scriptVariables(restored, context), "restored", "true"))
                            : Mono.just(with(
                                    lookup.scriptVariables(ticket, context),
                                    "restored",
                                    withdrawn ? "too-late" : "false"));
                })
                .defaultIfEmpty(Map.of("restored", "false"));
    }
}
