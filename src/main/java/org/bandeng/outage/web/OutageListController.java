package org.bandeng.outage.web;

import java.util.List;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Audience;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.Utility;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.Households;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.Channel;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.outage.Outage;
import org.bandeng.outage.OutageNews;
import org.bandeng.outage.OutageNotices;
import org.bandeng.outage.OutageRepository;
import org.bandeng.outage.OutageService;
import org.bandeng.outage.OutageSuggestions;
import org.bandeng.ui.Form;
import org.bandeng.ui.PlaceChoice;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists outages and announces new ones. */
@Controller
@RequestMapping("/inbox/outages")
@RequiredArgsConstructor
class OutageListController {

    private final OutageService service;
    private final OutageRepository outages;
    private final OutageNotices notices;
    private final OutageSuggestions suggestions;
    private final PlaceRepository places;
    private final HouseholdService households;
    private final Audience audience;
    private final AccountChannels account;
    private final NoticeTemplates templates;
    private final Times times;

    /** A page's expression cannot go through the homes of a whole town. */
    record HomeCount(int all, long inWeChat) {
        static HomeCount of(Households households) {
            List<Household> homes = households.all();
            return new HomeCount(
                    homes.size(), homes.stream().filter(Household::isInWeChat).count());
        }
    }

    @GetMapping
    Mono<String> list(Form form, @RequestParam MultiValueMap<String, String> query, Model model) {
        Form filled = withFields(form, query);
        return places.directory().map(directory -> {
            model.addAttribute(
                            "outages",
                            outages.latest().filter(outage -> outage.terms().isSeenFrom(form.scope(), directory)))
                    .addAttribute("outageForm", new OutageForm(filled, directory, times, null))
                    .addAttribute("utilities", List.of(Utility.values()))
                    .addAttribute("notices", notices)
                    .addAttribute("now", times.now())
                    .addAttribute("suggestions", suggestionsFor(form));
            return "activity/outages";
        });
    }

    @PostMapping
    Mono<String> announce(Form form) {
        return places.directory()
                .map(directory -> new OutageForm(form, directory, times, null).read())
                .flatMap(terms -> service.announce(terms, form.user().id()))
                .map(outage -> "redirect:/inbox/outages/" + outage.id());
    }

    /** Says how many homes the ticked places have, and whom this account can reach there. */
    @GetMapping("/reach")
    Mono<String> reach(Form form, @RequestParam MultiValueMap<String, String> query, Model model) {
        Form filled = withFields(form, query);
        if (filled.numbers("places").isEmpty()) {
            return Mono.just("activity/outage-parts :: no-places");
        }
        return places.directory().map(directory -> {
            List<PlaceId> ticked = new PlaceChoice(filled, directory).places();
            Scope area = Outage.areaOf(ticked, directory, form.scope());
            model.addAttribute("followers", audience.in(ticked, directory).map(Set::size))
                    .addAttribute("homes", households.browse(area).map(HomeCount::of))
                    .addAttribute("delivery", delivery());
            return "activity/outage-parts :: reach";
        });
    }

    /** Renders the hints that the inbox loads, so that it need not know of outages. */
    @GetMapping("/suggestions")
    String suggestions(Form form, Model model) {
        model.addAttribute("suggestions", suggestionsFor(form));
        return "activity/outage-parts :: suggestions";
    }

    private Flux<OutageSuggestions.Suggestion> suggestionsFor(Form form) {
        return form.user().isDispatcher() ? suggestions.within(form.scope()) : Flux.empty();
    }

    private String delivery() {
        if (account.onlyReplies()) {
            return "replies";
        }
        boolean template = account.offers(Channel.TEMPLATE)
                && templates.routesFor(OutageNews.ANNOUNCED.notice()).stream()
                        .anyMatch(route -> route.channel() == Channel.TEMPLATE);
        return template ? "all" : "recent";
    }

    private static Form withFields(Form form, MultiValueMap<String, String> fields) {
        return new Form(fields, form.user(), form.scope(), form.placeReader());
    }
}
