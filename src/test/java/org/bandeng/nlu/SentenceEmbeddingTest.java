package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentenceEmbeddingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 4 | 30 40 | 1
            3 4 | -3 -4 | -1
            1 0 | 0 1 | 0
            3 4 | 4 3 | 0.96
            1 2 3 4 5 | 5 4 3 2 1 | 0.636
            0 0 | 3 4 | 0
            0 0 | 0 0 | 0
            """)
    void similarityIsTheCosineDespiteQuantising(String one, String other, float cosine) {
        assertThat(vector(one).similarity(vector(other))).isCloseTo(cosine, within(0.01f));
    }

    private static SentenceEmbedding vector(String components) {
        String[] written = components.split(" ");
        float[] numbers = new float[written.length];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = Float.parseFloat(written[i]);
        }
        return SentenceEmbedding.of(numbers);
    }
}
