package org.bandeng.portal.web;

import java.util.function.BiFunction;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.media.MediaService;
import org.bandeng.portal.ParticipationService;
import org.bandeng.portal.PictureUploadService;
import org.bandeng.portal.ResidentLoginService;
import org.bandeng.portal.ResidentTicketService;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.portal.SubscriptionOffer;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TriageService;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.chat.WebRepairs;
import org.bandeng.ticket.chat.WebReports;
import org.bandeng.ticket.price.PriceRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Serves a resident's tickets: one ticket through its signed link, and the list after a WeChat login. */
@Controller
@RequiredArgsConstructor
class ResidentTicketController {

    private static final int MAX_TICKETS = 30;

    private final SignedLinkService links;
    private final ResidentLoginService login;
    private final TicketViews sheets;
    private final ReplyViews replies;
    private final TicketRepository tickets;
    private final ResidentTicketService changes;
    private final ResidentRepository residents;
    private final WebComments webComments;
    private final WebReports webReports;
    private final TriageService triages;

    private final MediaService media;
    private final PictureUploadService pictures;
    private final ParticipationService participation;
    private final PlaceRepository places;
    private final PriceRepository prices;
    private final SubscriptionOffer subscriptions;

    @ModelAttribute("subscribable")
    boolean isSubscribable() {
        return subscriptions.isAvailable();
    }

    /** Lists the logged-in resident's tickets and participation. */
    @GetMapping("/r/me")
    Mono<String> list(ServerWebExchange exchange, Model model) {
        return Mono.justOrEmpty(login.currentOpenId(exchange))
                .flatMap(openId -> residents
                        .findByOpenId(openId)
                        .doOnNext(resident -> model.addAttribute("participation", participation.of(resident.id())))
                        .flatMapMany(resident -> lines(resident.id()))
                        .collectList())
                .map(lines -> {
                    model.addAttribute("lines", lines);
                    return "portal/list";
                })
                .switchIfEmpty(Mono.fromSupplier(() -> login.redirectToLogin(exchange, 1)));
    }

    @GetMapping("/r/oauth")
    Mono<String> completeLogin(
            @RequestParam(defaultValue = "") String code,
            @RequestParam(defaultValue = "") String state,
            ServerWebExchange exchange,
            Model model) {
        return login.callback(code, state, exchange, model);
    }

    /** A follower gets no link, because a ticket's page shows its reporter's words and pictures. */
    private Flux<TicketViews.Line> lines(ResidentId resident) {
        return places.directory()
                .flatMapMany(directory -> tickets.reportedOrFollowedBy(resident, MAX_TICKETS)
                        .map(ticket -> sheets.line(
                                ticket.asSeenBy(resident, directory),
                                ticket.resident().equals(resident) ? links.token(ticket) : "")));
    }

    @GetMapping("/r/t/{token}")
    Mono<String> page(@PathVariable String token, ServerHttpResponse response, Model model) {
        return findLinkedTicket(token)
                .delayUntil(
                        ticket -> triages.cardOf(ticket.number()).doOnNext(card -> model.addAttribute("card", card)))
                .flatMap(sheets::of)
                .map(sheet -> {
                    model.addAttribute("sheet", sheet);
                    model.addAttribute("replies", replies.of(sheet.ticket()));
                    model.addAttribute("price", prices.of(sheet.ticket().id()));
                    model.addAttribute("repairable", WebRepairs.isRepairable(sheet.ticket()));

                    model.addAttribute("token", token);
                    return "portal/ticket";
                })
                .switchIfEmpty(Mono.fromSupplier(() -> {
                    response.setStatusCode(HttpStatus.NOT_FOUND);
                    model.addAttribute("expired", true);
                    return "portal/sorry";
                }));
    }

    /** Serves a picture, voice message or video, but only if it belongs to the linked ticket. */
    @GetMapping("/r/t/{token}/media/{id}")
    Mono<ResponseEntity<Resource>> medium(@PathVariable String token, @PathVariable long id) {
        return findLinkedTicket(token)
                .flatMap(sheets::of)
                .filter(sheet -> sheet.media().stream().anyMatch(each -> each.id() == id))
                .flatMap(sheet -> media.load(id))
                .map(kept -> ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(kept.contentType()))
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .<Resource>body(new ByteArrayResource(kept.bytes())))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    /** The data of the rating form. */
    record RatingForm(
            @Nullable Integer score,
            @Nullable String words,
            @Nullable Integer version) {}

    @PostMapping("/r/t/{token}/rating")
    Mono<String> rate(@PathVariable String token, @ModelAttribute RatingForm mark) {
        Integer score = mark.score();
        return changeWithRemark(
                token,
                WebComments.normalize(mark.words()),
                (ticket, remark) -> score == null || score < 1 || score > 5
                        ? Mono.just("no-mark")
                        : changes.rate(ticket, score, remark, mark.version()));
    }

    /** The address names the quote's version, so that a page left open cannot accept a later price. */
    @PostMapping("/r/t/{token}/quote/{version}/{answer:accept|decline}")
    Mono<String> answerQuote(@PathVariable String token, @PathVariable int version, @PathVariable String answer) {
        return changeTicket(token, ticket -> changes.answerQuote(ticket, version, answer.equals("accept")));
    }

    @PostMapping("/r/t/{token}/check/fine")
    Mono<String> confirmRepair(@PathVariable String token) {
        return changeTicket(token, changes::confirmRepair);
    }

    @PostMapping("/r/t/{token}/check/broken")
    Mono<String> reopenRepair(@PathVariable String token) {
        return changeTicket(token, changes::reopenRepair);
    }

    @PostMapping("/r/t/{token}/words")
    Mono<String> add(
            @PathVariable String token,
            @RequestPart(name = "text", required = false) @Nullable String text,
            @RequestPart(name = "picture", required = false) @Nullable FilePart picture) {
        String words = WebComments.normalize(text);
        return findLinkedTicket(token)
                .flatMap(ticket -> pictures.store(ticket.resident(), picture)
                        .flatMap(kept -> webReports
                                .openIfEmergency(ticket, words, kept.id())
                                .map(emergency -> redirectToTicket(links.token(emergency), "danger"))
                                .switchIfEmpty(openIfPrivate(token, words, kept.id()))
                                .switchIfEmpty(Mono.defer(
                                        () -> add(ticket, words, kept).map(said -> redirectToTicket(token, said))))))
                .switchIfEmpty(Mono.fromSupplier(() -> redirectToTicket(token, "")));
    }

    /** Adds a comment. The text is stored even if the picture was rejected. */
    private Mono<String> add(Ticket ticket, String words, PictureUploadService.UploadResult picture) {
        if (words.isBlank() && picture.id() == null) {
            return Mono.just(picture.unfit() ? "no-picture" : "nothing");
        }
        return webComments
                .add(ticket.resident(), ticket.id(), words, picture.id())
                .thenReturn(picture.unfit() ? "added-no-picture" : "added");
    }

    /** The data of the forms that correct a ticket. */
    record Correction(@Nullable String words) {}

    @PostMapping("/r/t/{token}/place")
    Mono<String> relocate(@PathVariable String token, @ModelAttribute Correction form) {
        return repair(token, form, changes::relocate);
    }

    @PostMapping("/r/t/{token}/category")
    Mono<String> recategorize(@PathVariable String token, @ModelAttribute Correction form) {
        return repair(token, form, changes::recategorize);
    }

    @PostMapping("/r/t/{token}/urge")
    Mono<String> urge(@PathVariable String token) {
        return changeTicket(token, changes::urge);
    }

    /** The data of the form for the time of a visit. */
    record VisitForm(@Nullable String time, @Nullable String agrees) {}

    @PostMapping("/r/t/{token}/visit")
    Mono<String> arrangeVisit(@PathVariable String token, @ModelAttribute VisitForm form) {
        return changeTicket(
                token,
                ticket -> VisitChoice.parse(form.time())
                        .map(time -> changes.arrangeVisit(ticket, time, form.agrees() != null))
                        .orElse(Mono.just("no-time")));
    }

    @PostMapping("/r/t/{token}/not-fixed")
    Mono<String> denyFix(@PathVariable String token, @ModelAttribute Correction form) {
        return changeWithRemark(token, WebComments.normalize(form.words()), changes::denyFix);
    }

    @PostMapping("/r/t/{token}/today")
    Mono<String> makeForToday(@PathVariable String token) {
        return changeTicket(token, changes::makeForToday);
    }

    /** Words that call for help open an emergency, as in a comment. */
    private Mono<String> repair(String token, Correction form, BiFunction<Ticket, String, Mono<String>> change) {
        String words = Markup.strip(WebComments.normalize(form.words())).strip();
        if (words.isEmpty()) {
            return Mono.just(redirectToTicket(token, "no-words"));
        }
        return openIfEmergency(token, words)
                .switchIfEmpty(Mono.defer(() -> changeTicket(token, ticket -> change.apply(ticket, words))));
    }

    /** The data of the form that withdraws a ticket. */
    record Withdrawal(@Nullable String words) {}

    @PostMapping("/r/t/{token}/withdraw")
    Mono<String> withdraw(@PathVariable String token, @ModelAttribute Withdrawal form) {
        return changeWithRemark(token, WebComments.normalize(form.words()), changes::withdraw);
    }

    @PostMapping("/r/t/{token}/restore")
    Mono<String> restore(@PathVariable String token) {
        return changeTicket(token, changes::restore);
    }

    /** The change is made even if the remark opens a ticket of its own, whose page is then shown. A private remark stays only there. */
    private Mono<String> changeWithRemark(
            String token, String remark, BiFunction<Ticket, String, Mono<String>> change) {
        Function<String, Mono<String>> changed = words -> changeTicket(token, ticket -> change.apply(ticket, words));
        return openIfEmergency(token, remark)
                .delayUntil(_ -> changed.apply(remark))
                .switchIfEmpty(openIfPrivate(token, remark, null).delayUntil(_ -> changed.apply("")))
                .switchIfEmpty(Mono.defer(() -> changed.apply(remark)));
    }

    private Mono<String> openIfPrivate(String token, String words, @Nullable Long picture) {
        return Mono.defer(() -> findLinkedTicket(token))
                .flatMap(ticket -> webReports.openIfPrivate(ticket, words, picture))
                .map(apart -> redirectToTicket(links.token(apart), "private"));
    }

    private Mono<String> openIfEmergency(String token, String words) {
        return findLinkedTicket(token)
                .flatMap(ticket -> webReports.openIfEmergency(ticket, words, null))
                .map(emergency -> redirectToTicket(links.token(emergency), "danger"));
    }

    private Mono<String> changeTicket(String token, Function<Ticket, Mono<String>> change) {
        return findLinkedTicket(token).flatMap(change).defaultIfEmpty("").map(said -> redirectToTicket(token, said));
    }

    /**
     * Returns the linked ticket. Returns empty if the link is invalid, the ticket now belongs to another resident, or the
     * resident was erased.
     */
    private Mono<Ticket> findLinkedTicket(String token) {
        return Mono.justOrEmpty(links.ticketOf(token))
                .flatMap(linked -> tickets.byNumber(linked.ticket())
                        .filter(ticket -> ticket.resident().equals(linked.resident()))
                        .filterWhen(ticket -> residents.find(ticket.resident()).map(resident -> !resident.isErased())));
    }

    private static String redirectToTicket(String token, String said) {
        return "redirect:/r/t/" + token + (said.isEmpty() ? "" : "?said=" + said);
    }
}
