package org.bandeng.community;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An administrative area of the community. A branch 支部 contains grids 网格, which contain micro-grids 微网格.
 *
 * @param parent null for a branch
 * @param fullName the name including all ancestors: 梦园支部/第一网格/3号微网格
 */
public record Grid(GridId id, @Nullable GridId parent, Kind kind, String name, String fullName) {

    /** Separates the parts of a full name. */
    public static final String SEPARATOR = "/";

    /** The kinds, from the largest to the smallest. */
    public enum Kind {
        BRANCH,
        GRID,
        MICRO_GRID;

        String stored() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
