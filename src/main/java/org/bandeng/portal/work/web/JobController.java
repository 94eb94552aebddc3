package org.bandeng.portal.work.web;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.LeaveRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.media.MediaService;
import org.bandeng.portal.WorkLinkService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.chat.SiteAlarms;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.routing.Routing;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.http.codec.multipart.FormFieldPart;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Serves the assignee's page. The secret address stands in for a login and for a CSRF token. */
@Controller
@RequestMapping(WorkLinkService.PAGE + "{token}")
@RequiredArgsConstructor
class JobController {

    private static final int DAYS_TO_CHOOSE = 14;
    private static final String BY_LINK = "signed link";
    private static final String ALARM = "alarm";

    private final WorkLinkService links;
    private final JobViews views;
    private final JobActions actions;
    private final SiteAlarms alarms;
    private final LeaveRepository leaves;
    private final MediaService media;
    private final AuditLog audit;
    private final OfficeSettings office;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    @GetMapping
    Mono<String> linked(@PathVariable String token, ServerWebExchange exchange, Model model) {
        return links.verify(token)
                .flatMap(holder -> show(token, holder, exchange, model))
                .switchIfEmpty(ended(exchange.getResponse(), model));
    }

    @GetMapping("/{number}")
    Mono<String> page(
            @PathVariable String token, @PathVariable String number, ServerWebExchange exchange, Model model) {
        return find(token, number)
                .flatMap(holder -> show(token, holder, exchange, model))
                .switchIfEmpty(links.verify(token).map(holder -> "redirect:" + pageOf(token, holder.ticket(), "gone")))
                .switchIfEmpty(ended(exchange.getResponse(), model));
    }

    @GetMapping("/{number}/media/{id}")
    Mono<ResponseEntity<Resource>> medium(
            @PathVariable String token,
            @PathVariable String number,
            @PathVariable long id,
            ServerWebExchange exchange) {
        return find(token, number)
                .filterWhen(holder -> views.shows(holder.member(), holder.ticket(), id))
                .delayUntil(holder -> audit.record(
                        AuditLog.Action.READ_MEDIUM, holder.member().id(), String.valueOf(id), BY_LINK, exchange))
                .flatMap(holder -> media.load(id))
                .map(kept -> ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(kept.contentType()))
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .<Resource>body(new ByteArrayResource(kept.bytes())))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    @PostMapping("/{number}/{action}")
    Mono<String> act(
            @PathVariable String token,
            @PathVariable String number,
            @PathVariable String action,
            ServerWebExchange exchange,
            Model model) {
        return find(token, number)
                .flatMap(holder -> read(holder, exchange))
                .delayUntil(request -> alarms.raise(
                                request.ticket(),
                                WebComments.normalize(request.field("words")),
                                action.equals("resolve"),
                                request.member().name(),
                                request.actor())
                        .doOnNext(alarm -> model.addAttribute(ALARM, alarm)))
                .flatMap(request -> actions.perform(action, request)
                        .delayUntil(said -> audit(action, request, exchange))
                        .map(said -> afterAction(pageOf(token, request.ticket(), said), model))
                        .onErrorResume(ValidationException.class, refused -> {
                            model.addAttribute("problem", refused.code())
                                    .addAttribute("refused", action)
                                    .addAttribute("typed", request.fields());
                            return Mono.empty();
                        }))
                .switchIfEmpty(Mono.defer(() -> page(token, number, exchange, model)));
    }

    /** The card gets a page of its own, because the link to a declined job no longer works. */
    private static String afterAction(String next, Model model) {
        model.addAttribute("next", next);
        return model.containsAttribute(ALARM) ? "portal/alarm" : "redirect:" + next;
    }

    /** All other actions are in the ticket's history, and use nothing from the register. */
    private Mono<Void> audit(String action, JobActions.Request request, ServerWebExchange exchange) {
        String number = request.ticket().number().toString();
        return action.equals(JobActions.MOVE_CAR)
                ? audit.record(AuditLog.Action.MOVE_CAR, request.member().id(), number, BY_LINK, exchange)
                : Mono.empty();
    }

    private static Mono<JobActions.Request> read(WorkLinkService.Holder holder, ServerWebExchange exchange) {
        return exchange.getFormData().zipWith(exchange.getMultipartData(), (plain, parts) -> {
            Map<String, String> fields = new HashMap<>(plain.toSingleValueMap());
            List<FilePart> photos = new ArrayList<>();
            parts.values().stream().flatMap(List::stream).forEach(part -> {
                if (part instanceof FormFieldPart field) {
                    fields.put(field.name(), field.value());
                } else if (part instanceof FilePart file && Uploads.chosen(file) != null) {
                    photos.add(file);
                }
            });
            return new JobActions.Request(holder.member(), holder.ticket(), fields, photos);
        });
    }

    private Mono<WorkLinkService.Holder> find(String token, String number) {
        return links.verify(token)
                .flatMap(holder -> Mono.justOrEmpty(TicketNumber.parse(number))
                        .flatMap(wanted -> links.ticketOf(holder, wanted))
                        .map(ticket -> new WorkLinkService.Holder(holder.member(), ticket)));
    }

    private Mono<String> show(String token, WorkLinkService.Holder holder, ServerWebExchange exchange, Model model) {
        return audit.record(
                        AuditLog.Action.READ_TICKET,
                        holder.member().id(),
                        holder.ticket().number().toString(),
                        BY_LINK,
                        exchange)
                .then(fill(token, holder, model));
    }

    private Mono<String> fill(String token, WorkLinkService.Holder holder, Model model) {
        LocalDate today = LocalDate.now(clock);
        return views.of(holder.member(), holder.ticket()).zipWith(views.planOf(holder.member()), (job, plan) -> {
            model.addAttribute("job", job)
                    .addAttribute("plan", plan)
                    .addAttribute("member", holder.member())
                    .addAttribute("back", leaves.backOn(holder.member().id()))
                    .addAttribute("base", WorkLinkService.PAGE + token)
                    .addAttribute(
                            "days",
                            today.datesUntil(today.plusDays(DAYS_TO_CHOOSE)).toList())
                    .addAttribute(
                            "longestWait",
                            dialogs.release()
                                    .config(Routing.class)
                                    .longestWait()
                                    .toDays())
                    .addAttribute("officePhones", officePhones());
            return "portal/job";
        });
    }

    private Mono<String> ended(ServerHttpResponse response, Model model) {
        return Mono.fromSupplier(() -> {
            response.setStatusCode(HttpStatus.NOT_FOUND);
            model.addAttribute("officePhones", officePhones());
            return "portal/job-ended";
        });
    }

    private List<String> officePhones() {
        return Stream.of(office.phone().split("、", -1))
                .filter(number -> !number.isBlank())
                .toList();
    }

    private static String pageOf(String token, Ticket ticket, String said) {
        return "%s%s/%s?said=%s".formatted(WorkLinkService.PAGE, token, ticket.number(), said);
    }
}
