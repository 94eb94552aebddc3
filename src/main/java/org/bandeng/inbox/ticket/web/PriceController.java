package org.bandeng.inbox.ticket.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Amount;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.PriceService;
import org.bandeng.ticket.staff.ManualActions;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Shows a ticket's quote and payment, and lets a clerk enter them or answer for the reporter. */
@Controller
@RequiredArgsConstructor
class PriceController implements TicketPageSection {

    private final PriceService service;
    private final PriceRepository prices;
    private final TicketRepository tickets;
    private final TicketActions actions;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        boolean priceable = user.isHandler() && ticket.allows(TicketAction.NOTE);
        model.addAttribute("price", prices.of(ticket.id()).map(price -> visibility.mask(ticket, price)))
                .addAttribute("payable", priceable)
                .addAttribute("answerable", priceable && mayAnswer(user, ticket))
                .addAttribute(
                        "quotable",
                        priceable
                                && ticket.status().isOpen()
                                && !ticket.isHandedOver()
                                && PriceService.hasTaker(ticket, user.id()));
    }

    @PostMapping("/inbox/tickets/{number}/quote")
    Mono<String> quote(@PathVariable TicketNumber number, Form form) {
        return after(service.quote(number, clerk(form), amount(form), form.value("subject")));
    }

    @PostMapping("/inbox/tickets/{number}/quote/answer")
    Mono<String> answer(@PathVariable TicketNumber number, Form form) {
        String answer = form.value("answer");
        ValidationException.require(answer.equals("accept") || answer.equals("decline"), "invalid", "answer");
        String words = form.optional("words", ManualActions.MAX_NOTE_LENGTH);
        return after(tickets.byNumber(number)
                .doOnNext(ticket -> ValidationException.require(mayAnswer(form.user(), ticket), "quote-own", ""))
                .flatMap(_ -> service.answer(number, form.number("quote"), clerk(form), answer.equals("accept"), words))
                .switchIfEmpty(ValidationException.error("quote-stale")));
    }

    /** A repairer does not answer his own price. A dispatcher may, because a small office has nobody else. */
    private static boolean mayAnswer(StaffUser user, Ticket ticket) {
        return user.isDispatcher() || !user.id().equals(ticket.assignee());
    }

    @PostMapping("/inbox/tickets/{number}/payment")
    Mono<String> recordPayment(@PathVariable TicketNumber number, Form form) {
        return after(service.recordPayment(number, clerk(form), amount(form)));
    }

    private static Actor clerk(Form form) {
        return Actor.staff(form.user().id());
    }

    private static Amount amount(Form form) {
        return Amount.parse(form.value("amount")).orElseThrow(() -> new ValidationException("amount", "amount"));
    }

    private Mono<String> after(Mono<Ticket> change) {
        return actions.refreshPagesAfter(change).map(TicketController::redirectTo);
    }
}
