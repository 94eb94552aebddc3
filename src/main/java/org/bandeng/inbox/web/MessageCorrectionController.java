package org.bandeng.inbox.web;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.CorrectionService;
import org.bandeng.conversation.correction.CommandSummary;
import org.bandeng.conversation.correction.CorrectionRepository;
import org.bandeng.conversation.correction.LearnedCorrections;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ui.Form;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets staff say what a resident's message meant. {@link ScopeFilter} has checked that they may read the message. */
@Controller
@RequiredArgsConstructor
class MessageCorrectionController {

    private static final String PATH = "/inbox/residents/{id}/messages/{message}/correction";

    private final CorrectionService service;
    private final CorrectionRepository corrections;
    private final LearnedCorrections learned;
    private final AccessService access;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final MessageSource texts;

    @GetMapping(PATH)
    Mono<String> menu(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @PathVariable long message,
            @RequestParam(defaultValue = "") String ticket,
            Model model) {
        return service.options(new ResidentId(id), message)
                .filterWhen(option -> mayWorkOn(user, option.ticket()))
                .collect(Collectors.groupingBy(CommandSummary::ticket, LinkedHashMap::new, Collectors.toList()))
                .map(byTicket -> {
                    model.addAttribute("groups", List.copyOf(byTicket.values()))
                            .addAttribute("action", "/inbox/residents/%d/messages/%d/correction".formatted(id, message))
                            .addAttribute("beside", ticket);
                    return "inbox/interpretation :: menu";
                });
    }

    /** The command for a merged ticket would reach another one, which the user may not see. */
    private Mono<Boolean> mayWorkOn(StaffUser user, String number) {
        if (number.isEmpty()) {
            return Mono.just(true);
        }
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .filter(ticket -> ticket.status() != TicketStatus.MERGED)
                .filterWhen(ticket -> access.visibilityOf(user).map(visibility -> visibility.mayWorkOn(ticket)))
                .hasElement();
    }

    @PostMapping(PATH)
    Mono<String> correct(@PathVariable long id, @PathVariable long message, Form form, ServerWebExchange exchange) {
        String command = form.text("command", 60);
        String back = ConversationController.redirectBack(id, form);
        CorrectionService.Request request = new CorrectionService.Request(
                new ResidentId(id), message, command, form.user().id(), number -> note(number, form.user()));
        return mayWorkOn(form.user(), command.substring(command.lastIndexOf(':') + 1))
                .flatMap(allowed -> allowed ? service.correct(request) : ValidationException.<Void>error("correction"))
                .doOnSuccess(done -> AuditLog.setDetail(exchange, message + " " + command))
                .thenReturn(back)
                .onErrorResume(ValidationException.class, rejected -> {
                    AuditLog.setDetail(exchange, message + " refused");
                    return Mono.just(back + "?problem=" + rejected.code());
                });
    }

    /** The history has the command as the resident's, so a private note says who read the words that way. */
    private Mono<Void> note(String number, StaffUser user) {
        String text = texts.getMessage("understood.note", null, Locale.ROOT);
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(ticket -> ticketService.change(
                        ticket,
                        TicketCommand.of(TicketAction.NOTE, Actor.staff(user.id()), text)
                                .inPrivate()))
                .then();
    }

    @PostMapping(PATH + "/withdraw")
    Mono<String> withdraw(@PathVariable long id, @PathVariable long message, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, message + " withdrawn");
        return corrections
                .messages(new ResidentId(id), List.of(message))
                .concatMap(found -> corrections.withdraw(message))
                .then(learned.refresh())
                .thenReturn("redirect:/inbox/corrections");
    }

    /** A turn quotes the resident's other tickets too, so only staff without a scope get the file. */
    @GetMapping("/inbox/corrections/turns.jsonl")
    Mono<ResponseEntity<Flux<String>>> export(@AuthenticationPrincipal StaffUser user) {
        return access.visibilityOf(user)
                .filter(visibility -> visibility.scope().isUnrestricted())
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .map(visibility -> ResponseEntity.ok()
                        .header(HttpHeaders.CONTENT_TYPE, "application/jsonl;charset=UTF-8")
                        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=turns.jsonl")
                        .body(corrections.all().map(correction -> correction.turn() + "\n")));
    }
}
