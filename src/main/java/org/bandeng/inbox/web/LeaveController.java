package org.bandeng.inbox.web;

import java.time.LocalDate;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.LeaveRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.TicketActions;
import org.bandeng.inbox.picker.ColleagueService;
import org.bandeng.ticket.leave.LeaveService;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The page 请假. Everybody enters their own leave there, and dispatchers that of the colleagues in their area. A firm's dispatchers manage only its people. */
@Controller
@RequestMapping("/inbox/leave")
@RequiredArgsConstructor
class LeaveController {

    private final LeaveService service;
    private final LeaveRepository leaves;
    private final StaffRepository staff;
    private final ColleagueService colleagues;
    private final AccessService access;
    private final TicketActions actions;
    private final Times times;

    /** Somebody who is away, with those of their open tickets that the user may see. */
    record Absence(StaffMember member, LocalDate back, boolean editable, List<LeaveService.Job> jobs) {}

    @GetMapping
    Mono<String> page(@AuthenticationPrincipal StaffUser user, Model model) {
        return managedBy(user).collectList().map(managed -> {
            model.addAttribute("me", staff.find(user.id()))
                    .addAttribute("absences", absences(user, managed))
                    .addAttribute("first", times.today().plusDays(1))
                    .addAttribute("last", times.today().plusDays(LeaveService.LONGEST_DAYS));
            return "inbox/leave";
        });
    }

    @PostMapping
    Mono<String> start(Form form, ServerWebExchange exchange) {
        return chosen(form, exchange)
                .flatMap(member -> service.start(
                        member,
                        form.parsed("back", LocalDate::parse),
                        form.user().id()))
                .flatMapIterable(passedOn -> passedOn)
                .concatMap(ticket -> actions.refreshPagesAfter(Mono.just(ticket)))
                .then(Mono.just("redirect:/inbox/leave?said=started"));
    }

    @PostMapping("/end")
    Mono<String> end(Form form, ServerWebExchange exchange) {
        return chosen(form, exchange)
                .flatMap(member -> service.end(member, form.user().id()))
                .thenReturn("redirect:/inbox/leave?said=ended");
    }

    private Mono<StaffMember> chosen(Form form, ServerWebExchange exchange) {
        return managedBy(form.user())
                .filter(member -> member.id().value() == form.number("person"))
                .next()
                .doOnNext(member -> AuditLog.setDetail(exchange, member.name() + " " + form.optional("back", 20)))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)));
    }

    private Flux<Absence> absences(StaffUser user, List<StaffMember> managed) {
        return access.visibilityOf(user)
                .flatMapMany(visibility -> staff.findActive()
                        .concatMap(member -> leaves.backOn(member.id())
                                .flatMap(back -> service.jobsOf(member.id(), back)
                                        .filter(job -> visibility.mayWorkOn(job.ticket()))
                                        .collectList()
                                        .map(jobs -> new Absence(member, back, managed.contains(member), jobs)))));
    }

    private Flux<StaffMember> managedBy(StaffUser user) {
        return colleagues.seenBy(user).flatMapMany(known -> staff.findActive().filter(known::manages));
    }
}
