package org.bandeng.community;

import java.util.List;
import lombok.With;
import org.bandeng.spreadsheet.Numbering;
import org.jspecify.annotations.Nullable;

/**
 * A place in the community.
 *
 * @param parent the enclosing place; null for a compound
 * @param name the name on the sign: 幸福里, 3号楼, 2单元, 东门
 * @param fullName the name including the enclosing places: 幸福里3号楼2单元
 * @param aliases other names that people use
 * @param position the map position; null if unknown
 * @param grid the smallest grid that contains it; null if none does
 * @param office the responsible office; empty if neither this place nor an enclosing one has any
 */
public record Place(
        PlaceId id,
        @Nullable PlaceId parent,
        Kind kind,
        String name,
        String fullName,
        @With List<String> aliases,
        @Nullable Position position,
        @Nullable GridId grid,
        String office) {

    public Place {
        aliases = List.copyOf(aliases);
    }

    /** Returns the full name with a room, a floor or the like. */
    public String nameWith(String part) {
        return kind.join(fullName, part);
    }

    /** The type of a place. */
    public enum Kind {
        COMPOUND,
        BUILDING,
        UNIT,
        /** Any other named place, such as a gate, a garage or a square. */
        SPOT;

        /** Gives a bare number its word. Without one, unit 2 of building 7 would read 72. */
        public String withWord(String name) {
            return switch (this) {
                case BUILDING -> Numbering.BUILDING.wordOf(name).isPresent() ? name : Numbering.BUILDING.spell(name);
                case UNIT -> Numbering.UNIT.wordOf(name).isPresent() ? name : Numbering.UNIT.spell(name);
                case COMPOUND, SPOT -> name;
            };
        }

        /** Appends a part to the name of such a place. Without a word between them, unit 2 of building 2-3 would read 2-32单元. */
        public String join(String name, String part) {
            boolean runTogether = this == BUILDING
                    && !name.isEmpty()
                    && !part.isEmpty()
                    && Character.isDigit(name.charAt(name.length() - 1))
                    && Character.isDigit(part.charAt(0));
            return runTogether ? name + "号楼" + part : name + part;
        }

        /** Returns a text that is equal for all spellings of a name, such as 3栋 and 三号楼. */
        public String key(String name) {
            return switch (this) {
                case BUILDING -> Numbering.BUILDING.key(name);
                case UNIT -> Numbering.UNIT.key(name);
                case COMPOUND -> Numbering.compoundKey(name);
                case SPOT -> Numbering.normalize(name);
            };
        }
    }
}
