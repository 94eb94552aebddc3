package org.bandeng.nlu;

import java.util.Arrays;

/**
 * The meaning of a sentence as a vector of length one. Each number is kept in one byte, so that tens of thousands of examples need
 * little memory.
 */
final class SentenceEmbedding {

    private final byte[] values;

    /** What a value of one stands for. */
    private final float unit;

    private SentenceEmbedding(byte[] values, float unit) {
        this.values = values;
        this.unit = unit;
    }

    /**
     * The vector in the direction of some numbers.
     *
     * @param numbers all zeros: a vector that is similar to none
     */
    static SentenceEmbedding of(float[] numbers) {
        double square = 0;
        float largest = Float.MIN_NORMAL;
        for (float each : numbers) {
            square += (double) each * each;
            largest = Math.max(largest, Math.abs(each));
        }
        byte[] values = new byte[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            values[i] = (byte) Math.round(numbers[i] / largest * Byte.MAX_VALUE);
        }
        double length = Math.max(Math.sqrt(square), Float.MIN_NORMAL);
        return new SentenceEmbedding(values, (float) (largest / length / Byte.MAX_VALUE));
    }

    /** How similar the meanings are: 1 the same, about 0 nothing in common. */
    float similarity(SentenceEmbedding other) {
        byte[] a = values;
        byte[] b = other.values;
        int sum = 0;
        int i = 0;
        // Four at once: this is done thousands of times for one message, and the first compiler does not unroll loops.
        for (; i + 3 < a.length; i += 4) {
            sum += a[i] * b[i] + a[i + 1] * b[i + 1] + a[i + 2] * b[i + 2] + a[i + 3] * b[i + 3];
        }
        for (; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum * unit * other.unit;
    }

    /** The vector of the first numbers alone. They are the main directions of meaning, and enough for a rough comparison. */
    SentenceEmbedding leading(int count) {
        byte[] first = Arrays.copyOf(values, count);
        int square = 0;
        for (byte each : first) {
            square += each * each;
        }
        return new SentenceEmbedding(first, (float) (1 / Math.sqrt(Math.max(1, square))));
    }

    SentenceEmbedding copy() {
        return new SentenceEmbedding(values.clone(), unit);
    }
}
