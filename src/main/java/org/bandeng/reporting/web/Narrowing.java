package org.bandeng.reporting.web;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.bandeng.reporting.Jurisdiction;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Selection;

/**
 * One thing that a list is narrowed to, for its heading.
 *
 * @param name empty for the rows that have no such thing
 */
record Narrowing(Dimension dimension, String name) {

    static List<Narrowing> of(Jurisdiction reader, Selection selection, Map<StaffId, String> people) {
        return Stream.of(Dimension.values())
                .flatMap(dimension -> selection.only().getOrDefault(dimension, List.of()).stream()
                        .map(key -> new Narrowing(
                                dimension,
                                key.equals(Dimension.NONE) ? "" : name(dimension, key, reader, selection, people))))
                .toList();
    }

    private static String name(
            Dimension dimension, String key, Jurisdiction reader, Selection selection, Map<StaffId, String> people) {
        if (!key.matches("[0-9]{1,18}")) {
            return key;
        }
        long id = Long.parseLong(key);
        return switch (dimension) {
            case COMMUNITY, COMPANY, ESTATE -> reader.nameOf(dimension, key);
            case PERSON -> people.getOrDefault(new StaffId(id), key);
            case BUILDING ->
                seesPartOf(new PlaceId(id), selection) ? selection.directory().nameOf(new PlaceId(id)) : key;
            case CATEGORY, GRID, MARK, NUMBER -> key;
        };
    }

    private static boolean seesPartOf(PlaceId building, Selection selection) {
        return selection.directory().idsOf(_ -> true).stream()
                .filter(selection.scope()::contains)
                .anyMatch(id -> building.equals(selection.directory().buildingOf(id)));
    }
}
