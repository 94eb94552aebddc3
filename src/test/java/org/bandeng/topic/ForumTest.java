package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.place;
import static org.bandeng.support.SampleTown.placeId;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whose residents a forum's topic concerns. */
class ForumTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNIT     | 2单元  | 2单元
            BUILDING | 2单元  | 3号楼
            COMPOUND | 2单元  | 幸福里
            COMPOUND | 东门   | 幸福里
            # Nothing of the forum's range is around these, so the topic stays with the place itself.
            UNIT     | 3号楼  | 3号楼
            BUILDING | 东门   | 东门
            BUILDING | 老街   | 老街
            """)
    void aTopicReachesThePlaceOfTheForumsRange(Forum.Reach reach, String where, String area) {
        assertThat(forum(reach).areaAround(place(where), DIRECTORY)).isEqualTo(placeId(area));
    }

    @Test
    void aTopicOfACommunityForumOrWithoutAPlaceConcernsEverybody() {
        assertThat(forum(Forum.Reach.COMMUNITY).areaAround(place("2单元"), DIRECTORY))
                .isNull();
        assertThat(forum(Forum.Reach.BUILDING).areaAround(null, DIRECTORY)).isNull();
    }

    private static Forum forum(Forum.Reach reach) {
        return new Forum("bench", "板凳会", reach, "楼长", List.of());
    }
}
