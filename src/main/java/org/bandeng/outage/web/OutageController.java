package org.bandeng.outage.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.notification.NotificationService;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageNotices;
import org.bandeng.outage.OutageNotifications;
import org.bandeng.outage.OutageRepository;
import org.bandeng.outage.OutageService;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** The pages of an outage. Staff see one that touches their scope, and change one that lies within it. */
@Controller
@RequiredArgsConstructor
class OutageController {

    private static final String PAGE = "/inbox/outages/{id:[0-9]{1,18}}";

    private final OutageService service;
    private final OutageRepository outages;
    private final OutageNotices notices;
    private final NotificationService notifications;
    private final OutageNotifications residents;
    private final HouseholdService households;
    private final PlaceRepository places;
    private final PublicAddress address;
    private final OfficeSettings community;
    private final Times times;

    @GetMapping(PAGE)
    Mono<String> page(@PathVariable long id, @RequestParam(defaultValue = "0") int refreshed, Form form, Model model) {
        return places.directory()
                .flatMap(directory -> show(id, form, directory, model).map(outage -> {
                    boolean editable = form.user().isDispatcher()
                            && outage.terms().isWithin(form.scope())
                            && outage.isChangeableAt(times.now());
                    model.addAttribute("editable", editable)
                            .addAttribute("refreshed", refreshed)
                            .addAttribute("outageForm", new OutageForm(form, directory, times, outage.terms()))
                            .addAttribute("text", notifications.text(notices.notice("outage-announced", outage)))
                            .addAttribute("publicAddress", address.get().orElse(null));
                    return "activity/outage";
                }));
    }

    @GetMapping(PAGE + "/doors")
    Mono<String> doors(@PathVariable long id, Form form, Model model) {
        return places.directory()
                .flatMap(directory -> show(id, form, directory, model).map(outage -> {
                    Scope area = outage.terms().area(directory, form.scope());
                    List<Place> doors = directory.places().stream()
                            .filter(place -> area.contains(place.id()) && FlatAddress.isDoor(place, directory))
                            .toList();
                    model.addAttribute("directory", directory).addAttribute("doors", doors);
                    return "activity/outage-doors";
                }));
    }

    /** The poster is public, so that its link can go into the residents' chat group. */
    @GetMapping("/r/outages/{id:[0-9]{1,18}}")
    Mono<String> poster(@PathVariable long id, Model model) {
        return outages.find(id).switchIfEmpty(notFound()).map(outage -> {
            model.addAttribute("community", outage.sender().isEmpty() ? community.name() : outage.sender())
                    .addAttribute("stage", outage.stageAt(times.now()).name())
                    .addAttribute(
                            "facts", notices.notice("outage-announced", outage).facts());
            return "activity/outage-poster";
        });
    }

    @PostMapping(PAGE + "/change")
    Mono<String> change(@PathVariable long id, Form form) {
        return back(own(id, form)
                .then(places.directory())
                .map(directory -> new OutageForm(form, directory, times, null).read())
                .flatMap(terms -> service.change(id, terms)));
    }

    @PostMapping(PAGE + "/restore")
    Mono<String> restore(@PathVariable long id, Form form) {
        return back(own(id, form).flatMap(outage -> service.restore(id)));
    }

    @PostMapping(PAGE + "/cancel")
    Mono<String> cancel(@PathVariable long id, Form form) {
        return back(own(id, form).flatMap(outage -> service.cancel(id, form.optional("reason", 100))));
    }

    private Mono<Outage> show(long id, Form form, PlaceDirectory directory, Model model) {
        return outages.find(id)
                .filter(outage -> outage.terms().isSeenFrom(form.scope(), directory))
                .switchIfEmpty(notFound())
                .doOnNext(outage -> model.addAttribute("outage", outage)
                        .addAttribute("stage", outage.stageAt(times.now()).name())
                        .addAttribute("when", notices.time(outage.terms()))
                        .addAttribute("reach", reach(outage, outage.terms().area(directory, form.scope()))));
    }

    private Mono<OutageReach> reach(Outage outage, Scope area) {
        return Mono.zip(
                residents.knowledgeOf(outage),
                households.browse(area),
                (known, homes) ->
                        OutageReach.of(known, outage.isCurrentAt(times.now()), homes.all(), homes.unmatched()));
    }

    private Mono<Outage> own(long id, Form form) {
        return outages.find(id)
                .filter(outage -> outage.terms().isWithin(form.scope()))
                .switchIfEmpty(notFound());
    }

    private static Mono<Outage> notFound() {
        return Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    private static Mono<String> back(Mono<Outage> work) {
        return work.map(outage -> "redirect:/inbox/outages/" + outage.id());
    }
}
