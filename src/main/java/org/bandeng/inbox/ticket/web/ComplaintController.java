package org.bandeng.inbox.ticket.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Organisation;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.ComplaintHandover;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.staff.ManualActions;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Lets the community hand a complaint to the company that it is about. */
@Controller
@RequiredArgsConstructor
class ComplaintController implements TicketPageSection {
    private final ComplaintHandover handover;
    private final TicketCorrections corrections;
    private final TicketActions actions;

    @Override
    public void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model) {
        model.addAttribute("accused", handover.companyFor(ticket).map(Organisation::name))
                .addAttribute("inFirm", visibility.scope().firm() != null);
    }

    @PostMapping("/inbox/tickets/{number}/hand-over")
    Mono<String> handOver(@PathVariable TicketNumber number, Form form, WebSession session) {
        return Mono.defer(() -> handover.handOver(
                        number,
                        form.number("version"),
                        form.text("note", ManualActions.MAX_NOTE_LENGTH),
                        form.user().id()))
                .as(actions::refreshPagesAfter)
                .map(TicketController::redirectTo)
                .doOnError(
                        ValidationException.class,
                        rejected ->
                                new RejectedForm(number.toString(), "hand-over", form.value("note")).saveTo(session));
    }

    @PostMapping("/inbox/tickets/{number}/bill")
    Mono<String> giveAsBill(@PathVariable TicketNumber number, Form form) {
        return corrections
                .markAsBill(number, form.number("version"), form.user().id())
                .as(actions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }
}
