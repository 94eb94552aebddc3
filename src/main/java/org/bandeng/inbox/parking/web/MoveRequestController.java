package org.bandeng.inbox.parking.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.inbox.parking.CarOwnerLookup;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.parking.Car;
import org.bandeng.ticket.parking.MoveRequestService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Lets staff ask the owner of a car on a ticket to move it, or record that they have called. */
@Controller
@RequiredArgsConstructor
class MoveRequestController {

    private final TicketRepository tickets;
    private final AccessService access;
    private final CarOwnerLookup owners;
    private final MoveRequestService requests;
    private final TicketActions actions;
    private final AuditLog audit;

    @PostMapping("/inbox/tickets/{number}/move-car")
    Mono<String> ask(@PathVariable TicketNumber number, Form form, ServerWebExchange exchange) {
        StaffId staff = form.user().id();
        return tickets.byNumber(number)
                .delayUntil(ticket -> car(ticket, form)
                        .flatMap(car -> form.has("called")
                                ? requests.recordCall(ticket, car, staff)
                                : requests.send(ticket, car, staff)))
                .as(actions::refreshPagesAfter)
                .flatMap(ticket -> audit.record(AuditLog.Action.MOVE_CAR, staff, number.toString(), "", exchange))
                .thenReturn("redirect:/inbox/tickets/" + number);
    }

    /** The ticket may have ended, or got another plate, since the page was shown. */
    private Mono<Car> car(Ticket ticket, Form form) {
        return access.visibilityOf(form.user())
                .flatMapMany(visibility -> owners.cars(ticket, visibility))
                .map(CarOwnerLookup.OwnedCar::car)
                .filter(car -> car.plate().equals(form.value("plate")))
                .singleOrEmpty()
                .switchIfEmpty(ValidationException.error("changed"));
    }
}
