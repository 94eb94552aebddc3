package org.bandeng.reporting;

import java.time.Month;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Scope;
import org.bandeng.data.Coded;
import org.bandeng.reporting.Block.Buildings;
import org.bandeng.reporting.Block.Chart;
import org.bandeng.reporting.Block.Table;
import org.bandeng.reporting.Block.Tiles;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Puts the page of figures and the top of the page of ratings together. */
@Service
@RequiredArgsConstructor
public class FigurePages {

    private static final int MAX_BUILDINGS = 60;

    /** The trend reaches back this far however short the period is, because one bar shows none. */
    private static final int MIN_TREND_MONTHS = 6;

    private static final int MAX_TREND_MONTHS = 24;

    private final FiguresService figures;
    private final ComparisonService comparisons;
    private final MessageSource messages;

    /**
     * The parts of the page of figures.
     *
     * @param comparison null if there is nothing to compare
     * @param gridsLeftOut whether there are too many grids to list unasked
     */
    public record Overview(
            Tiles backlog,
            Tiles totals,
            List<Block.Cell> outliers,
            @Nullable Compared comparison,
            Chart timeline,
            Table people,
            Buildings buildings,
            Table categories,
            Table grids,
            boolean gridsLeftOut) {}

    /** What stands above the list of ratings. */
    public record RatingSummary(
            Tiles totals,
            Chart spread,
            Chart trend,
            @Nullable Compared comparison) {}

    /**
     * The table of the communities, of the companies or of the estates.
     *
     * @param offered the kinds that the reader can compare, with this one
     * @param explanation what a row counts
     */
    public record Compared(Dimension dimension, List<Dimension> offered, String explanation, Table table) {}

    /**
     * Returns the page of figures.
     *
     * @param by the code of the kind to compare, or of the grids; any other text for the usual one
     */
    public Mono<Overview> overview(Jurisdiction reader, FigureQuery query, String by, Locale locale) {
        ReportWording words = new ReportWording(messages, locale);
        FigureBlocks blocks = new FigureBlocks(words);
        boolean withGrids = by.equals(Dimension.GRID.code()) || !reader.hasManyGrids(query);
        int buildings = reader.hasSeveralEstates() ? ReportPlaces.MAX_OF_SEVERAL_ESTATES : MAX_BUILDINGS;
        return Mono.zip(
                        figures.figures(reader.scope(), query, query.days().previous(), withGrids),
                        figures.people(reader.scope(), query),
                        compared(reader, query, by, ComparisonService.WORK, words, ComparisonTables::work))
                .map(parts -> {
                    Figures found = parts.getT1();
                    return new Overview(
                            blocks.backlog(found.total()),
                            blocks.overview(found, words.shared("figures.before")),
                            new Outliers(words).in(found, parts.getT2()),
                            parts.getT3().orElse(null),
                            blocks.timeline(found),
                            blocks.people(parts.getT2()),
                            FigureBlocks.busiestBuildings(found, buildings),
                            blocks.categories(found),
                            blocks.grids(found),
                            !withGrids);
                });
    }

    /** A page shows one kind at a time, and at first the companies, which hold most tickets. */
    private Mono<Optional<Compared>> compared(
            Jurisdiction reader,
            FigureQuery query,
            String by,
            Set<Figure> wanted,
            ReportWording words,
            Function<ComparisonTables, Table> layout) {
        List<Dimension> offered = reader.comparedIn(query);
        return Mono.justOrEmpty(Stream.of(
                                Coded.find(Dimension.class, by).stream(),
                                Stream.of(Dimension.COMPANY),
                                offered.stream())
                        .flatMap(candidates -> candidates)
                        .filter(offered::contains)
                        .findFirst())
                .flatMap(dimension -> comparisons.of(dimension, reader, query, wanted))
                .map(found -> {
                    ComparisonTables tables = new ComparisonTables(found, words);
                    return new Compared(found.dimension(), offered, tables.explanation(), layout.apply(tables));
                })
                .singleOptional();
    }

    /** Returns the headings of {@link #comparisonRows}. */
    public List<String> comparisonHeader(Locale locale) {
        return ComparisonTables.SHEET_COLUMNS.stream()
                .map(key -> messages.getMessage(key, null, locale))
                .toList();
    }

    /** Returns the rows of each comparison on the page of figures, for a spreadsheet. */
    public Flux<List<List<Object>>> comparisonRows(Jurisdiction reader, FigureQuery query, Locale locale) {
        return comparisons
                .all(reader, query, ComparisonService.WORK)
                .map(each -> new ComparisonTables(each, new ReportWording(messages, locale)).sheet());
    }

    public Mono<RatingSummary> ratings(Jurisdiction reader, FigureQuery query, String by, Locale locale) {
        Scope scope = reader.scope();
        ReportWording words = new ReportWording(messages, locale);
        FigureBlocks blocks = new FigureBlocks(words);
        YearMonth last = YearMonth.from(query.days().last());
        YearMonth first =
                Collections.min(List.of(YearMonth.from(query.days().first()), last.minusMonths(MIN_TREND_MONTHS - 1)));
        ChronoUnit unit = first.plusMonths(MAX_TREND_MONTHS).isAfter(last) ? ChronoUnit.MONTHS : ChronoUnit.YEARS;
        DateRange whole = unit == ChronoUnit.MONTHS
                ? new DateRange(first.atDay(1), last.atEndOfMonth())
                : new DateRange(
                        first.withMonth(1).atDay(1),
                        last.withMonth(Month.DECEMBER.getValue()).atEndOfMonth());
        return Mono.zip(
                        figures.ratings(scope, query),
                        figures.ratings(scope, query.withDays(query.days().previous())),
                        figures.marks(scope, query),
                        figures.overTime(scope, query.withDays(whole), unit, Set.of(Figure.RATED, Figure.SATISFIED)),
                        compared(reader, query, by, ComparisonService.RATINGS, words, ComparisonTables::ratings))
                .map(found -> new RatingSummary(
                        blocks.ratings(found.getT1(), found.getT2(), words.shared("figures.before")),
                        blocks.spread(found.getT3()),
                        blocks.trend(found.getT4(), unit),
                        found.getT5().orElse(null)));
    }
}
