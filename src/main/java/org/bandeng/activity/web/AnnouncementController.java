package org.bandeng.activity.web;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.activity.Announcements;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceNaming;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.history.Remarks;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.AccountChannels;
import org.bandeng.ui.Form;
import org.bandeng.ui.PlaceChoice;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends, lists and stops plain announcements. */
@Controller
@RequestMapping("/inbox/announcements")
@RequiredArgsConstructor
class AnnouncementController {

    private static final String BACK = "redirect:/inbox/announcements";
    private static final List<Integer> DAYS = List.of(1, 3, 7);

    private final Announcements announcements;
    private final PlaceRepository places;
    private final PlaceNaming names;
    private final AccountChannels account;
    private final Remarks remarks;

    @GetMapping
    String page(Form form, Model model) {
        Flux<Announcements.Reach> latest =
                announcements.latest(form.user().id(), form.scope()).cache();
        model.addAttribute("mayChooseAll", form.scope().isEverywhere())
                .addAttribute("placeNames", names.current())
                .addAttribute("latest", latest)
                .addAttribute(
                        "remarks",
                        latest.concatMap(reach -> remarks.about(
                                                reach.announcement().subject())
                                        .collectList())
                                .collectList())
                .addAttribute("lifetimes", DAYS)
                .addAttribute("onlyReplies", account.onlyReplies());
        return "activity/announcements";
    }

    @PostMapping
    Mono<String> send(Form form, ServerWebExchange exchange) {
        String text = form.text("text", Announcements.LONGEST_TEXT);
        int days = form.number("days");
        ValidationException.require(DAYS.contains(days), "invalid", "days");
        return places.directory()
                .map(directory -> new PlaceChoice(form, directory).outermost())
                .doOnNext(ticked -> AuditLog.setDetail(
                        exchange, ticked.stream().map(Place::fullName).collect(Collectors.joining("、"))))
                .flatMap(ticked -> announcements.send(
                        text, ticked, Duration.ofDays(days), form.user().id()))
                .thenReturn(BACK + "?said=sent");
    }

    @PostMapping("/stop")
    Mono<String> stop(Form form) {
        return announcements
                .stop(form.number("id"), form.user().id(), form.scope())
                .thenReturn(BACK);
    }
}
