package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.placeId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceDirectoryTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            幸福里 | 2单元 | true
            3号楼 | 3号楼 | true
            2单元 | 3号楼 | false
            A座 | 2单元 | false
            幸福里 | | false
            """)
    void anAreaContainsOnlyItselfAndItsParts(String area, String where, boolean contained) {
        assertThat(DIRECTORY.contains(placeId(area), placeId(where))).isEqualTo(contained);
    }

    @Test
    void theWholeCommunityIncludesUnknownPlaces() {
        assertThat(DIRECTORY.contains(null, null)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2单元 | 3号楼
            A座 | A座
            东门 |
            幸福里 |
            """)
    void onlyIndoorPlacesHaveABuilding(String where, String building) {
        assertThat(DIRECTORY.buildingOf(placeId(where))).isEqualTo(placeId(building));
    }
}
