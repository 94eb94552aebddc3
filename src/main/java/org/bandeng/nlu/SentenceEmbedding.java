package org.bandeng.nlu;

/**
 * The meaning of a sentence as a unit vector. Each component takes one byte, so tens of thousands of examples need little
 * memory.
 */
public final class SentenceEmbedding {

    private final byte[] values;

    /** The scale of the quantised values. */
    private final float unit;

    private SentenceEmbedding(byte[] values, float unit) {
        this.values = values;
        this.unit = unit;
    }

    /**
     * Normalizes and quantises a vector.
     *
     * @param numbers the components; all zeros give a vector that is similar to no other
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

    /** Returns the cosine similarity: 1 for the same meaning, about 0 for unrelated ones. */
    float similarity(SentenceEmbedding other) {
        return similarity(other.values, 0, other.unit);
    }

    /** Returns the similarity to an embedding that was copied into an array. */
    float similarity(byte[] all, int from, float scale) {
        int sum = 0;
        int i = 0;
        // Unrolled by hand: this runs thousands of times per message, and the C1 compiler does not unroll loops.
        for (int at = from; i + 3 < values.length; i += 4, at += 4) {
            sum += values[i] * all[at]
                    + values[i + 1] * all[at + 1]
                    + values[i + 2] * all[at + 2]
                    + values[i + 3] * all[at + 3];
        }
        for (; i < values.length; i++) {
            sum += values[i] * all[from + i];
        }
        return sum * unit * scale;
    }

    /** Copies the components into an array, and returns their scale. */
    float copyTo(byte[] all, int from) {
        System.arraycopy(values, 0, all, from, values.length);
        return unit;
    }

    int dimensions() {
        return values.length;
    }

    /** Returns a component without the scale that all share. */
    byte quantised(int dimension) {
        return values[dimension];
    }

    float[] components(int count) {
        float[] first = new float[count];
        for (int i = 0; i < count; i++) {
            first[i] = values[i] * unit;
        }
        return first;
    }
}
