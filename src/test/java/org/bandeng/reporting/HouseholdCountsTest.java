package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.ticket.search.PlaceKeys;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HouseholdCountsTest {

    private final List<Place> places = new ArrayList<>();

    /** A slash separates the estates, and each number is the flats of one building. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a whole register, 24 36 / 12, 72",
        "no register, 0 0, 0",
        "one estate is missing, 24 36 / 0, 0",
        "half an estate is missing, 24 0, 0",
        "one empty building of ten, 10 10 10 10 10 10 10 10 10 0, 90",
        "only those who live alone, 1 2 1, 0",
        "a street beside an estate, 24 / street, 24",
        "only a street, street, 0"
    })
    void countsOnlyWhatTheRegisterCovers(String name, String estates, long expected) {
        Map<PlaceId, Long> flats = new HashMap<>();
        for (String estate : estates.split(" / ", -1)) {
            PlaceId compound = add(null, Place.Kind.COMPOUND);
            for (String count : estate.split(" ", -1)) {
                if (!count.equals("street")) {
                    flats.put(add(add(compound, Place.Kind.BUILDING), Place.Kind.UNIT), Long.valueOf(count));
                }
            }
        }

        assertThat(new HouseholdCounts(new PlaceKeys(new PlaceDirectory(places), Organisations.NONE), flats)
                        .in(places.stream())
                        .orElse(0))
                .isEqualTo(expected);
    }

    private PlaceId add(@Nullable PlaceId parent, Place.Kind kind) {
        PlaceId id = new PlaceId(places.size() + 1L);
        places.add(new Place(id, parent, kind, "", "", List.of(), null, null, ""));
        return id;
    }
}
