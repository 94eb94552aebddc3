package org.bandeng.reporting.web;

import java.time.Instant;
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
import org.bandeng.reporting.FigurePages;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.FiguresService;
import org.bandeng.reporting.Jurisdiction;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ui.Times;
import org.springframework.context.MessageSource;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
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
    private final MessageSource messages;
    private final Times times;

    @GetMapping("/inbox/figures")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale,
            Model model) {
        FigureForm form = new FigureForm(parameters);
        model.addAttribute("form", form)
                .addAttribute("first", form.value("from"))
                .addAttribute("last", form.value("until"));
        return Mono.fromSupplier(() -> form.partQuery(form.days(times.today())))
                .flatMap(query -> reader(user, query)
                        .map(reader -> model.addAttribute("days", query.days())
                                .addAttribute("part", new PartFilter(reader, query))
                                .addAttribute("overview", pages.overview(reader, query, form.value("by"), locale))))
                .doOnError(ValidationException.class, refused -> model.addAttribute("refusal", refused.code()))
                .onErrorComplete(ValidationException.class)
                .thenReturn("inbox/figures");
    }

    /** Exports the rows of the communities, companies and estates. */
    @GetMapping("/inbox/figures/comparison.{format:csv|xlsx}")
    Mono<ResponseEntity<Flux<DataBuffer>>> export(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String format,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale) {
        FigureForm form = new FigureForm(parameters);
        FigureQuery query = form.partQuery(form.days(times.today()));
        return reader(user, query)
                .map(reader -> SpreadsheetDownloads.in(
                        format,
                        "comparison",
                        pages.comparisonHeader(locale),
                        pages.comparisonRows(reader, query, locale)));
    }

    @ExceptionHandler
    ResponseEntity<String> refused(ValidationException problem, Locale locale) {
        return SpreadsheetDownloads.refusal(messages.getMessage("rejected." + problem.code(), null, locale));
    }

    private Mono<Jurisdiction> reader(StaffUser user, FigureQuery query) {
        return access.visibilityOf(user).flatMap(visibility -> figures.jurisdiction(visibility.scope(), query));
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
        return Mono.zip(
                        figures.jurisdiction(visibility.scope(), query),
                        figures.select(visibility.scope(), query),
                        staff.names())
                .flatMap(known -> {
                    Selection selection = known.getT2();
                    return statistics
                            .idsOf(selection, counted)
                            .map(ids -> model.addAttribute("days", query.days())
                                    .addAttribute("counted", counted)
                                    .addAttribute("ofCompany", query.isOfCompanies())
                                    .addAttribute("missed", missedAt(selection, counted, form.shownOf(ids)))
                                    .addAttribute("narrowedTo", Narrowing.of(known.getT1(), selection, known.getT3()))
                                    .addAttribute(
                                            "paging", new Paging(query.parameters(counted), form.page(), ids.length))
                                    .addAttribute(
                                            "rows", rows(form.shownOf(ids), selection, visibility, known.getT3())));
                });
    }

    /** A person or a company may have got a ticket that was late already. Empty if the list is about neither. */
    private Mono<Map<TicketId, Instant>> missedAt(Selection selection, Set<Figure> counted, long[] ids) {
        if (counted.contains(Figure.MISSED)) {
            return statistics.missedAt(selection, Figure.MISSED, ids);
        }
        return counted.contains(Figure.LATE) && selection.isOfCompanies()
                ? statistics.missedAt(selection, Figure.LATE, ids)
                : Mono.empty();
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
