package org.bandeng.studio.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassificationScoresTest {

    private final ClassificationScores scores = new ClassificationScores();

    ClassificationScoresTest() {
        add("noise", "noise", true);
        add("noise", "pets", false);
        add("noise", "pets", false);
        add("pets", "pets", true);
        add("lighting", "other", true);
    }

    @ParameterizedTest
    @CsvSource({"noise, 1, 0.333, 0.5", "pets, 0.333, 1, 0.5", "lighting, 0, 0, 0", "other, 0, 0, 0"})
    void aMistakeCostsOneCategoryRecallAndTheOtherPrecision(String name, double precision, double recall, double f1) {
        ClassificationScores.Category category = scores.perCategory().get(name);

        assertThat(new double[] {category.precision(), category.recall(), category.f1()})
                .containsExactly(new double[] {precision, recall, f1}, within(0.001));
    }

    @Test
    void askingTheResidentLowersCoverageButNotCoveredAccuracy() {
        assertThat(scores.coverage()).isEqualTo(3.0 / 5);
        assertThat(scores.coveredAccuracy()).isEqualTo(2.0 / 3);
    }

    @Test
    void theMostFrequentConfusionComesFirst() {
        assertThat(scores.confusion()).containsExactly(Map.entry("noise → pets", 2), Map.entry("lighting → other", 1));
    }

    private void add(String meant, String understood, boolean answered) {
        scores.add(new ClassificationScores.Guessed(meant, "", understood, answered));
    }
}
