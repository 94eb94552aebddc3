package org.bandeng.community;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The export's format for places, one in each row. The columns are compound, building, unit, spot, aliases (separated by
 * {@code |}), office, position (longitude and latitude in degrees, separated by a space), grid (branch, grid and micro-grid,
 * separated by {@code /}) and community.
 */
public final class DirectoryFile {

    private static final String ALIAS_SEPARATOR = "|";

    private DirectoryFile() {}

    /**
     * One place in the file.
     *
     * @param path the names from the compound down
     * @param kinds the kinds of the places in the path
     * @param position null if unknown
     * @param grid the names from the branch down; empty to inherit the enclosing place's grid
     * @param community the name of a compound's community; empty if it is unknown, and for any other place
     */
    public record Row(
            List<String> path,
            List<Place.Kind> kinds,
            List<String> aliases,
            @Nullable Position position,
            List<String> grid,
            String office,
            String community) {

        public Row(
                List<String> path,
                List<Place.Kind> kinds,
                List<String> aliases,
                @Nullable Position position,
                List<String> grid,
                String office) {
            this(path, kinds, aliases, position, grid, office, "");
        }

        public Row {
            path = List.copyOf(path);
            kinds = List.copyOf(kinds);
            aliases = List.copyOf(aliases);
            grid = List.copyOf(grid);
        }

        /** Returns the row's CSV cells. */
        public List<String> cells() {
            List<String> cells = new ArrayList<>();
            for (Place.Kind kind : Place.Kind.values()) {
                int at = kinds.indexOf(kind);
                cells.add(at < 0 ? "" : path.get(at));
            }
            cells.add(String.join(ALIAS_SEPARATOR, aliases));
            cells.add(office);
            cells.add(position == null ? "" : position.longitude() + " " + position.latitude());
            cells.add(String.join(Grid.SEPARATOR, grid));
            cells.add(community);
            return cells;
        }
    }
}
