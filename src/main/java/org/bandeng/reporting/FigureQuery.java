package org.bandeng.reporting;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.springframework.web.util.UriUtils;

/**
 * What somebody asks the statistics about. The same query counts a figure and is the link to its rows. Pure.
 *
 * @param only for some dimensions, the keys of which a row must have one
 * @param forReport whether confidential tickets have no category and no place, as in a report that leaves the office
 */
@With
public record FigureQuery(DateRange days, Map<Dimension, List<String>> only, boolean forReport) {

    static FigureQuery ofReport(DateRange days) {
        return new FigureQuery(days, Map.of(), true);
    }

    /** Returns whether it is narrowed to a community, a company or an estate. */
    public boolean isOfOnePart() {
        return Jurisdiction.DIMENSIONS.stream().anyMatch(only::containsKey);
    }

    /** Returns whether it asks about the work that companies held, rather than about all that happened at some places. */
    public boolean isOfCompanies() {
        return only.containsKey(Dimension.COMPANY);
    }

    boolean admits(Dimension dimension, String key) {
        List<String> keys = only.get(dimension);
        return keys == null || keys.contains(key);
    }

    FigureQuery narrowed(Dimension dimension, String... keys) {
        Map<Dimension, List<String>> narrower = new HashMap<>(only);
        narrower.put(dimension, List.of(keys));
        return withOnly(narrower);
    }

    /** Returns the same query for all marks. */
    public FigureQuery withAnyMark() {
        Map<Dimension, List<String>> wider = new HashMap<>(only);
        wider.remove(Dimension.MARK);
        return withOnly(wider);
    }

    /** Returns the address of the page that lists the rows of these figures. */
    String link(Figure... figures) {
        return figures[0].countsSurveys()
                ? "/inbox/figures/ratings" + parameters(List.of(figures)) + "#ratings"
                : "/inbox/figures/tickets" + parameters(List.of(figures));
    }

    /** Returns the query string, with its question mark. */
    public String parameters(Collection<Figure> figures) {
        return Stream.of(
                        figures.stream().map(figure -> "figure=" + figure.code()),
                        Stream.of("from=" + days.first(), "until=" + days.last()),
                        narrowing(List.of(Dimension.values())),
                        Stream.of("report=true").filter(any -> forReport))
                .flatMap(part -> part)
                .collect(Collectors.joining("&", "?", ""));
    }

    /** Returns the parameters that choose its community, company and estate, each with its ampersand. */
    public String partParameters() {
        return narrowing(Jurisdiction.DIMENSIONS).map(each -> "&" + each).collect(Collectors.joining());
    }

    private Stream<String> narrowing(List<Dimension> dimensions) {
        return dimensions.stream()
                .flatMap(dimension -> only.getOrDefault(dimension, List.of()).stream()
                        .map(key -> dimension.code() + "=" + UriUtils.encode(key, StandardCharsets.UTF_8)));
    }
}
