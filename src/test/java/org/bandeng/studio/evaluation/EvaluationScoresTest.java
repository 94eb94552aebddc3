package org.bandeng.studio.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.AbstractDoubleAssert;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.nlu.time.TimeReading;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks minimum {@code eval} scores on the test sets that other authors wrote for this project. */
@Tag(Tags.SLOW)
class EvaluationScoresTest {

    private static final Path SETS = Path.of("src/test/resources/understanding");
    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    @Test
    void personalDataIsFoundWithHighRecallAndPrecision() throws IOException {
        Map<String, Object> scores =
                DetailScores.personalData(Tsv.read(SETS.resolve("personal.tsv"), List.of("marked")));

        score(scores, "recall").isGreaterThanOrEqualTo(0.97);
        score(scores, "precision").isGreaterThanOrEqualTo(0.97);
    }

    @Test
    void nearlyAllTimesAreParsedCorrectly() throws IOException {
        List<Map<String, String>> rows = Tsv.read(SETS.resolve("times.tsv"), List.of("text", "from", "to", "every"));

        score(DetailScores.times(rows, EvaluationScoresTest::read), "right").isGreaterThanOrEqualTo(0.97);
    }

    private static Optional<TimeReading> read(Map<String, String> row) {
        LocalDateTime now = DetailScores.now(row);
        return Optional.ofNullable(RELEASE.understanding()
                .understand(row.get("text"), new PlaceDirectory(List.of()), null, now)
                .time());
    }

    @Test
    void mostFaqQuestionsAreAnsweredAndFewAnswersAreWrong() throws IOException {
        Map<String, Object> scores =
                FaqScores.of(Tsv.read(SETS.resolve("faq.tsv"), List.of("text", "answer")), RELEASE.understanding());

        score(scores, "right").isGreaterThanOrEqualTo(0.94);
        score(scores, "answeredRightly").isGreaterThanOrEqualTo(0.6);
    }

    private static AbstractDoubleAssert<?> score(Map<String, Object> scores, String name) {
        return assertThat((double) scores.get(name)).as("%s; wrong: %s", name, scores.get("wrong"));
    }
}
