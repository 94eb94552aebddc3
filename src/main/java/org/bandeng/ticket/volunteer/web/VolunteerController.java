package org.bandeng.ticket.volunteer.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.volunteer.Volunteer;
import org.bandeng.ticket.volunteer.VolunteerAssignment;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Lists volunteers with their assignments, and asks them for a ticket. */
@Controller
@RequiredArgsConstructor
class VolunteerController implements TicketPanel {

    private final VolunteerService service;
    private final VolunteerRepository volunteers;
    private final TicketRepository tickets;
    private final ScopeRepository scopes;

    record Row(Volunteer volunteer, List<VolunteerAssignment> assignments) {}

    record Panel(List<Volunteer> volunteers, List<VolunteerAssignment> assignments) {}

    @GetMapping("/inbox/volunteers")
    String list(Form form, Model model) {
        model.addAttribute(
                "rows",
                volunteers
                        .all(form.scope())
                        .concatMap(each -> volunteers
                                .assignmentsOf(each.residentId())
                                .collectList()
                                .map(all -> new Row(each, all))));
        return "volunteer/list";
    }

    @PostMapping("/inbox/volunteers")
    Mono<String> confirm(Form form) {
        return chosen(form)
                .flatMap(resident -> volunteers.confirm(resident, form.text("name", 40), form.text("skills", 200)))
                .thenReturn("redirect:/inbox/volunteers");
    }

    @PostMapping("/inbox/volunteers/remove")
    Mono<String> remove(Form form) {
        return chosen(form).flatMap(volunteers::remove).thenReturn("redirect:/inbox/volunteers");
    }

    @PostMapping("/inbox/tickets/{number}/volunteers")
    Mono<String> ask(@PathVariable String number, Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .flatMap(ticket -> volunteers
                        .confirmed(form.scope())
                        .filter(each -> form.numbers("volunteer")
                                .contains(each.residentId().value()))
                        .collectList()
                        .flatMap(chosen -> service.ask(ticket, chosen, form.optional("note", 100)))
                        .thenReturn("redirect:/inbox/tickets/" + ticket.number()));
    }

    private Mono<ResidentId> chosen(Form form) {
        return volunteers
                .all(form.scope())
                .map(Volunteer::residentId)
                .filter(id -> id.value() == form.number("item"))
                .next();
    }

    @Override
    public Mono<Section> of(Ticket ticket) {
        return StaffUser.current()
                .flatMap(user -> scopes.of(user.id()))
                .flatMapMany(volunteers::confirmed)
                .collectList()
                .zipWith(volunteers.assignmentsOf(ticket.number()).collectList(), Panel::new)
                .map(panel -> new Section("volunteer/parts", panel));
    }
}
