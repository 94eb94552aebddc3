package org.bandeng.topic;

import java.util.List;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.data.Coded;
import org.jspecify.annotations.Nullable;

/**
 * Who deliberates together, such as 邻里议事会 or 板凳会 ({@code forums.yaml}).
 *
 * @param id by which topics know it
 * @param reach how far around a place its topics concern people
 * @param convenor who calls it together
 * @param parties who sits at the table beside the residents, as the file names them
 */
public record Forum(String id, String name, Reach reach, String convenor, List<String> parties) {

    public Forum {
        parties = List.copyOf(parties);
    }

    /** How far a topic reaches. */
    public enum Reach implements Coded {
        UNIT,
        BUILDING,
        COMPOUND,
        COMMUNITY;

        /** Whether the topics of a forum are about places of that kind; those of a community are about no place of it. */
        public boolean isOf(Place.Kind kind) {
            return name().equals(kind.name());
        }
    }

    /** The place of this forum's range around a place, else that place itself; null: the whole community. */
    public @Nullable PlaceId areaAround(@Nullable Place place, PlaceDirectory directory) {
        return place == null || reach == Reach.COMMUNITY
                ? null
                : directory.selfAndAncestors(place).stream()
                        .filter(each -> reach.isOf(each.kind()))
                        .findFirst()
                        .orElse(place)
                        .id();
    }
}
