package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinearModelTest {
    /** For each output: the weight of 灯, the weight of 门, and the bias. */
    private static final double[][] WEIGHTS = {{2, -1, 0.5}, {0.001, -0.004, 0}, {0, 0, 3}};

    private final LinearModel model =
            LinearModel.of(TfIdf.of(List.of("灯", "门"), 1, false), 3, output -> WEIGHTS[output]);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            灯 | 0 | 2.5
            门 | 0 | -0.5
            灯门 | 0 | 1.207
            灯 | 1 | 0.001
            门 | 1 | -0.004
            灯 | 2 | 3
            """)
    void quantisingKeepsLargeAndSmallOutputsAccurate(String text, int output, float exact) {
        assertThat(model.outputs(text)[output]).isCloseTo(exact, within(Math.abs(exact) * 0.02f));
    }

    @Test
    void anUnknownTextGetsNotEvenTheBias() {
        assertThat(model.outputs("你好")).containsExactly(0, 0, 0);
    }

    @Test
    void weightsCarryOverToAnotherVocabulary() {
        TfIdf other = TfIdf.of(List.of("水", "灯"), 1, false);
        assertThat(model.weightsFor(other, 0)).containsExactly(0, 2, 0.5);
        assertThat(model.weightsFor(other, -1)).containsExactly(0, 0, 0);
    }

    @Test
    void aStoredModelGivesTheSameOutputs() throws IOException {
        var bytes = new ByteArrayOutputStream();
        model.write(new DataOutputStream(bytes));
        LinearModel stored = LinearModel.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        assertThat(stored.outputs("灯灯门")).containsExactly(model.outputs("灯灯门"));
    }
}
