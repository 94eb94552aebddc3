package org.bandeng.nlu;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Numbers for a text, each the sum of what its characters and pairs of characters add to it. What a term adds is kept in one byte:
 * measured accuracy is the same as with eight.
 */
final class LinearModel {

    private final TfIdf terms;

    /** Largest amount that a term adds to each output; a byte is a part of it. */
    private final float[] largest;

    /** What each output is before any term adds to it. */
    private final float[] bias;

    /** Row by row: what one term adds to each output. */
    private final byte[] amounts;

    private LinearModel(TfIdf terms, float[] largest, float[] bias, byte[] amounts) {
        this.terms = terms;
        this.largest = largest;
        this.bias = bias;
        this.amounts = amounts;
    }

    /**
     * Makes a model of trained weights.
     *
     * @param weights row by row: what one term adds to each output
     * @param bias as many numbers as there are outputs
     */
    static LinearModel of(TfIdf terms, double[] weights, double[] bias) {
        int outputs = bias.length;
        float[] largest = new float[outputs];
        for (int i = 0; i < weights.length; i++) {
            largest[i % outputs] = Math.max(largest[i % outputs], (float) Math.abs(weights[i]));
        }
        byte[] amounts = new byte[weights.length];
        for (int i = 0; i < weights.length; i++) {
            float most = largest[i % outputs];
            amounts[i] = most == 0 ? 0 : (byte) Math.round(weights[i] / most * Byte.MAX_VALUE);
        }
        float[] always = new float[outputs];
        for (int i = 0; i < outputs; i++) {
            always[i] = (float) bias[i];
        }
        return new LinearModel(terms, largest, always, amounts);
    }

    /**
     * The numbers for a text; all zero if none of its characters is known.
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
     * The weights as they would be for another vocabulary, followed by the bias: row by row what one term adds to each output. What is
     * not known here is zero.
     *
     * @param outputs which of the outputs here stands for each output there; negative: none does
     */
    double[] weightsFor(TfIdf vocabulary, int[] outputs) {
        int[] rows = terms.numbersOf(vocabulary);
        double[] weights = new double[(rows.length + 1) * outputs.length];
        for (int j = 0; j < outputs.length; j++) {
            int output = outputs[j];
            if (output < 0) {
                continue;
            }
            for (int i = 0; i < rows.length; i++) {
                if (rows[i] >= 0) {
                    weights[i * outputs.length + j] =
                            (double) largest[output] * amounts[rows[i] * bias.length + output] / Byte.MAX_VALUE;
                }
            }
            weights[rows.length * outputs.length + j] = bias[output];
        }
        return weights;
    }

    /** The part of a text's pairs of characters that are known, from 0 to 1. */
    double known(String text) {
        return terms.known(text);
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
