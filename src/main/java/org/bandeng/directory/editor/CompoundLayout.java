package org.bandeng.directory.editor;

import static org.bandeng.data.ValidationException.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bandeng.spreadsheet.Numbering;

/**
 * Buildings of one shape, such as 12 buildings × 4 units × 6 floors × 2 flats.
 *
 * @param suffix what follows a building's number: 号楼, 栋
 * @param units 0 if the buildings have none
 * @param floors 0 if no flats are to be listed
 * @param flats on each floor of a unit
 * @param numberedThrough whether unit 2 goes on with 103, instead of having a 101 of its own
 */
public record CompoundLayout(
        String compound,
        int first,
        int buildings,
        String suffix,
        int units,
        int floors,
        int flats,
        boolean numberedThrough) {

    public static final List<String> SUFFIXES = List.of("号楼", "栋", "幢");

    /** The bot reads building numbers of three digits. */
    private static final int MAX_NUMBER = 999;

    /** A room number has two digits for the floor and two for the flat. */
    private static final int MAX_TWO_DIGITS = 99;

    private static final int MAX_UNITS = 20;

    /** More than the largest compounds have, so a larger number is a typing error. */
    private static final int MAX_FLATS = 20_000;

    public CompoundLayout {
        require(first >= 1 && first <= MAX_NUMBER, "layout-buildings", "first");
        require(buildings >= 1 && buildings <= MAX_NUMBER - first + 1, "layout-buildings", "buildings");
        require(SUFFIXES.contains(suffix), "invalid", "suffix");
        require(units <= MAX_UNITS, "layout-units", "units");
        require(floors <= MAX_TWO_DIGITS && (floors > 0 || flats == 0), "layout-floors", "floors");
        long onFloor = (long) flats * (numberedThrough ? Math.max(1, units) : 1);
        require(onFloor <= MAX_TWO_DIGITS && (flats > 0 || floors == 0), "layout-flats", "flats");
        require(
                buildings * Math.max(1, units) * Math.max(1, floors * flats) <= MAX_FLATS,
                "layout-too-large",
                "buildings");
    }

    Map<PlacePath, List<String>> roomsByDoor() {
        Map<PlacePath, List<String>> doors = new LinkedHashMap<>();
        for (int building = first; building < first + buildings; building++) {
            for (int door = 0; door < Math.max(1, units); door++) {
                String unit = units == 0 ? "" : Numbering.UNIT.spell(String.valueOf(door + 1));
                doors.put(PlacePath.of(compound, building + suffix, unit), rooms(door));
            }
        }
        return doors;
    }

    /** Returns the rooms behind a door of a building. Doors count from 0. */
    private List<String> rooms(int door) {
        int before = numberedThrough ? door * flats : 0;
        return IntStream.rangeClosed(1, floors)
                .flatMap(floor -> IntStream.rangeClosed(1, flats).map(flat -> floor * 100 + before + flat))
                .mapToObj(String::valueOf)
                .toList();
    }
}
