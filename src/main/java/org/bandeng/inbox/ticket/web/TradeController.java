package org.bandeng.inbox.ticket.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.routing.TradeChoiceService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Accepts or undoes an offer of {@link TradeOffers}. */
@Controller
@RequiredArgsConstructor
class TradeController {

    private final TicketRepository tickets;
    private final TradeChoiceService choices;

    @PostMapping("/inbox/tickets/{number}/trade")
    Mono<String> choose(@PathVariable TicketNumber number, Form form) {
        return tickets.byNumber(number)
                .filter(ticket -> ticket.version() == form.number("version"))
                .switchIfEmpty(ValidationException.error("changed"))
                .delayUntil(ticket -> choices.choose(ticket, form.user().id()))
                .map(TicketController::redirectTo);
    }

    @PostMapping("/inbox/tickets/{number}/trade/undo")
    Mono<String> undo(@PathVariable TicketNumber number, Form form) {
        return tickets.byNumber(number)
                .delayUntil(ticket -> choices.undo(ticket, form.user().id()))
                .map(TicketController::redirectTo);
    }
}
