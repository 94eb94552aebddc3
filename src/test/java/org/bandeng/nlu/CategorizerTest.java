package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CategorizerTest {

    @ParameterizedTest
    @CsvSource({
        "lift, 0.96, 0.02, true",
        "lift, 0.9, 0.02, false",
        "-, 0.9, 0.02, true",
        "-, 0.7, 0.02, false",
        "-, 0.9, 0.05, false",
        "-, 0.02, 0.96, true",
        "lift, 0.02, 0.02, false"
    })
    void asksTheNearestExamplesOnlyInDoubt(String label, double ofLabel, double ofLeak, boolean settled) {
        assertThat(Categorizer.isSettled(Map.of(label, ofLabel, "leak", ofLeak)))
                .isEqualTo(settled);
    }
}
