package org.bandeng.reporting.web;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Script;
import org.bandeng.inbox.AccessService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.reporting.FigurePages;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.FiguresService;
import org.bandeng.reporting.RatingRows;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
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

/** 居民评价: shows and exports the ratings of a date range. */
@Controller
@RequiredArgsConstructor
class RatingsController {

    private static final List<String> COLUMNS = List.of(
            "export.number",
            "export.category",
            "export.place",
            "export.summary",
            "ratings.asked-at",
            "ratings.answered-at",
            "export.mark",
            "ratings.remark",
            "ticket.assignee",
            "ratings.sequel");

    private static final int BATCH_SIZE = 500;

    private final FigurePages pages;
    private final FiguresService figures;
    private final TicketStatistics statistics;
    private final RatingRows rows;
    private final AccessService access;
    private final StaffRepository staff;
    private final PublishedDialogs dialogs;
    private final MessageSource messages;
    private final Times times;

    @GetMapping("/inbox/figures/ratings")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale,
            Model model) {
        FigureForm form = new FigureForm(parameters);
        model.addAttribute("form", form)
                .addAttribute("first", form.value("from"))
                .addAttribute("last", form.value("until"))
                .addAttribute("categories", categories(form.value(Dimension.CATEGORY.code())));
        return Mono.zip(access.visibilityOf(user), staff.names())
                .flatMap(known -> fill(
                        form,
                        known.getT1(),
                        known.getT2(),
                        locale,
                        model.addAttribute("people", new TreeMap<>(keyed(known.getT2())))))
                .doOnError(ValidationException.class, refused -> model.addAttribute("refusal", refused.code()))
                .onErrorComplete(ValidationException.class)
                .thenReturn("inbox/ratings");
    }

    /** A link may name the category of a script that has been deleted. */
    private List<String> categories(String chosen) {
        return Stream.concat(
                        dialogs.scripts().all().stream()
                                .filter(Script::opensTicket)
                                .map(Script::title),
                        Stream.of(chosen).filter(title -> !title.isEmpty() && !title.equals(Dimension.NONE)))
                .distinct()
                .toList();
    }

    private static Map<Long, String> keyed(Map<StaffId, String> names) {
        return names.entrySet().stream()
                .collect(Collectors.toMap(each -> each.getKey().value(), Map.Entry::getValue));
    }

    private Mono<?> fill(
            FigureForm form, TicketVisibility visibility, Map<StaffId, String> names, Locale locale, Model model) {
        FigureQuery query = form.query(times.today());
        Figure figure = form.ratingFigure();
        return figures.select(visibility.scope(), query)
                .flatMap(selection -> statistics
                        .idsOf(selection, Set.of(figure))
                        .map(ids -> model.addAttribute("days", query.days())
                                .addAttribute(
                                        "mark",
                                        query.only()
                                                .getOrDefault(Dimension.MARK, List.of(figure.code()))
                                                .get(0))
                                .addAttribute("narrowedTo", Narrowing.of(selection, names))
                                .addAttribute("summary", pages.ratings(visibility.scope(), query.withAnyMark(), locale))
                                .addAttribute(
                                        "paging", new Paging(query.parameters(Set.of(figure)), form.page(), ids.length))
                                .addAttribute(
                                        "rows",
                                        rows.of(
                                                Arrays.stream(form.shownOf(ids))
                                                        .boxed()
                                                        .toList(),
                                                selection,
                                                visibility,
                                                locale))));
    }

    @GetMapping("/inbox/figures/ratings.{format:csv|xlsx}")
    ResponseEntity<Flux<DataBuffer>> export(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String format,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale) {
        FigureForm form = new FigureForm(parameters);
        FigureQuery query = form.query(times.today());
        Set<Figure> figure = Set.of(form.ratingFigure());
        Flux<List<List<Object>>> batches = access.visibilityOf(user)
                .flatMapMany(visibility -> figures.select(visibility.scope(), query)
                        .flatMapMany(selection -> statistics
                                .idsOf(selection, figure)
                                .flatMapMany(ids ->
                                        Flux.fromStream(Arrays.stream(ids).boxed()))
                                .buffer(BATCH_SIZE)
                                .concatMap(ids -> rows.of(ids, selection, visibility, locale))))
                .map(batch -> batch.stream().map(this::cells).toList());
        List<String> header = COLUMNS.stream()
                .map(key -> messages.getMessage(key, null, locale))
                .toList();
        return format.equals("csv")
                ? SpreadsheetDownloads.csv("ratings", header, batches)
                : SpreadsheetDownloads.xlsx("ratings", header, batches);
    }

    private List<Object> cells(RatingRows.Row row) {
        return List.of(
                row.number().value(),
                row.category(),
                row.place(),
                row.gist(),
                times.local(row.askedAt()),
                Optional.ofNullable(row.answeredAt()).<Object>map(times::local).orElse(""),
                Objects.<Object>requireNonNullElse(row.mark(), ""),
                row.remark(),
                row.resolver(),
                String.join(" → ", row.sequel()));
    }

    @ExceptionHandler
    ResponseEntity<String> refused(ValidationException problem, Locale locale) {
        return SpreadsheetDownloads.refusal(messages.getMessage("rejected." + problem.code(), null, locale));
    }
}
