package org.bandeng.inbox.ticket.web;

import java.util.Locale;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.LearnedTurnList;
import org.bandeng.inbox.TicketActions;
import org.bandeng.nlu.Gist;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.staff.StaffCorrection;
import org.bandeng.ticket.staff.StaffCorrectionRepository;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Corrects a ticket's category, place or summary, and lists the learned corrections. */
@Controller
@RequiredArgsConstructor
class CorrectionController {

    private static final int MAX_CORRECTIONS = 200;

    private final TicketActions ticketActions;
    private final AccessService access;
    private final CorrectionOptions corrections;
    private final StaffCorrectionRepository staffCorrections;
    private final StaffRepository staff;
    private final Times times;
    private final TicketCorrections ticketCorrections;
    private final TicketRepository tickets;
    private final PlaceRepository places;
    private final LearnedTurnList learnedTurns;

    /** A correction formatted for display. */
    record CorrectionRow(StaffCorrection correction, String meaning, String who, String time, String withdrawnBy) {}

    @PostMapping("/inbox/tickets/{number}/category")
    Mono<String> recategorize(@PathVariable TicketNumber number, Form form) {
        String category = form.value("category");
        return ticketActions
                .recategorize(
                        number,
                        form.number("version"),
                        category,
                        corrections.titleOf(category),
                        form.user().id())
                .filterWhen(ticket -> access.canSeeTicket(form.user(), number.toString()))
                .map(TicketController::redirectTo)
                .defaultIfEmpty("redirect:/inbox");
    }

    @PostMapping("/inbox/tickets/{number}/place")
    Mono<String> relocate(@PathVariable TicketNumber number, Form form) {
        String alias = form.optional("name", 100);
        String text = form.text("place", 100);
        int version = form.number("version");
        StaffId by = form.user().id();
        Mono<Ticket> toTypedPlace = tickets.byNumber(number)
                .flatMap(ticket -> placeOf(text, ticket))
                .flatMap(place -> ticketCorrections.relocate(number, version, place.orElse(null), text, by))
                .as(ticketActions::refreshPagesAfter);
        return corrections
                .place(text)
                .doOnNext(place -> ValidationException.require(
                        alias.isEmpty() || form.scope().contains(place.id()), "name-area", ""))
                .delayUntil(place -> alias.isEmpty()
                        ? Mono.empty()
                        : corrections
                                .isValidAlias(alias, place)
                                .doOnNext(valid -> ValidationException.require(valid, "name", "")))
                .flatMap(place -> ticketActions.relocate(number, version, place, alias, by))
                .switchIfEmpty(alias.isEmpty() ? toTypedPlace : ValidationException.error("place"))
                .filterWhen(ticket -> access.canSeeTicket(form.user(), number.toString()))
                .map(TicketController::redirectTo)
                .defaultIfEmpty("redirect:/inbox");
    }

    /** Resolves a typed place. An unknown place falls back to the ticket's compound, so the ticket still has an office. */
    private Mono<Optional<PlaceId>> placeOf(String text, Ticket ticket) {
        return corrections
                .resolvePlace(text)
                .switchIfEmpty(places.directory()
                        .flatMap(directory -> Mono.justOrEmpty(Optional.ofNullable(ticket.place())
                                .flatMap(directory::place)
                                .map(directory::compoundOf))))
                .map(Place::id)
                .singleOptional();
    }

    /** Shows the office and the deadline that a correction would lead to. */
    @GetMapping("/inbox/tickets/{number}/preview")
    String preview(
            @PathVariable TicketNumber number,
            @RequestParam(defaultValue = "") String category,
            @RequestParam(defaultValue = "") String place,
            Model model) {
        model.addAttribute(
                "assignment",
                tickets.byNumber(number)
                        .flatMap(ticket -> category.isEmpty()
                                ? placeOf(place, ticket)
                                        .flatMap(id ->
                                                ticketCorrections.preview(ticket, ticket.category(), id.orElse(null)))
                                : ticketCorrections.preview(ticket, category, ticket.place())));
        return "ticket/panel :: preview";
    }

    @PostMapping("/inbox/tickets/{number}/summary")
    Mono<String> edit(@PathVariable TicketNumber number, Form form) {
        return ticketCorrections
                .edit(
                        number,
                        form.number("version"),
                        form.text("words", Ticket.MAX_SUMMARY_LENGTH),
                        form.user().id())
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }

    @PostMapping("/inbox/tickets/{number}/gist")
    Mono<String> editGist(@PathVariable TicketNumber number, Form form) {
        String gist = form.optional("gist", Gist.MAX_LENGTH).replaceAll("\\s+", " ");
        return ticketCorrections
                .editGist(number, form.number("version"), gist, form.user().id())
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }

    @PostMapping("/inbox/tickets/{number}/parking")
    Mono<String> editParking(@PathVariable TicketNumber number, Form form) {
        ParkingDetails typed = new ParkingDetails("plate", "bay", "charger")
                .map(field -> form.optional(field, ParkingDetails.MAX_LENGTH).toUpperCase(Locale.ROOT));
        return ticketCorrections
                .editParking(number, form.number("version"), typed, form.user().id())
                .as(ticketActions::refreshPagesAfter)
                .map(TicketController::redirectTo);
    }

    @GetMapping("/inbox/corrections")
    String page(@AuthenticationPrincipal StaffUser user, Model model) {
        model.addAttribute(
                "corrections",
                staff.names()
                        .flatMapMany(names -> places.directory()
                                .flatMapMany(directory -> staffCorrections
                                        .latest(MAX_CORRECTIONS)
                                        .filterWhen(correction -> access.canSeeTicket(
                                                user, correction.ticket().toString()))
                                        .map(correction -> new CorrectionRow(
                                                correction,
                                                correction.place() == null
                                                        ? corrections
                                                                .categories()
                                                                .getOrDefault(
                                                                        correction.category(), correction.category())
                                                        : directory.nameOf(correction.place()),
                                                names.getOrDefault(correction.staff(), ""),
                                                times.show(correction.learnedAt()),
                                                names.getOrDefault(correction.withdrawnBy(), ""))))));
        model.addAttribute("turns", learnedTurns.visibleTo(user))
                .addAttribute(
                        "exportable",
                        access.visibilityOf(user)
                                .map(visibility -> visibility.scope().isUnrestricted()));
        return "inbox/corrections";
    }

    @PostMapping("/inbox/corrections/{id}/withdraw")
    Mono<String> withdraw(@AuthenticationPrincipal StaffUser user, @PathVariable long id) {
        return staffCorrections
                .latest(MAX_CORRECTIONS)
                .filter(correction -> correction.id() == id)
                .filterWhen(correction ->
                        access.canSeeTicket(user, correction.ticket().toString()))
                .next()
                .flatMap(correction -> ticketActions.withdrawCorrection(id, user.id()))
                .thenReturn("redirect:/inbox/corrections");
    }
}
