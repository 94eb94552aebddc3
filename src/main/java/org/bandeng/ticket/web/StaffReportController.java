package org.bandeng.ticket.web;

import java.util.Optional;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.mention.Mentions;
import org.bandeng.web.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import reactor.core.publisher.Mono;

/** Lets staff open tickets for callers or for problems they noticed themselves. */
@Controller
@RequiredArgsConstructor
class StaffReportController {

    private static final int MAX_NAME_LENGTH = 20;
    private static final int MAX_TEXT_LENGTH = 500;

    /** Matches seven (local) to fifteen (international) digits, with optional spaces, hyphens or brackets. */
    private static final Pattern TELEPHONE = Pattern.compile("[+(（]?(?:[0-9][- ()（）]*){7,15}");

    private final TicketService ticketService;
    private final TicketActions ticketActions;
    private final TransactionalOperator transaction;
    private final PhoneContacts phoneContacts;
    private final StaffRepository staff;
    private final CorrectionOptions corrections;
    private final AccessService access;

    /** The submitted report form. */
    record Report(
            @Nullable String name,
            @Nullable String phone,
            @Nullable String category,
            @Nullable String place,
            @Nullable String words,
            @Nullable String urgent) {

        private static String text(@Nullable String typed, int longest) {
            String text = typed == null ? "" : typed.strip();
            return text.length() > longest ? text.substring(0, longest) : text;
        }

        String said() {
            return text(words, MAX_TEXT_LENGTH);
        }

        /** Returns the place text. Returns an empty string if it contains a mention, because residents see this text. */
        String where() {
            String typed = text(place, MAX_TEXT_LENGTH);
            return Mentions.containsMention(typed) ? "" : typed;
        }

        String caller() {
            return text(name, MAX_NAME_LENGTH);
        }

        /** Returns whether a phone number was entered but is invalid. */
        boolean hasInvalidPhone() {
            String typed = text(phone, MAX_NAME_LENGTH);
            return !typed.isEmpty() && !TELEPHONE.matcher(typed).matches();
        }

        String digits() {
            return text(phone, MAX_NAME_LENGTH).replaceAll("[^0-9+-]", "");
        }
    }

    @GetMapping("/inbox/report")
    String page(@AuthenticationPrincipal StaffUser user, @RequestParam(defaultValue = "") String problem, Model model) {
        model.addAttribute("user", user);
        model.addAttribute("problem", problem);
        model.addAttribute("report", new Report(null, null, null, null, null, null));
        model.addAttribute("categories", corrections.categories());
        return "ticket/report";
    }

    /** The category and the place that the words of a report suggest; each may be empty. */
    record Suggestion(String category, String place) {}

    @GetMapping("/inbox/report-suggestion")
    @ResponseBody
    Mono<Suggestion> suggest(@RequestParam(defaultValue = "") String words) {
        return corrections
                .resolvePlace(words)
                .map(Place::fullName)
                .defaultIfEmpty("")
                .map(place -> new Suggestion(corrections.categoryOf(words), place));
    }

    /** Opens a ticket. If validation fails, shows the form again with the entered values. */
    @PostMapping("/inbox/report")
    Mono<String> open(@AuthenticationPrincipal StaffUser user, @ModelAttribute("report") Report report, Model model) {
        String category = report.category() == null ? "" : report.category();
        String title = corrections.categories().get(category);
        boolean incomplete =
                title == null || report.said().isEmpty() || report.where().isEmpty();
        if (Mentions.containsMention(report.said())) {
            return Mono.just(showFormAgain(user, "mention", model));
        }
        if (title == null || incomplete || report.hasInvalidPhone()) {
            return Mono.just(showFormAgain(user, incomplete ? "incomplete" : "phone", model));
        }
        return place(user, report)
                .flatMap(place -> ticketActions.refreshPagesAfter(transaction.transactional(reporter(user, report)
                        .flatMap(reporter -> ticketService.open(
                                newTicket(report, title, reporter, place), Actor.staff(user.id()))))))
                .map(ticket -> "redirect:/inbox/tickets/" + ticket.number())
                // Staff may not open a ticket outside their scope.
                .switchIfEmpty(Mono.fromSupplier(() -> showFormAgain(user, "elsewhere", model)));
    }

    /** Opens a ticket on behalf of a resident who reported the problem to staff. */
    @PostMapping("/inbox/residents/{id}/tickets")
    Mono<String> openFor(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, @ModelAttribute("report") Report report) {
        String title = corrections.categories().get(report.category() == null ? "" : report.category());
        if (Mentions.containsMention(report.said())) {
            return Mono.just("redirect:/inbox/residents/%d?problem=mention".formatted(id));
        }
        if (title == null || report.said().isEmpty() || report.where().isEmpty()) {
            return Mono.just("redirect:/inbox/residents/%d?problem=incomplete".formatted(id));
        }
        return place(user, report)
                .flatMap(place -> ticketActions.refreshPagesAfter(ticketService.open(
                        newTicket(report, title, new ResidentId(id), place), Actor.staff(user.id()))))
                .map(ticket -> "redirect:/inbox/tickets/" + ticket.number())
                .defaultIfEmpty("redirect:/inbox/residents/%d?problem=elsewhere".formatted(id));
    }

    /** Looks up the place in the directory. The Mono is empty if the place is outside the user's scope. */
    private Mono<Optional<Place>> place(StaffUser user, Report report) {
        return corrections
                .resolvePlace(report.where())
                .map(Optional::of)
                .defaultIfEmpty(Optional.empty())
                .filterWhen(place -> access.visibilityOf(user)
                        .map(visibility ->
                                visibility.scope().contains(place.map(Place::id).orElse(null))));
    }

    private String showFormAgain(StaffUser user, String problem, Model model) {
        model.addAttribute("user", user);
        model.addAttribute("problem", problem);
        model.addAttribute("categories", corrections.categories());
        return "ticket/report";
    }

    private static NewTicket newTicket(Report report, String title, ResidentId reporter, Optional<Place> place) {
        return new NewTicket(
                reporter,
                String.valueOf(report.category()),
                title,
                report.said(),
                report.said(),
                place.map(Place::id).orElse(null),
                place.map(Place::fullName).orElse(report.where()),
                report.urgent() != null);
    }

    /** Returns the caller, or the staff member if no caller was entered. */
    private Mono<ResidentId> reporter(StaffUser user, Report report) {
        boolean rang = !report.caller().isEmpty() || !report.digits().isEmpty();
        return rang
                ? phoneContacts.add(report.caller(), report.digits())
                : staff.find(user.id())
                        .flatMap(member -> Mono.justOrEmpty(member.weChat()))
                        .switchIfEmpty(Mono.defer(() -> phoneContacts.add(user.displayName(), "")));
    }
}
