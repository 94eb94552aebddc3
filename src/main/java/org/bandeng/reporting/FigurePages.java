package org.bandeng.reporting;

import java.time.Month;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Scope;
import org.bandeng.reporting.Block.Buildings;
import org.bandeng.reporting.Block.Chart;
import org.bandeng.reporting.Block.Table;
import org.bandeng.reporting.Block.Tiles;
import org.bandeng.ticket.search.Figure;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Service;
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
    private final MessageSource messages;

    /** The parts of the page of figures. */
    public record Overview(
            Tiles backlog,
            Tiles totals,
            Chart timeline,
            Table people,
            Buildings buildings,
            Table categories,
            Table grids) {}

    /** What stands above the list of ratings. */
    public record RatingSummary(Tiles totals, Chart spread, Chart trend) {}

    public Mono<Overview> overview(Scope scope, DateRange days, Locale locale) {
        ReportWording words = new ReportWording(messages, locale);
        FigureBlocks blocks = new FigureBlocks(words);
        FigureQuery query = new FigureQuery(days, Map.of(), false);
        return figures.figures(scope, query, days.previous())
                .zipWith(
                        figures.people(scope, query),
                        (found, people) -> new Overview(
                                blocks.backlog(found.total()),
                                blocks.overview(found, words.shared("figures.before")),
                                blocks.timeline(found),
                                blocks.people(people),
                                new Buildings(FigureBlocks.busiest(found, MAX_BUILDINGS).stream()
                                        .map(place -> FigureBlocks.building(place, place.fullName(), found))
                                        .toList()),
                                blocks.categories(found),
                                blocks.grids(found)));
    }

    public Mono<RatingSummary> ratings(Scope scope, FigureQuery query, Locale locale) {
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
                        figures.overTime(scope, query.withDays(whole), unit, Set.of(Figure.RATED, Figure.SATISFIED)))
                .map(found -> new RatingSummary(
                        blocks.ratings(found.getT1(), found.getT2(), words.shared("figures.before")),
                        blocks.spread(found.getT3()),
                        blocks.trend(found.getT4(), unit)));
    }
}
