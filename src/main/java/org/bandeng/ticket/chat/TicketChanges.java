package org.bandeng.ticket.chat;

import static org.bandeng.conversation.DialogActionExecutor.UNCHANGED;
import static org.bandeng.ticket.chat.TicketLookup.with;

import java.util.Map;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Applies a resident's change to a ticket that they reported or follow, and attaches their message to it. */
@Component
@RequiredArgsConstructor
class TicketChanges {

    private final TicketLookup lookup;
    private final TicketService ticketService;
    private final TicketCorrections ticketCorrections;
    private final TicketRepository tickets;
    private final Attachments attachments;

    /** Tries a change, which is empty if it does not apply. The flag in the outcome says whether it did. */
    Mono<Map<String, String>> attempt(
            String number, String flag, MessageContext context, Function<Ticket, Mono<Ticket>> change) {
        return lookup.findReportedOrFollowed(number, context)
                .delayUntil(ticket -> attach(ticket, context))
                .flatMap(ticket -> change.apply(ticket)
                        .map(changed -> with(lookup.scriptVariables(changed, context), flag, "true"))
                        .switchIfEmpty(tickets.find(ticket.id())
                                .map(same -> with(lookup.scriptVariables(same, context), flag, "false"))))
                .defaultIfEmpty(Map.of(flag, "false"));
    }

    /** Applies an action with a note. If the ticket no longer allows it, the message still stays in the transcript. */
    Mono<Map<String, String>> applyWithNote(String number, TicketAction action, String note, MessageContext context) {
        return lookup.findReportedOrFollowed(number, context)
                .flatMap(ticket -> attach(ticket, context)
                        .then(Mono.defer(() -> change(ticket, command(ticket, action, note, context), context)))
                        .map(changed -> with(lookup.scriptVariables(changed, context), "reopened", "true"))
                        .onErrorResume(
                                IllegalTicketActionException.class,
                                moved -> Mono.just(with(
                                        with(lookup.scriptVariables(ticket, context), "reopened", "false"),
                                        UNCHANGED,
                                        "ticket-unchanged"))))
                .defaultIfEmpty(Map.of("reopened", "false"));
    }

    Mono<Ticket> addWords(Ticket ticket, String words, MessageContext context) {
        return words.isBlank() || !ticket.allows(TicketAction.ADD)
                ? Mono.empty()
                : ticketService.change(ticket.number(), command(ticket, TicketAction.ADD, words, context));
    }

    Mono<Ticket> change(Ticket ticket, TicketCommand command, MessageContext context) {
        return isStory(ticket, context)
                ? ticketCorrections.continueStory(ticket.number(), command)
                : ticketService.change(ticket.number(), command);
    }

    Mono<Void> attach(Ticket ticket, MessageContext context) {
        // After a timeout, the report's last message is the one that got the question.
        long message = context.messageId() == 0 ? context.before().pendingMessageId() : context.messageId();
        return attachments.attach(context.sender(), message, ticket.id().value());
    }

    static TicketCommand command(Ticket ticket, TicketAction action, String note, MessageContext context) {
        return TicketCommand.of(action, actor(ticket, context), words(ticket, note, context))
                .because(action == TicketAction.REOPEN ? ChangeReason.NOT_FIXED : null);
    }

    /** A story gets the whole message, although a command stands for only a part of it. */
    static String words(Ticket ticket, String note, MessageContext context) {
        String message = context.understood().text();
        return isStory(ticket, context) && !note.isBlank() ? message : note;
    }

    private static boolean isStory(Ticket ticket, MessageContext context) {
        return ticket.number().toString().equals(context.understood().story());
    }

    static Actor actor(Ticket ticket, MessageContext context) {
        return isReporter(ticket, context) ? Actor.RESIDENT : Actor.NEIGHBOUR;
    }

    static boolean isReporter(Ticket ticket, MessageContext context) {
        return ticket.resident().equals(context.resident().id());
    }
}
