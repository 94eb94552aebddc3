package org.bandeng.reporting.web;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.reporting.DateRange;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.Jurisdiction;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.springframework.util.MultiValueMap;

/** Reads the address of a page of figures, or of a list behind one. A {@link ValidationException} says why it cannot be served. */
record FigureForm(MultiValueMap<String, String> parameters) {

    /** The rows of one page. */
    static final int PAGE_SIZE = 50;

    private static final String FIGURE = "figure";

    FigureQuery query(LocalDate today) {
        return new FigureQuery(
                days(today), only(List.of(Dimension.values())), value("report").equals("true"));
    }

    /** Returns the query of a page that can be narrowed only to a community, a company and an estate. */
    FigureQuery partQuery(DateRange days) {
        return new FigureQuery(days, only(Jurisdiction.DIMENSIONS), false);
    }

    DateRange days(LocalDate today) {
        return DateRange.forStatistics(value("from"), value("until"), today);
    }

    private Map<Dimension, List<String>> only(List<Dimension> dimensions) {
        Map<Dimension, List<String>> only = new EnumMap<>(Dimension.class);
        for (Dimension dimension : dimensions) {
            List<String> keys = values(dimension.code()).stream()
                    .filter(key -> dimension != Dimension.MARK
                            || Coded.find(Figure.class, key).isEmpty())
                    .toList();
            if (!keys.isEmpty()) {
                only.put(dimension, keys);
            }
        }
        return only;
    }

    /** Returns the figures of a list of tickets. */
    Set<Figure> ticketFigures() {
        Set<Figure> figures = EnumSet.noneOf(Figure.class);
        values(FIGURE).forEach(code -> figures.add(figure(code, false)));
        ValidationException.require(!figures.isEmpty(), "figure-unknown", FIGURE);
        return figures;
    }

    /** Returns the figure of a list of ratings. The form offers it in one field with the marks. */
    Figure ratingFigure() {
        String mark = value(Dimension.MARK.code());
        String code = mark.matches("[1-5]?") ? value(FIGURE) : mark;
        return code.isEmpty() ? Figure.ANSWERED : figure(code, true);
    }

    private static Figure figure(String code, boolean surveys) {
        return Coded.find(Figure.class, code)
                .filter(figure -> figure.isCount() && figure.countsSurveys() == surveys)
                .orElseThrow(() -> new ValidationException("figure-unknown", FIGURE));
    }

    /** Returns the number of the page, from 1. */
    int page() {
        return value("page").matches("[1-9][0-9]{0,5}") ? Integer.parseInt(value("page")) : 1;
    }

    /** Returns the ids on the page. */
    long[] shownOf(long[] ids) {
        return Arrays.stream(ids)
                .skip((page() - 1L) * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .toArray();
    }

    /** Returns the first value of a parameter; empty if it has none. */
    public String value(String name) {
        return values(name).stream().findFirst().orElse("");
    }

    private List<String> values(String name) {
        return parameters.getOrDefault(name, List.of()).stream()
                .filter(Objects::nonNull)
                // PostgreSQL refuses this character in a text.
                .map(value -> value.replace("\0", ""))
                .filter(value -> !value.isBlank())
                .toList();
    }
}
