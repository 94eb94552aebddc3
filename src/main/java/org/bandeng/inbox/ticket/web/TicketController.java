package org.bandeng.inbox.ticket.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.ReadMarkRepository;
import org.bandeng.inbox.web.ConversationModel;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Shows a ticket with its history, available actions and conversation. */
@Controller
@RequiredArgsConstructor
class TicketController {

    private final TicketRepository tickets;
    private final AccessService access;
    private final ResidentRepository residents;
    private final ConversationModel conversation;
    private final List<TicketPageSection> sections;
    private final ReadMarkRepository readMarks;

    @GetMapping("/inbox/tickets/{number}")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable TicketNumber number,
            @RequestParam(defaultValue = "") String other,
            WebSession session,
            Model model) {
        model.addAttribute("typed", RejectedForm.takeFrom(session, number.toString()));

        return ticket(number)
                .doOnNext(ticket -> model.addAttribute("merge", merge(user, ticket, other)))
                .flatMap(ticket -> Mono.when(
                        fill(user, ticket, model),
                        residents
                                .find(ticket.resident())
                                .flatMap(resident -> conversation.populate(user, resident, ticket, model)),
                        readMarks.markRead(user.id(), ticket)))
                .thenReturn("ticket/ticket");
    }

    /** Renders the part of the page that is refreshed. */
    @GetMapping("/inbox/tickets/{number}/panel")
    Mono<String> panel(@AuthenticationPrincipal StaffUser user, @PathVariable TicketNumber number, Model model) {
        return ticket(number).flatMap(ticket -> fill(user, ticket, model)).thenReturn("ticket/panel :: content");
    }

    /** Says what a merge with the chosen ticket would do. */
    @GetMapping("/inbox/tickets/{number}/merge-preview")
    Mono<String> previewMerge(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable TicketNumber number,
            @RequestParam(defaultValue = "") String other,
            Model model) {
        model.addAttribute("merge", ticket(number).flatMap(ticket -> merge(user, ticket, other)));
        return Mono.just("ticket/duplicates :: preview");
    }

    private Mono<Ticket> fill(StaffUser user, Ticket ticket, Model model) {
        return access.visibilityOf(user)
                .doOnNext(visibility -> sections.forEach(section -> section.populate(user, visibility, ticket, model)))
                .thenReturn(ticket);
    }

    /** Returns the proposed merge, if the user may see the other ticket. */
    private Mono<Merge> merge(StaffUser user, Ticket ticket, String other) {
        return access.visibilityOf(user)
                .flatMap(visibility -> Mono.justOrEmpty(TicketNumber.parse(other))
                        .flatMap(tickets::byNumber)
                        .filter(visibility::covers)
                        .map(into -> new Merge(visibility.mask(ticket), visibility.mask(into))));
    }

    private Mono<Ticket> ticket(TicketNumber number) {
        return tickets.byNumber(number)
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    static String redirectTo(Ticket ticket) {
        return "redirect:/inbox/tickets/" + ticket.number();
    }
}
