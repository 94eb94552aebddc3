package org.bandeng.ticket.web;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketChangedException;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.learning.StaffCorrection;
import org.bandeng.ticket.learning.StaffCorrectionRepository;
import org.bandeng.ticket.mention.MentionException;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.bandeng.web.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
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
    private final TicketService service;
    private final TicketRepository tickets;
    private final PlaceRepository places;

    /** The submitted correction and the ticket version that the user saw. */
    record CorrectionForm(
            int version,
            @Nullable String category,
            @Nullable String place,
            @Nullable String name) {}

    /** A correction formatted for display. */
    record CorrectionRow(StaffCorrection lesson, String meaning, String who, String time, String withdrawnBy) {}

    @PostMapping("/inbox/tickets/{number}/category")
    Mono<String> recategorize(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String number,
            @ModelAttribute CorrectionForm right) {
        String category = right.category() == null ? "" : right.category();
        String title = corrections.categories().get(category);
        return title == null
                ? Mono.just(back(number, "category"))
                : redirectAfter(
                        number,
                        ticketActions.recategorize(number(number), right.version(), category, title, user.id()));
    }

    @PostMapping("/inbox/tickets/{number}/place")
    Mono<String> relocate(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String number,
            @ModelAttribute CorrectionForm right,
            Form form) {
        String name = form.optional("name", 100);
        String text = form.text("place", 100);
        return corrections
                .place(text)
                .flatMap(place -> (name.isEmpty() ? Mono.just(true) : corrections.isValidAlias(name, place))
                        .flatMap(fit -> fit
                                ? redirectAfter(
                                        number,
                                        ticketActions.relocate(number(number), right.version(), place, name, user.id()))
                                : Mono.just(back(number, "name"))))
                .switchIfEmpty(
                        name.isEmpty()
                                ? redirectAfter(
                                        number,
                                        ticketActions.refreshPagesAfter(tickets.byNumber(number(number))
                                                .flatMap(ticket -> placeOf(text, ticket))
                                                .flatMap(place -> service.relocate(
                                                        number(number),
                                                        right.version(),
                                                        place.orElse(null),
                                                        text,
                                                        user.id()))))
                                : Mono.just(back(number, "place")))
                .filterWhen(page -> access.canSeeTicket(user, number))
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
            @PathVariable String number,
            @RequestParam(defaultValue = "") String category,
            @RequestParam(defaultValue = "") String place,
            Model model) {
        model.addAttribute("times", times)
                .addAttribute(
                        "assignment",
                        tickets.byNumber(number(number))
                                .flatMap(ticket -> category.isEmpty()
                                        ? placeOf(place, ticket)
                                                .flatMap(id ->
                                                        service.preview(ticket, ticket.category(), id.orElse(null)))
                                        : service.preview(ticket, category, ticket.place())));
        return "ticket/panel :: preview";
    }

    @PostMapping("/inbox/tickets/{number}/summary")
    Mono<String> edit(@PathVariable String number, Form form) {
        return redirectAfter(
                number,
                ticketActions.refreshPagesAfter(service.edit(
                        number(number),
                        form.number("version"),
                        form.text("words", 500),
                        form.user().id())));
    }

    private static Mono<String> redirectAfter(String number, Mono<Ticket> change) {
        return change.map(changed -> back(number, ""))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .onErrorReturn(MentionException.class, back(number, "mention"))
                .onErrorReturn(TicketChangedException.class, back(number, "changed"))
                .onErrorReturn(IllegalTicketActionException.class, back(number, "impossible"));
    }

    /** Returns place suggestions for autocompletion. */
    @GetMapping("/inbox/places")
    Mono<String> places(
            @RequestParam(defaultValue = "") String place, @RequestParam(defaultValue = "") String scope, Model model) {
        return corrections.placesLike(place.isEmpty() ? scope : place).map(names -> {
            model.addAttribute("places", names);
            return "inbox/parts :: place-options";
        });
    }

    @GetMapping("/inbox/lessons")
    String page(@AuthenticationPrincipal StaffUser user, Model model) {
        model.addAttribute("user", user).addAttribute("lessons", staff.names().flatMapMany(names -> places.directory()
                .flatMapMany(directory -> staffCorrections
                        .latest(MAX_CORRECTIONS)
                        .filterWhen(lesson ->
                                access.canSeeTicket(user, lesson.ticket().toString()))
                        .map(lesson -> new CorrectionRow(
                                lesson,
                                lesson.place() == null
                                        ? corrections.categories().getOrDefault(lesson.category(), lesson.category())
                                        : directory.nameOf(lesson.place()),
                                names.getOrDefault(lesson.staff(), ""),
                                times.show(lesson.learnedAt()),
                                names.getOrDefault(lesson.withdrawnBy(), ""))))));
        return "inbox/lessons";
    }

    @PostMapping("/inbox/lessons/{id}/withdraw")
    Mono<String> withdraw(@AuthenticationPrincipal StaffUser user, @PathVariable long id) {
        return staffCorrections
                .latest(MAX_CORRECTIONS)
                .filter(correction -> correction.id() == id)
                .filterWhen(correction ->
                        access.canSeeTicket(user, correction.ticket().toString()))
                .next()
                .flatMap(correction -> ticketActions.withdrawCorrection(id, user.id()))
                .thenReturn("redirect:/inbox/lessons");
    }

    private static TicketNumber number(String number) {
        return TicketNumber.parse(number).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    private static String back(String number, String problem) {
        return "redirect:/inbox/tickets/" + number(number) + (problem.isEmpty() ? "" : "?problem=" + problem);
    }
}
