package org.bandeng.reporting.web;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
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
import org.bandeng.reporting.Jurisdiction;
import org.bandeng.reporting.RatingRows;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Selection;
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
                        model.addAttribute("personName", nameOf(form.value(Dimension.PERSON.code()), known.getT2()))))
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

    private static String nameOf(String key, Map<StaffId, String> names) {
        return key.matches("[0-9]{1,18}") ? names.getOrDefault(new StaffId(Long.parseLong(key)), "") : "";
    }

    private Mono<?> fill(
            FigureForm form, TicketVisibility visibility, Map<StaffId, String> names, Locale locale, Model model) {
        FigureQuery query = form.query(times.today());
        Figure figure = form.ratingFigure();
        String mark = query.only()
                .getOrDefault(Dimension.MARK, List.of(figure.code()))
                .getFirst();
        return Mono.zip(figures.jurisdiction(visibility.scope(), query), figures.select(visibility.scope(), query))
                .flatMap(known -> statistics
                        .idsOf(known.getT2(), Set.of(figure))
                        .map(ids -> model.addAttribute("days", query.days())
                                .addAttribute("mark", mark)
                                .addAttribute("part", new PartFilter(known.getT1(), query))
                                .addAttribute("narrowedTo", Narrowing.of(known.getT1(), known.getT2(), names))
                                .addAttribute(
                                        "summary",
                                        pages.ratings(known.getT1(), query.withAnyMark(), form.value("by"), locale))
                                .addAttribute(
                                        "paging", new Paging(query.parameters(Set.of(figure)), form.page(), ids.length))
                                .addAttribute(
                                        "rows",
                                        rows.of(
                                                Arrays.stream(form.shownOf(ids))
                                                        .boxed()
                                                        .toList(),
                                                known.getT2(),
                                                visibility,
                                                locale))));
    }

    @GetMapping("/inbox/figures/ratings.{format:csv|xlsx}")
    Mono<ResponseEntity<Flux<DataBuffer>>> export(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String format,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale) {
        FigureForm form = new FigureForm(parameters);
        FigureQuery query = form.query(times.today());
        Set<Figure> figure = Set.of(form.ratingFigure());
        return access.visibilityOf(user)
                .flatMap(visibility -> figures.jurisdiction(visibility.scope(), query)
                        .zipWith(figures.select(visibility.scope(), query), (reader, selection) -> {
                            Flux<List<List<Object>>> batches = statistics
                                    .idsOf(selection, figure)
                                    .flatMapMany(ids ->
                                            Flux.fromStream(Arrays.stream(ids).boxed()))
                                    .buffer(BATCH_SIZE)
                                    .concatMap(ids -> lines(ids, reader, selection, visibility, locale));
                            return SpreadsheetDownloads.in(format, "ratings", header(reader, locale), batches);
                        }));
    }

    /** Returns the dimensions that have a column, after the others. */
    private static List<Dimension> compared(Jurisdiction reader) {
        return Jurisdiction.DIMENSIONS.stream().filter(reader::compares).toList();
    }

    private List<String> header(Jurisdiction reader, Locale locale) {
        return Stream.concat(COLUMNS.stream(), compared(reader).stream().map(each -> "figures." + each.code()))
                .map(key -> messages.getMessage(key, null, locale))
                .toList();
    }

    private Mono<List<List<Object>>> lines(
            List<Long> ids, Jurisdiction reader, Selection selection, TicketVisibility visibility, Locale locale) {
        return Flux.fromIterable(compared(reader))
                .concatMap(dimension -> statistics
                        .keysOfSurveys(dimension, selection, ids)
                        .<LongFunction<String>>map(
                                keys -> id -> reader.nameOf(dimension, keys.getOrDefault(id, Dimension.NONE))))
                .collectList()
                .flatMap(names -> rows.of(ids, selection, visibility, locale)
                        .map(batch -> batch.stream()
                                .map(row -> Stream.concat(
                                                cells(row).stream(),
                                                names.stream().map(name -> name.apply(row.id())))
                                        .toList())
                                .toList()));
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
