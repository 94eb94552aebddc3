package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests retraining, which starts from the weights of an existing model. */
@Tag(Tags.SLOW)
class CharacterModelTest {

    private static final Map<String, List<String>> EXAMPLES = Map.of(
            "lighting", List.of("楼道灯坏了", "路灯不亮", "灯一闪一闪的", "楼梯太黑了"),
            "parking", List.of("车位被占了", "有车堵着门", "外来车乱停", "车挡住路了"),
            "noise", List.of("楼上太吵了", "半夜唱歌", "装修声音大", "广场舞音响太响"));

    @Test
    void retrainingWithCorrectionsMatchesTrainingFromScratch() {
        Map<String, List<String>> corrected = new HashMap<>(EXAMPLES);
        corrected.put("parking", List.of("车位被占了", "有车堵着门", "外来车乱停", "车挡住路了", "地锁打不开"));
        corrected.put("pets", List.of("狗没拴绳", "狗叫了一晚上", "流浪猫很多"));

        CharacterModel on = CharacterModel.train(EXAMPLES, false).retrain(corrected, false);

        CharacterModel anew = CharacterModel.train(corrected, false);
        for (String words : List.of("地锁打不开", "地锁坏了", "楼道的灯不亮", "狗太吵了", "车位上有只猫")) {
            Map<String, Double> expected = anew.probabilities(words);
            assertThat(on.probabilities(words))
                    .as(words)
                    .hasSameSizeAs(expected)
                    .allSatisfy((label, probability) ->
                            assertThat(probability).as(label).isCloseTo(expected.get(label), within(0.05)));
        }
    }

    @Test
    void oneCorrectionCountsAmongAllShippedExamples() {
        LearnedExamples correction =
                new LearnedExamples(List.of(new LearnedExamples.Example("那头老黄牛又歇菜了", "parking")), List.of());

        DialogRelease release = DialogRelease.read(Path.of("dialogs")).withLearned(correction);

        assertThat(release.understanding().categories("老黄牛又歇菜三天").get(0))
                .matches(guess -> guess.category().equals("parking") && guess.probability() > 0.5);
    }

    @Test
    void aCorrectionRetrainsOnlyItsCategoryAndThoseThatWouldClaimIt() {
        Map<String, List<String>> examples = new HashMap<>(ModelTrainer.TrainingData.categories());
        CharacterModel shipped = TrainedModels.shipped().get(examples, false);
        assertThat(shipped.unaffectedLabels(examples)).isEqualTo(examples.keySet());

        examples.put(
                "parking",
                Stream.concat(examples.get("parking").stream(), Stream.of("三楼的楼道灯又不亮了呀"))
                        .toList());
        examples.put(
                "pets", examples.get("pets").subList(1, examples.get("pets").size()));

        assertThat(shipped.unaffectedLabels(examples))
                .doesNotContain("parking", "lighting", "pets")
                .hasSizeGreaterThan(examples.size() / 2);
    }

    @Test
    void retrainingWithOtherCategoriesReplacesTheOldOnes() {
        Map<String, List<String>> others = Map.of("lift", List.of("电梯停了", "电梯抖"), "water", List.of("没有水", "水管漏了"));

        CharacterModel model = CharacterModel.train(EXAMPLES, false).retrain(others, false);

        assertThat(model.probabilities("电梯又停了"))
                .hasSize(2)
                .satisfies(probabilities ->
                        assertThat(probabilities.get("lift")).isGreaterThan(probabilities.get("water")));
    }
}
