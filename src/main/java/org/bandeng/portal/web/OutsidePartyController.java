package org.bandeng.portal.web;

import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.chat.SiteAlarms;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.routing.Referral;
import org.bandeng.ticket.routing.ReferralService;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import reactor.core.publisher.Mono;

/** Serves the page on which an outside party reads a request, answers and reports it done. */
@Controller
@RequestMapping("/r/referrals/{token}")
@RequiredArgsConstructor
class OutsidePartyController {

    private static final String PAGE = "portal/referral";
    private static final int MAX_ANSWER_LENGTH = 500;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("M月d日 HH:mm");

    private final SignedLinkService links;
    private final ReferralService referrals;
    private final SiteAlarms alarms;
    private final PlaceRepository places;
    private final OfficeSettings office;
    private final ChangeFeed live;
    private final Clock clock;

    /** All that the party sees. The place has no room. */
    record View(
            String office, String number, String title, String place, Referral referral, String until, boolean open) {}

    /** The data of the form. */
    record AnswerForm(@Nullable String words, @Nullable String done) {}

    @GetMapping
    Mono<String> page(@PathVariable String token, ServerHttpResponse response, Model model) {
        return Mono.justOrEmpty(links.referralOf(token))
                .flatMap(referrals::find)
                .zipWith(places.directory(), this::view)
                .doOnNext(view -> model.addAttribute("sheet", view).addAttribute("token", token))
                .switchIfEmpty(Mono.fromRunnable(() -> response.setStatusCode(HttpStatus.NOT_FOUND)))
                .thenReturn(PAGE);
    }

    @PostMapping
    Mono<String> answer(
            @PathVariable String token, @ModelAttribute AnswerForm form, ServerHttpResponse response, Model model) {
        String words = Markup.strip(Objects.requireNonNullElse(form.words(), ""))
                .replaceAll("[\\p{Cntrl}&&[^\\n]]", "")
                .strip();
        Mono<String> answered = Mono.defer(() -> save(token, words, form.done() != null, response, model));
        return Mono.justOrEmpty(links.referralOf(token))
                .flatMap(referrals::find)
                .filter(found -> found.referral().takesAnswers())
                .flatMap(found -> alarms.raise(
                        found.ticket(),
                        WebComments.normalize(words),
                        form.done() != null,
                        found.referral().party(),
                        Actor.SYSTEM))
                .doOnNext(alarm -> model.addAttribute("alarm", alarm).addAttribute("next", "/r/referrals/" + token))
                .flatMap(alarm -> answered.thenReturn("portal/alarm"))
                .switchIfEmpty(answered);
    }

    private Mono<String> save(String token, String words, boolean done, ServerHttpResponse response, Model model) {
        if (words.isEmpty() || words.length() > MAX_ANSWER_LENGTH) {
            model.addAttribute("rejected", words);
            return page(token, response, model);
        }
        return Mono.justOrEmpty(links.referralOf(token))
                .flatMap(id -> referrals.answer(id, words, done))
                .delayUntil(ticket -> live.publish(ticket.resident()))
                .map(ticket -> "redirect:/r/referrals/" + token)
                .switchIfEmpty(Mono.defer(() -> page(token, response, model)));
    }

    private View view(ReferralService.Case found, PlaceDirectory directory) {
        Ticket ticket = found.ticket();
        return new View(
                office.office(),
                ticket.number().toString(),
                ticket.title(),
                directory.nameOf(ticket.place()),
                found.referral(),
                found.referral().expiresAt().atZone(clock.getZone()).format(DAY),
                ticket.status().isOpen());
    }
}
