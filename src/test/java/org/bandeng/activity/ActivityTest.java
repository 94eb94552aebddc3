package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.at;
import static org.bandeng.support.SampleTown.placeId;

import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            noise | 楼上太吵了 | 1单元 | true
            sanitation | 楼道堆着建筑垃圾 | 3号楼 | true
            noise | 电钻吵得孩子睡不着 | 2单元 | true
            noise | 隔壁的狗一直叫 | 2单元 | false
            lighting | 楼道灯坏了 | 2单元 | false
            noise | 装修太吵 | A座 | false
            noise | 装修太吵 | | false
            """)
    void indoorWorksExplainComplaintsInTheirBuilding(String category, String words, String where, boolean explained) {
        assertThat(works("2单元", "").explains(category, words, placeId(where), DIRECTORY))
                .isEqualTo(explained);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            施工太吵 | 东门 | true
            太吵了 | 东门 | false
            施工太吵 | 老街 | false
            """)
    void outdoorWorksMustBeNamedAndNearby(String words, String where, boolean explained) {
        assertThat(works("幸福里", "").explains("noise", words, placeId(where), DIRECTORY))
                .isEqualTo(explained);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            周一至周五 8:00-12:00 | 2026-11-23T08:00 | false
            周一至周五 8:00-12:00 | 2026-11-23T12:00 | true
            周一至周五 8:00-12:00 | 2026-11-28T10:00 | true
            '' | 2026-11-28T23:00 | false
            """)
    void worksMustBeQuietOutsideAnnouncedHours(String hours, LocalDateTime time, boolean quiet) {
        assertThat(works("2单元", hours).mustBeQuiet(time)).isEqualTo(quiet);
    }

    private static Activity works(String where, String noiseHours) {
        return new Activity(
                1,
                Activity.Kind.WORKS,
                Activity.Status.OPEN,
                "更换水管",
                "",
                placeId(where),
                "",
                at("11-01 08:00"),
                at("11-30 18:00"),
                null,
                List.of(""),
                List.of(0),
                false,
                null,
                noiseHours,
                null,
                null,
                0,
                0,
                "");
    }
}
