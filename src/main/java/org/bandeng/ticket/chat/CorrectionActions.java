package org.bandeng.ticket.chat;

import static org.bandeng.conversation.DialogActionExecutor.UNCHANGED;
import static org.bandeng.ticket.chat.TicketChanges.actor;
import static org.bandeng.ticket.chat.TicketChanges.isReporter;
import static org.bandeng.ticket.chat.TicketChanges.words;
import static org.bandeng.ticket.chat.TicketLookup.place;
import static org.bandeng.ticket.chat.TicketLookup.with;

import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.DialogAction;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes the dialog actions that correct a ticket's place, category, priority or parking details, or merge a duplicate. */
@Component
@RequiredArgsConstructor
class CorrectionActions {

    private final TicketLookup lookup;
    private final TicketChanges changes;
    private final TicketCorrections ticketCorrections;
    private final TicketRelations relations;
    private final PriorityService priorities;

    Mono<Map<String, String>> locate(DialogAction.LocateTicket locate, MessageContext context) {
        PlaceId place = place(locate.place(), context).map(Place::id).orElse(null);
        return lookup.findReportedOrFollowed(locate.ticket(), context)
                .flatMap(ticket -> {
                    if (!isReporter(ticket, context)) {
                        return unchanged(ticket, "place-shared", context);
                    }
                    if (ticket.placeText().equals(locate.placeText()) && Objects.equals(ticket.place(), place)) {
                        return unchanged(ticket, "place-unchanged", context);
                    }
                    return ticketCorrections
                            .locate(ticket.number(), place, locate.placeText())
                            .delayUntil(moved -> keepRestOfAnswer(moved, context))
                            .flatMap(moved -> moved.urgent()
                                    ? lookup.withTold(moved, context)
                                    : Mono.just(lookup.scriptVariables(moved, context)))
                            .switchIfEmpty(Mono.defer(() -> unchanged(ticket, "place-final", context)));
                })
                .defaultIfEmpty(Map.of());
    }

    /** The message goes on the ticket instead, because it may say more than the place. */
    private Mono<Map<String, String>> unchanged(Ticket ticket, String notice, MessageContext context) {
        return changes.applyWithNote(
                        ticket.number().toString(),
                        TicketAction.ADD,
                        context.understood().text(),
                        context)
                .map(values -> values.containsKey(UNCHANGED) ? values : with(values, UNCHANGED, notice));
    }

    /** Passes on what the answer about an emergency's place says besides: 4岁男孩 蓝色羽绒服 刚才在中心广场. */
    private Mono<Map<String, String>> keepRestOfAnswer(Ticket ticket, MessageContext context) {
        return ticket.urgent()
                        && context.isInDialog()
                        && context.content() instanceof InboundMessage.Content.Text answer
                        && AnswerPatterns.saysMoreThan(answer.text(), ticket.placeText())
                ? changes.applyWithNote(ticket.number().toString(), TicketAction.ADD, answer.text(), context)
                : Mono.empty();
    }

    Mono<Map<String, String>> recategorize(DialogAction.Recategorize action, MessageContext context) {
        return changes.attempt(action.ticket(), "changed", context, ticket -> recategorize(ticket, action, context));
    }

    /** A follower cannot change the reporter's text or category, so their words are an addition. */
    private Mono<Ticket> recategorize(Ticket ticket, DialogAction.Recategorize action, MessageContext context) {
        if (!isReporter(ticket, context)) {
            return changes.addWords(ticket, action.note(), context).then(Mono.empty());
        }
        boolean other = !action.category().isEmpty() && !action.category().equals(ticket.category());
        return (action.note().isBlank()
                        ? Mono.empty()
                        : ticketCorrections.correctText(ticket.number(), words(ticket, action.note(), context)))
                .then(
                        other
                                ? ticketCorrections.recategorizeByReporter(
                                        ticket.number(), action.category(), action.title())
                                : Mono.empty());
    }

    Mono<Map<String, String>> replaceCategory(DialogAction.ReplaceCategory action, MessageContext context) {
        return changes.attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> ticketCorrections.replaceCategory(
                        ticket.number(),
                        action.category(),
                        action.title(),
                        Confidentiality.of(context.release().scripts())));
    }

    /** If the priority stays, the words are still added to the ticket. */
    Mono<Map<String, String>> prioritize(DialogAction.Prioritize action, MessageContext context) {
        return changes.attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> priorities.makeForToday(
                        ticket.number(), actor(ticket, context), words(ticket, action.note(), context)));
    }

    Mono<Map<String, String>> raiseAlarm(DialogAction.RaiseAlarm action, MessageContext context) {
        return changes.attempt(
                action.ticket(), "changed", context, ticket -> priorities.raiseAlarm(ticket.number(), action.note()));
    }

    Mono<Map<String, String>> lowerAlarm(DialogAction.LowerAlarm action, MessageContext context) {
        return changes.attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> isReporter(ticket, context)
                        ? priorities.lowerAlarm(ticket.number(), action.note())
                        : Mono.empty());
    }

    Mono<Map<String, String>> noteParking(DialogAction.NoteParking action, MessageContext context) {
        ParkingDetails said = new ParkingDetails(action.plate(), action.bay(), action.charger());
        return changes.attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> isReporter(ticket, context)
                        ? ticketCorrections.noteParking(
                                ticket.number(), said, action.adds(), words(ticket, action.note(), context))
                        : changes.addWords(ticket, action.note(), context));
    }

    Mono<Map<String, String>> merge(DialogAction.Merge action, MessageContext context) {
        return changes.attempt(
                action.ticket(),
                "changed",
                context,
                ticket -> Mono.justOrEmpty(TicketNumber.parse(action.duplicate()))
                        .flatMap(duplicate -> relations.mergeByReporter(duplicate, ticket.number(), context.sender())));
    }
}
