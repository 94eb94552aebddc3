package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.Faq;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Corrections by staff take precedence over the examples in scripts. */
@Tag(Tags.SLOW)
class LearnedExamplesTest {

    private static final Map<String, List<String>> SCRIPTS =
            Map.of("lighting", List.of("灯坏了", "灯不亮"), "elevator", List.of("电梯坏了"));

    @Test
    void aCorrectionCountsAsThreeExamples() {
        LearnedExamples taught =
                new LearnedExamples(List.of(new LearnedExamples.Example("铁疙瘩趴窝了", "elevator")), List.of());

        assertThat(taught.applyTo(SCRIPTS).get("elevator")).containsExactly("电梯坏了", "铁疙瘩趴窝了", "铁疙瘩趴窝了", "铁疙瘩趴窝了");
    }

    @Test
    void aCorrectionOverridesEarlierCorrectionsAndScriptExamples() {
        LearnedExamples taught = new LearnedExamples(
                List.of(
                        new LearnedExamples.Example("灯坏了。", "lighting"),
                        new LearnedExamples.Example("3号楼灯坏了", "elevator")),
                List.of());

        assertThat(taught.applyTo(SCRIPTS).get("lighting")).containsExactly("灯不亮");
        assertThat(taught.applyTo(SCRIPTS).get("elevator")).contains("3号楼灯坏了");
    }

    @Test
    void aCategoryThatNoScriptHasAnyMoreIsLeftOut() {
        LearnedExamples taught =
                new LearnedExamples(List.of(new LearnedExamples.Example("滑滑梯断了", "playground")), List.of());

        assertThat(taught.applyTo(SCRIPTS)).isEqualTo(SCRIPTS);
    }

    @Test
    void aLearnedAliasResolvesToItsPlace() {
        PlaceDirectory directory = FileDirectory.demo();
        Place place = directory.places().stream()
                .filter(each -> each.fullName().equals("幸福里5号楼1单元"))
                .findFirst()
                .orElseThrow();
        LearnedExamples taught = new LearnedExamples(List.of(), List.of(new LearnedExamples.Alias("老锅炉房", place.id())));
        Understanding understanding = new ExampleUnderstanding(SCRIPTS, "", Faq.NONE, TodayList.NONE, taught);

        PlaceReading read = understanding
                .understand("老锅炉房的灯坏了", directory, null, LocalDateTime.of(2026, 11, 25, 9, 0))
                .place();

        assertThat(read.places()).extracting(Place::fullName).containsExactly("幸福里5号楼1单元");
    }
}
