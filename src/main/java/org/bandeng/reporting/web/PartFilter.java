package org.bandeng.reporting.web;

import java.util.List;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.Jurisdiction;
import org.bandeng.reporting.Jurisdiction.Choice;
import org.bandeng.ticket.search.Dimension;

/** The fields that narrow a page to a community, a company or an estate. */
record PartFilter(Jurisdiction reader, FigureQuery query) {

    /**
     * One field.
     *
     * @param chosen has an empty key if nothing is chosen, and an empty name for the tickets that have no such thing
     */
    record Field(Dimension dimension, Choice chosen, List<Choice> choices) {
        /** A link may name a former company, or the tickets without a community. */
        public boolean lacksChosen() {
            return !chosen.key().isEmpty() && !choices.contains(chosen);
        }
    }

    /** Returns a field for each kind of which the reader has several, or has chosen one. */
    public List<Field> fields() {
        return Jurisdiction.DIMENSIONS.stream()
                .filter(dimension -> reader.compares(dimension) || query.only().containsKey(dimension))
                .map(dimension -> {
                    String key =
                            query.only().getOrDefault(dimension, List.of("")).getFirst();
                    return new Field(
                            dimension, new Choice(key, reader.nameOf(dimension, key)), reader.choices(dimension));
                })
                .toList();
    }

    /** Returns what a link must add to keep the choice. */
    public String parameters() {
        return query.partParameters();
    }
}
