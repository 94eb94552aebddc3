package org.bandeng.reporting;

import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Organisations;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.PlaceKeys;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ticket.search.Totals;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts the figures of each community, company and estate. */
@Service
@RequiredArgsConstructor
class ComparisonService {

    static final Set<Figure> WORK = Set.of(
            Figure.OPENED,
            Figure.FINISHED,
            Figure.ON_TIME,
            Figure.LATE,
            Figure.OVERDUE,
            Figure.UNTIL_RESOLVED,
            Figure.RATED,
            Figure.SATISFIED);

    static final Set<Figure> RATINGS =
            Set.of(Figure.ASKED, Figure.ANSWERED, Figure.RATED, Figure.SATISFIED, Figure.UNSATISFIED, Figure.LOW);

    private final FiguresService figures;
    private final TicketStatistics statistics;
    private final FlatRepository flats;

    /** Returns the comparison of each kind of which the query leaves the reader more than one. */
    Flux<Comparison> all(Jurisdiction reader, FigureQuery query, Set<Figure> wanted) {
        return Flux.fromIterable(reader.comparedIn(query))
                .flatMapSequential(dimension -> of(dimension, reader, query, wanted));
    }

    Mono<Comparison> of(Dimension dimension, Jurisdiction reader, FigureQuery query, Set<Figure> wanted) {
        return figures.select(reader.scope(), widened(reader, query, dimension))
                .flatMap(selection -> statistics.by(dimension, selection, wanted))
                .zipWith(
                        flats.countByDoor(),
                        (totals, register) -> comparison(
                                reader, query, dimension, totals, new HouseholdCounts(reader.keys(), register)));
    }

    /** Only a query about companies counts by their rules. A former company keeps what happened in its hands. */
    private static FigureQuery widened(Jurisdiction reader, FigureQuery query, Dimension dimension) {
        if (dimension != Dimension.COMPANY || query.isOfCompanies()) {
            return query;
        }
        Organisations organisations = reader.keys().organisations();
        return query.narrowed(
                dimension,
                organisations.all().stream()
                        .filter(each -> organisations.isCompany(each.id()))
                        .map(PlaceKeys::of)
                        .toArray(String[]::new));
    }

    private static Comparison comparison(
            Jurisdiction reader,
            FigureQuery query,
            Dimension dimension,
            Map<String, Totals> totals,
            HouseholdCounts register) {
        Set<String> present = reader.keysIn(dimension, query);
        Set<String> keys = new HashSet<>(present);
        keys.addAll(totals.keySet());
        return new Comparison(
                dimension,
                keys.stream()
                        .map(key -> {
                            FigureQuery own = query.narrowed(dimension, key);
                            return new Comparison.Row(
                                    new Group(
                                            reader.nameOf(dimension, key), own, totals.getOrDefault(key, Totals.NONE)),
                                    present.contains(key) ? register.in(reader.placesIn(own)) : OptionalLong.empty());
                        })
                        .toList());
    }
}
