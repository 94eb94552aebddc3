package org.bandeng.reporting.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Selection;

/**
 * One thing that a list is narrowed to, for its heading.
 *
 * @param name empty for the rows that have no such thing
 */
record Narrowing(Dimension dimension, String name) {

    static List<Narrowing> of(Selection selection, Map<StaffId, String> people) {
        Map<String, String> names = new HashMap<>();
        people.forEach((id, name) -> names.put(Dimension.PERSON.code() + id.value(), name));
        selection.directory().idsOf(place -> true).stream()
                .filter(selection.scope()::contains)
                .map(selection.directory()::buildingOf)
                .filter(Objects::nonNull)
                .forEach(id -> names.put(
                        Dimension.BUILDING.code() + id.value(),
                        selection.directory().nameOf(id)));
        return Stream.of(Dimension.values())
                .flatMap(dimension -> selection.only().getOrDefault(dimension, List.of()).stream()
                        .map(key -> new Narrowing(
                                dimension,
                                key.equals(Dimension.NONE) ? "" : names.getOrDefault(dimension.code() + key, key))))
                .toList();
    }
}
