package org.bandeng.inbox.ticket.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ui.Times;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/**
 * Undoes a user's last action if the ticket has not changed since. The undo is a new history event and sends its own
 * notifications; nothing is deleted. Only reversible actions are offered.
 */
@Controller
@RequiredArgsConstructor
class UndoController {

    private final TicketRepository tickets;
    private final TicketRelations ties;
    private final PriorityService priorities;
    private final TicketActions ticketActions;
    private final Times times;
    private final TicketService service;
    private final TicketCorrections ticketCorrections;

    @PostMapping("/inbox/tickets/{number}/undo")
    Mono<String> undo(@AuthenticationPrincipal StaffUser user, @PathVariable TicketNumber number) {
        return tickets.byNumber(number)
                .flatMap(ticket -> tickets.history(ticket)
                        .collectList()
                        .flatMap(history -> Mono.justOrEmpty(UndoPolicy.undoableEvent(user, history, times.now()))
                                .flatMap(event -> revert(
                                        user,
                                        event,
                                        history.get(history.size() - 2).ticket()))))
                .map(TicketController::redirectTo)
                .switchIfEmpty(ValidationException.error("changed"));
    }

    private Mono<Ticket> revert(StaffUser user, TicketEvent event, Ticket before) {
        Ticket now = event.ticket();
        Actor who = Actor.staff(user.id());
        return switch (event.action()) {
            case TAG ->
                ticketActions.refreshPagesAfter(
                        ties.tag(now.number(), now.version(), before.labels().tags(), user.id()));
            case PRIORITIZE ->
                ticketActions.refreshPagesAfter(priorities.prioritize(
                        now.number(), now.version(), before.labels().priority(), user.id()));
            case RECATEGORIZE ->
                ticketActions.recategorize(now.number(), now.version(), before.category(), before.title(), user.id());
            case RELOCATE ->
                ticketActions.refreshPagesAfter(ticketCorrections.relocate(
                        now.number(), now.version(), before.place(), before.placeText(), user.id()));
            case DISPATCH ->
                ticketActions.change(
                        now.number(),
                        now.version(),
                        undoCommand(TicketAction.DISPATCH, who)
                                .withAssignee(before.assignee())
                                .withLevel(before.level()));
            case RESOLVE ->
                ticketActions.refreshPagesAfter(service.undoResolution(now.number(), now.version(), user.id()));
            case WITHDRAW ->
                ticketActions.change(now.number(), now.version(), TicketCommand.of(TicketAction.RESTORE, who, ""));
            default -> ticketActions.change(now.number(), now.version(), undoCommand(TicketAction.RESUME, who));
        };
    }

    private static TicketCommand undoCommand(TicketAction action, Actor who) {
        return TicketCommand.of(action, who, "").because(ChangeReason.UNDONE);
    }
}
