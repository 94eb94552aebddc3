package org.bandeng.reporting.web;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.reporting.DateRange;
import org.bandeng.reporting.FigurePages;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.FiguresService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ui.Times;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** 数字: shows statistics for a date range, and the tickets behind each count. */
@Controller
@RequiredArgsConstructor
class StatisticsController {

    private final FigurePages pages;
    private final FiguresService figures;
    private final TicketStatistics statistics;
    private final TicketQueries tickets;
    private final AccessService access;
    private final StaffRepository staff;
    private final Times times;

    @GetMapping("/inbox/figures")
    String page(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam(defaultValue = "") String from,
            @RequestParam(defaultValue = "") String until,
            Locale locale,
            Model model) {
        try {
            DateRange days = DateRange.forStatistics(from, until, times.today());
            model.addAttribute("days", days)
                    .addAttribute(
                            "overview",
                            access.visibilityOf(user)
                                    .flatMap(visibility -> pages.overview(visibility.scope(), days, locale)));
        } catch (ValidationException refused) {
            model.addAttribute("first", from).addAttribute("last", until).addAttribute("refusal", refused.code());
        }
        return "inbox/figures";
    }

    /**
     * A row of the list behind a count.
     *
     * @param ticket as the reader may see it
     * @param assignee empty if it has none
     */
    record Row(Ticket ticket, String category, String assignee, TicketQueries.Details details) {}

    @GetMapping("/inbox/figures/tickets")
    Mono<String> tickets(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam MultiValueMap<String, String> parameters,
            Model model) {
        FigureForm form = new FigureForm(parameters);
        return access.visibilityOf(user)
                .flatMap(visibility -> list(form, visibility, model))
                .doOnError(ValidationException.class, refused -> model.addAttribute("refusal", refused.code()))
                .onErrorComplete(ValidationException.class)
                .thenReturn("inbox/figure-tickets");
    }

    private Mono<?> list(FigureForm form, TicketVisibility visibility, Model model) {
        FigureQuery query = form.query(times.today());
        Set<Figure> counted = form.ticketFigures();
        return figures.select(visibility.scope(), query)
                .flatMap(selection -> statistics
                        .idsOf(selection, counted)
                        .zipWith(staff.names())
                        .map(found -> model.addAttribute("days", query.days())
                                .addAttribute("counted", counted)
                                .addAttribute(
                                        "missed",
                                        counted.contains(Figure.MISSED)
                                                ? statistics.missedAt(selection, form.shownOf(found.getT1()))
                                                : Mono.empty())
                                .addAttribute("narrowedTo", Narrowing.of(selection, found.getT2()))
                                .addAttribute(
                                        "paging",
                                        new Paging(query.parameters(counted), form.page(), found.getT1().length))
                                .addAttribute(
                                        "rows",
                                        rows(form.shownOf(found.getT1()), selection, visibility, found.getT2()))));
    }

    private Mono<List<Row>> rows(
            long[] ids, Selection selection, TicketVisibility visibility, Map<StaffId, String> names) {
        return tickets.inBatches(ids, visibility)
                .concatMap(batch -> tickets.details(batch)
                        .collectMap(TicketQueries.Details::id)
                        .flatMapIterable(details -> batch.stream()
                                .map(ticket -> new Row(
                                        visibility.mask(ticket),
                                        selection.titles().getOrDefault(ticket.category(), ticket.title()),
                                        Optional.ofNullable(ticket.assignee())
                                                .map(names::get)
                                                .orElse(""),
                                        Objects.requireNonNull(details.get(ticket.id()))))
                                .toList()))
                .collectList();
    }
}
