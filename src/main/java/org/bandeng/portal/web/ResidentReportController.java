package org.bandeng.portal.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.portal.PictureUploadService;
import org.bandeng.portal.ResidentLoginService;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.chat.WebReports;
import org.jspecify.annotations.Nullable;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Lets residents report a problem on a web page instead of in the chat. */
@Controller
@RequiredArgsConstructor
class ResidentReportController {

    private final ResidentLoginService login;
    private final SignedLinkService links;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final WebReports reports;
    private final PictureUploadService pictures;

    @GetMapping("/r/report")
    Mono<String> page(ServerWebExchange exchange, Model model) {
        return currentResident(exchange)
                .flatMap(resident -> places.directory().map(directory -> {
                    String home = resident.home() == null
                            ? ""
                            : directory
                                    .place(resident.home())
                                    .map(place -> place.fullName() + resident.homeRoom())
                                    .orElse("");
                    model.addAttribute("home", home);
                    model.addAttribute("token", login.formToken(exchange));
                    return "portal/report";
                }))
                .switchIfEmpty(Mono.fromSupplier(() -> loginOrErrorPage(exchange, model)));
    }

    @PostMapping("/r/report")
    Mono<String> report(
            ServerWebExchange exchange,
            @RequestPart(name = "token", required = false) @Nullable String token,
            @RequestPart(name = "text", required = false) @Nullable String text,
            @RequestPart(name = "place", required = false) @Nullable String place,
            @RequestPart(name = "picture", required = false) @Nullable FilePart picture,
            @RequestPart(name = "asked", required = false) @Nullable String asked,
            Model model) {
        String words = WebComments.normalize(text);
        if (words.isEmpty()) {
            return Mono.just("redirect:/r/report?said=nothing");
        }
        String where = WebComments.normalize(place);
        if (!login.matchesFormToken(exchange, token == null ? "" : token)) {
            return Mono.just(redisplayForm("old", words, where, exchange, model));
        }
        return currentResident(exchange)
                .flatMap(resident -> missing(resident, words, where, asked != null)
                        .map(said -> redisplayForm(said, words, where, exchange, model))
                        .switchIfEmpty(Mono.defer(() -> pictures.store(resident.id(), picture)
                                .flatMap(kept -> reports.open(resident, words, where, kept.id())
                                        .map(ticket -> redirectToTicket(ticket, kept.unfit()))))))
                .switchIfEmpty(Mono.fromSupplier(() -> loginOrErrorPage(exchange, model)));
    }

    /** Returns what the form must ask for; empty if nothing. It asks for the estate only once. */
    private Mono<String> missing(Resident resident, String words, String where, boolean estateAsked) {
        return reports.isComplete(resident, words, where)
                .flatMap(complete -> complete
                        ? reports.lacksEstate(resident, words, where)
                                .filter(lacks -> lacks && !estateAsked)
                                .map(lacks -> "no-estate")
                        : Mono.just("nowhere"));
    }

    private String redirectToTicket(Ticket ticket, boolean withoutPicture) {
        String calm = withoutPicture ? "registered-no-picture" : "registered";
        return "redirect:/r/t/" + links.token(ticket) + "?said=" + (ticket.urgent() ? "danger" : calm);
    }

    /** Shows the form again with the entered text. */
    private String redisplayForm(String said, String words, String where, ServerWebExchange exchange, Model model) {
        model.addAttribute("home", where);
        model.addAttribute("words", words);
        model.addAttribute("said", said);
        model.addAttribute("token", login.formToken(exchange));
        return "portal/report";
    }

    /** Starts the login. A logged-in user who is not a known resident gets an error page instead, which avoids a redirect loop. */
    private String loginOrErrorPage(ServerWebExchange exchange, Model model) {
        if (login.currentOpenId(exchange).isEmpty()) {
            return login.redirectToLogin(exchange, 1);
        }
        model.addAttribute("stranger", true);
        return "portal/sorry";
    }

    private Mono<Resident> currentResident(ServerWebExchange exchange) {
        return Mono.justOrEmpty(login.currentOpenId(exchange))
                .flatMap(residents::findByOpenId)
                .filter(resident -> !resident.isErased());
    }
}
