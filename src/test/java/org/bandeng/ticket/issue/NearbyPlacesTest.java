package org.bandeng.ticket.issue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.place;

import java.util.stream.Stream;
import org.bandeng.community.PlaceId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearbyPlacesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2单元 | 3号楼 2单元
            3号楼 | 3号楼 1单元 2单元
            东门 | 东门
            """)
    void aLocalProblemConcernsOnlyOverlappingPlaces(String where, String nearby) {
        assertThat(near(where, false)).containsExactlyInAnyOrder(nearby.split(" "));
    }

    @Test
    void aSpreadingProblemStaysWithinItsCompound() {
        assertThat(near("2单元", true)).containsExactlyInAnyOrder("幸福里", "3号楼", "1单元", "2单元", "A座", "东门");
    }

    private static Stream<String> near(String where, boolean spreads) {
        return NearbyPlaces.of(place(where), DIRECTORY, spreads).stream()
                .map(id -> DIRECTORY.place(new PlaceId(id)).orElseThrow().name());
    }
}
