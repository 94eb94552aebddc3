package org.bandeng.activity.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ui.Poster;
import org.bandeng.wechat.TemporaryQrCodes;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** The public poster of an activity. Works have none, because they may name a neighbour's flat. */
@Controller
@RequiredArgsConstructor
class ActivityPosterController {

    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final TemporaryQrCodes codes;
    private final OfficeSettings community;
    private final OrganisationRepository organisations;

    @GetMapping("/r/activities/{id:[0-9]{1,18}}")
    Mono<String> poster(@PathVariable long id, Model model) {
        return activities
                .find(id)
                .filter(activity -> activity.kind() != Activity.Kind.WORKS)
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .zipWhen(activity -> organisations.senderOf(activity.organizerId()), (activity, sender) -> {
                    model.addAttribute("community", sender.isEmpty() ? community.name() : sender)
                            .addAttribute("poster", activity.isOpen() ? posterOf(activity) : Mono.empty());
                    return "ui/poster";
                });
    }

    private Mono<Poster> posterOf(Activity activity) {
        Poster poster = new Poster(
                PersonalData.mask(activity.title()),
                notices.time(activity) + "\n" + activity.venue(),
                PersonalData.mask(activity.description()),
                "活动",
                null);
        return codes.forPoster(ActivityNotices.POSTER + ":" + activity.id())
                .map(code -> poster.withCode(Poster.Code.of(code.url(), code.validUntil())))
                .defaultIfEmpty(poster);
    }
}
