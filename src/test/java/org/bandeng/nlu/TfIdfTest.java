package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TfIdfTest {

    private static final List<String> REPORTS = List.of("电梯坏", "灯坏", "门坏");

    private final TfIdf terms = TfIdf.of(REPORTS, 1, false);

    @ParameterizedTest
    @ValueSource(strings = {"灯", "电梯坏", "灯坏灯坏灯坏了啊"})
    void vectorsHaveUnitLengthWhateverTheText(String text) {
        float[] values = terms.weights(text).values();
        assertThat(IntStream.range(0, values.length)
                        .mapToDouble(i -> values[i] * values[i])
                        .sum())
                .isCloseTo(1, within(1e-5));
    }

    @Test
    void aRareCharacterOutweighsACommonOne() {
        assertThat(weight("灯", "灯坏")).isGreaterThan(weight("坏", "灯坏"));
    }

    @Test
    void repetitionCountsLessThanProportionally() {
        assertThat(weight("灯", "灯灯灯门") / weight("门", "灯灯灯门")).isStrictlyBetween(1f, 3f);
    }

    @Test
    void termsInTooFewSentencesAreLeftOut() {
        TfIdf common = TfIdf.of(List.of("灯灯坏", "门坏"), 2, false);
        assertThat(common.weights("灯").terms()).isEmpty();
        assertThat(common.weights("坏").terms()).hasSize(1);
    }

    @Test
    void onlyExtendedTermsRecogniseHomophones() {
        assertThat(terms.weights("店题").terms()).isEmpty();
        assertThat(TfIdf.of(REPORTS, 1, true).weights("店题").terms()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            电梯坏 | 1
            电梯抖 | 0.5
            梯电 | 0
            灯 | 0
            '' | 0
            """)
    void familiarityIsTheShareOfKnownPairs(String text, double share) {
        assertThat(terms.knownPairShare(text)).isEqualTo(share);
    }

    private float weight(String character, String text) {
        TfIdf.Weights weights = terms.weights(text);
        return weights.values()[
                Arrays.binarySearch(weights.terms(), terms.weights(character).terms()[0])];
    }
}
