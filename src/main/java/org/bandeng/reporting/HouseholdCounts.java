package org.bandeng.reporting;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.PlaceKeys;

/**
 * Counts the households of some places from the register. Pure.
 *
 * @param byDoor the flats of each door that has any
 */
record HouseholdCounts(PlaceKeys keys, Map<PlaceId, Long> byDoor) {

    /** A building with fewer flats is in the register only for a few people, such as those who live alone. */
    private static final int MIN_FLATS = 4;

    /** An estate may have a building in which nobody lives. */
    private static final double MIN_LISTED_BUILDINGS = 0.9;

    /** Returns their number; empty if the register has none, or plainly lacks a part of one of their estates. */
    OptionalLong in(Stream<Place> places) {
        Map<String, Long> byBuilding = new HashMap<>();
        Map<String, String> estates = new HashMap<>();
        places.forEach(place -> {
            String building = keys.of(Dimension.BUILDING, place);
            if (!building.equals(Dimension.NONE)) {
                byBuilding.merge(building, byDoor.getOrDefault(place.id(), 0L), Long::sum);
                estates.put(building, keys.of(Dimension.ESTATE, place));
            }
        });
        Map<String, Double> listed = estates.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        Collectors.averagingInt(
                                each -> byBuilding.getOrDefault(each.getKey(), 0L) < MIN_FLATS ? 0 : 1)));
        return listed.isEmpty() || listed.values().stream().anyMatch(share -> share < MIN_LISTED_BUILDINGS)
                ? OptionalLong.empty()
                : OptionalLong.of(
                        byBuilding.values().stream().mapToLong(Long::longValue).sum());
    }
}
