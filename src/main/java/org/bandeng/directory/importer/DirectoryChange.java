package org.bandeng.directory.importer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.bandeng.community.DutyHours;

/**
 * An added, changed or removed row, with its cells in the order of the export.
 *
 * @param before empty if the row is added
 * @param after empty if the row is removed
 */
public record DirectoryChange(boolean ofPerson, List<String> before, List<String> after) {

    /** Returns the differences. Removed rows come first and added ones last, because a long list is cut short. */
    static List<DirectoryChange> between(DirectoryRows before, DirectoryRows after) {
        List<DirectoryChange> changes = new ArrayList<>(between(false, placesByPath(before), placesByPath(after)));
        changes.addAll(between(true, postsByKey(before), postsByKey(after)));
        changes.sort(Comparator.comparingInt(change -> change.after.isEmpty() ? 0 : change.before.isEmpty() ? 2 : 1));
        return changes;
    }

    /** Returns added, changed or removed. */
    public String type() {
        return before.isEmpty() ? "added" : after.isEmpty() ? "removed" : "changed";
    }

    /** Returns the new cells, or those of a removed row, as the preview shows them. */
    public List<String> cells() {
        List<String> cells = after.isEmpty() ? before : after;
        return IntStream.range(0, cells.size())
                .mapToObj(column -> shown(cells, column))
                .toList();
    }

    private String shown(List<String> cells, int column) {
        boolean hours = ofPerson && column == Field.OF_PEOPLE.indexOf(Field.DUTY);
        return hours ? DutyHours.inChinese(cells.get(column)) : cells.get(column);
    }

    /** Returns the text that a changed cell had; empty for any other cell. */
    public String replaced(int column) {
        return isChanged(column) ? shown(before, column) : "";
    }

    public boolean isChanged(int column) {
        return type().equals("changed") && !before.get(column).equals(after.get(column));
    }

    private static List<DirectoryChange> between(
            boolean ofPerson, Map<String, List<String>> before, Map<String, List<String>> after) {
        List<DirectoryChange> changes = new ArrayList<>();
        after.forEach((key, cells) -> {
            List<String> old = Objects.requireNonNullElse(before.remove(key), List.of());
            if (!old.equals(cells)) {
                changes.add(new DirectoryChange(ofPerson, old, cells));
            }
        });
        before.values().forEach(removed -> changes.add(new DirectoryChange(ofPerson, removed, List.of())));
        return changes;
    }

    private static Map<String, List<String>> placesByPath(DirectoryRows rows) {
        Map<String, List<String>> cells = new LinkedHashMap<>();
        rows.places().forEach(row -> cells.put(String.join("\0", row.path()), row.cells()));
        return cells;
    }

    private static Map<String, List<String>> postsByKey(DirectoryRows rows) {
        Map<String, List<String>> cells = new LinkedHashMap<>();
        rows.people().forEach(row -> cells.put(String.join("\0", row.code(), row.role(), row.scope()), row.cells()));
        return cells;
    }

    /** Returns whether a place gets another office in place of the one that it had, or none. */
    boolean replacesOffice() {
        return !ofPerson && !replaced(Field.OF_PLACES.indexOf(Field.OFFICE)).isEmpty();
    }
}
