package org.bandeng.inbox.ticket.web;

import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.SearchText;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketGists;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TypedPlace;
import org.bandeng.ticket.issue.OpenDuplicates;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Form;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Offers the open tickets that a new report may join, or that a ticket may be merged with. */
@Controller
@RequiredArgsConstructor
class DuplicateController {

    private static final int MAX_DUPLICATES = 3;
    private static final int MAX_OPTIONS = 20;
    private static final int MAX_TEXT_LENGTH = 500;

    private final OpenDuplicates duplicates;
    private final TicketRepository tickets;
    private final TicketQueries lists;
    private final TicketGists gists;
    private final AccessService access;
    private final StaffRepository staff;
    private final PlaceRepository places;
    private final CorrectionOptions corrections;
    private final PublishedDialogs dialogs;

    /** An open ticket in a few words. Its owner is the assignee, or else the office. */
    record Offer(Ticket ticket, String gist, String owner) {}

    /** It is a POST, so that a caller's words stay out of a proxy's log. */
    @PostMapping("/inbox/report-duplicates")
    Mono<String> ofReport(Form form, Model model) {
        String words = Excerpt.start(form.value("words"), MAX_TEXT_LENGTH);
        // An alarm is always registered by itself, so that nothing delays it.
        Flux<Ticket> found = words.isEmpty() || form.has("urgent")
                ? Flux.empty()
                : places.directory().flatMapMany(directory -> duplicates.of(report(words, form, directory), directory));
        return offers(form.user(), found, MAX_DUPLICATES)
                .doOnNext(offers -> model.addAttribute("offers", offers))
                .thenReturn("ticket/duplicates :: of-report");
    }

    private OpenDuplicates.Report report(String words, Form form, PlaceDirectory directory) {
        DialogRelease release = dialogs.release();
        String typed = form.has("place")
                ? Excerpt.start(form.value("place"), MAX_TEXT_LENGTH)
                : TypedPlace.suggestion(words, release, directory);
        Place estate = TypedPlace.estateIn(words, release, directory, null);
        TypedPlace place = TypedPlace.read(typed, release, directory, estate);
        List<Place> meant = Optional.ofNullable(place.id())
                .flatMap(directory::place)
                .map(List::of)
                .orElseGet(() -> release.placeIn(typed, directory, estate).places());
        return new OpenDuplicates.Report(
                form.has("category") ? form.value("category") : corrections.categoryOf(words),
                words,
                meant,
                place.text());
    }

    /** Answers a picker. Without a text, the likely duplicates come first. */
    @GetMapping("/inbox/tickets/{number}/others")
    Mono<String> others(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable TicketNumber number,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "OPEN") TicketFilter.View view,
            Model model) {
        String words = SearchText.normalize(Excerpt.start(text, MAX_TEXT_LENGTH));
        Flux<Ticket> likely =
                tickets.byNumber(number).filter(_ -> words.isEmpty()).flatMapMany(this::duplicatesOf);
        Flux<Ticket> matching = access.visibilityOf(user)
                .flatMap(visibility ->
                        lists.page(TicketFilter.in(view, visibility).withText(words), null, MAX_OPTIONS))
                .flatMapIterable(TicketQueries.Page::tickets);
        Flux<Ticket> others = likely.concatWith(matching)
                .filter(other -> !other.number().equals(number))
                .distinct(Ticket::id);
        return offers(user, others, MAX_OPTIONS)
                .doOnNext(offers -> model.addAttribute("offers", offers))
                .thenReturn("ticket/duplicates :: options");
    }

    private Flux<Ticket> duplicatesOf(Ticket ticket) {
        return places.directory().flatMapMany(directory -> {
            List<Place> place = Optional.ofNullable(ticket.place()).flatMap(directory::place).stream()
                    .toList();
            return duplicates.of(
                    new OpenDuplicates.Report(ticket.category(), ticket.summary(), place, ticket.placeText()),
                    directory);
        });
    }

    private Mono<List<Offer>> offers(StaffUser user, Flux<Ticket> found, int limit) {
        return access.visibilityOf(user)
                .flatMapMany(visibility -> found.filter(visibility::covers).map(visibility::mask))
                .take(limit)
                .collectList()
                .zipWith(
                        staff.names(),
                        (seen, names) -> seen.stream()
                                .map(ticket -> new Offer(
                                        ticket,
                                        gists.of(ticket),
                                        Optional.ofNullable(ticket.assignee())
                                                .map(names::get)
                                                .orElse(ticket.office())))
                                .toList());
    }
}
