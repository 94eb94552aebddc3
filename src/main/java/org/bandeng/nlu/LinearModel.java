package org.bandeng.nlu;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * A linear model over a text's character n-grams. Each weight is quantised to one byte; the measured accuracy is the same as
 * with eight.
 */
final class LinearModel {

    private final TfIdf terms;

    /** The largest absolute weight of each output, used as its quantisation scale. */
    private final float[] largest;

    /** The bias of each output. */
    private final float[] bias;

    /** The quantised weights: one row per term, one column per output. */
    private final byte[] amounts;

    private LinearModel(TfIdf terms, float[] largest, float[] bias, byte[] amounts) {
        this.terms = terms;
        this.largest = largest;
        this.bias = bias;
        this.amounts = amounts;
    }

    /**
     * Creates a model from trained weights.
     *
     * @param weightsOf returns an output's weight for each term, followed by its bias
     */
    static LinearModel of(TfIdf terms, int outputs, IntFunction<double[]> weightsOf) {
        float[] largest = new float[outputs];
        float[] bias = new float[outputs];
        byte[] amounts = new byte[terms.size() * outputs];
        for (int j = 0; j < outputs; j++) {
            double[] weights = weightsOf.apply(j);
            largest[j] = (float)
                    Arrays.stream(weights, 0, terms.size()).map(Math::abs).max().orElse(0);
            bias[j] = (float) weights[terms.size()];
            for (int i = 0; i < terms.size() && largest[j] > 0; i++) {
                amounts[i * outputs + j] = (byte) Math.round(weights[i] / largest[j] * Byte.MAX_VALUE);
            }
        }
        return new LinearModel(terms, largest, bias, amounts);
    }

    /**
     * Computes the outputs. All are zero if the text has no known character.
     *
     * @param text without addresses, see {@link PlainText}
     */
    float[] outputs(String text) {
        TfIdf.Weights weights = terms.weights(text);
        float[] sums = new float[bias.length];
        if (weights.terms().length == 0) {
            return sums;
        }
        for (int i = 0; i < weights.terms().length; i++) {
            float value = weights.values()[i];
            int row = weights.terms()[i] * sums.length;
            for (int j = 0; j < sums.length; j++) {
                sums[j] += value * amounts[row + j];
            }
        }
        for (int j = 0; j < sums.length; j++) {
            sums[j] = sums[j] * largest[j] / Byte.MAX_VALUE + bias[j];
        }
        return sums;
    }

    /**
     * Returns one output's weights for another vocabulary, followed by its bias. Unknown terms get zero. A negative output
     * index gives all zeros.
     */
    double[] weightsFor(TfIdf vocabulary, int output) {
        int[] rows = terms.indexesOf(vocabulary);
        double[] weights = new double[rows.length + 1];
        if (output >= 0) {
            for (int i = 0; i < rows.length; i++) {
                weights[i] = rows[i] < 0
                        ? 0
                        : (double) largest[output] * amounts[rows[i] * bias.length + output] / Byte.MAX_VALUE;
            }
            weights[rows.length] = bias[output];
        }
        return weights;
    }

    /** Returns the share of the text's character pairs that are known, from 0 to 1. */
    double knownPairShare(String text) {
        return terms.knownPairShare(text);
    }

    void write(DataOutputStream out) throws IOException {
        terms.write(out);
        out.writeInt(bias.length);
        for (int i = 0; i < bias.length; i++) {
            out.writeFloat(largest[i]);
            out.writeFloat(bias[i]);
        }
        out.write(amounts);
    }

    static LinearModel read(DataInputStream in) throws IOException {
        TfIdf terms = TfIdf.read(in);
        float[] largest = new float[in.readInt()];
        float[] bias = new float[largest.length];
        for (int i = 0; i < bias.length; i++) {
            largest[i] = in.readFloat();
            bias[i] = in.readFloat();
        }
        byte[] amounts = new byte[terms.size() * bias.length];
        in.readFully(amounts);
        return new LinearModel(terms, largest, bias, amounts);
    }
}
