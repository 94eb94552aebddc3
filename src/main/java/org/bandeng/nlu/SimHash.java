package org.bandeng.nlu;

import java.util.Random;

/**
 * Reduces an embedding to 256 bits, which say on which side of as many random planes it lies. The share of the bits in which two
 * embeddings differ estimates the angle between them.
 */
final class SimHash {

    static final int WORDS = 4;
    static final int BITS = WORDS * Long.SIZE;

    /** The first components are the largest. Side by side, they would give the same few bits again and again. */
    private static final int[] PLACES =
            new Random(1).ints(0, BITS).distinct().limit(BITS).toArray();

    // Every second bit, pair of bits, nibble and byte.
    private static final long BITS_OF_PAIRS = 0x5555555555555555L;
    private static final long PAIRS = 0x3333333333333333L;
    private static final long NIBBLES = 0x0F0F0F0F0F0F0F0FL;
    private static final long BYTES = 0x00FF00FF00FF00FFL;

    private SimHash() {}

    /** Returns the bits. It rotates the vector by a Walsh-Hadamard transform, which is far cheaper than a product with each plane. */
    static long[] of(SentenceEmbedding embedding) {
        int[] rotated = new int[BITS];
        for (int i = 0; i < embedding.dimensions(); i++) {
            rotated[PLACES[i]] = embedding.quantised(i);
        }
        for (int half = 1; half < BITS; half *= 2) {
            for (int from = 0; from < BITS; from += 2 * half) {
                for (int i = from; i < from + half; i++) {
                    int first = rotated[i];
                    int second = rotated[i + half];
                    rotated[i] = first + second;
                    rotated[i + half] = first - second;
                }
            }
        }
        long[] hash = new long[WORDS];
        for (int i = 0; i < BITS; i++) {
            hash[i / Long.SIZE] |= (rotated[i] < 0 ? 1L : 0L) << (i % Long.SIZE);
        }
        return hash;
    }

    /** Counts the bits in which a hash differs from one of several that stand in a row. */
    static int distance(long[] hash, long[] row, int position) {
        int at = position * WORDS;
        // The C1 compiler has no instruction for Long.bitCount. Counting the four words together takes half the steps.
        long first = hash[0] ^ row[at];
        long second = hash[1] ^ row[at + 1];
        long third = hash[2] ^ row[at + 2];
        long fourth = hash[3] ^ row[at + 3];
        first = first - ((first >>> 1) & BITS_OF_PAIRS) + (fourth & BITS_OF_PAIRS);
        second = second - ((second >>> 1) & BITS_OF_PAIRS) + ((fourth >>> 1) & BITS_OF_PAIRS);
        third -= (third >>> 1) & BITS_OF_PAIRS;
        long low = (first & PAIRS) + (second & PAIRS) + (third & PAIRS);
        long high = ((first >>> 2) & PAIRS) + ((second >>> 2) & PAIRS) + ((third >>> 2) & PAIRS);
        long bytes = (low & NIBBLES) + ((low >>> 4) & NIBBLES) + (high & NIBBLES) + ((high >>> 4) & NIBBLES);
        return (int) ((((bytes + (bytes >>> 8)) & BYTES) * 0x0001000100010001L) >>> 48);
    }

    /** Returns the distance to be expected at a cosine similarity. */
    static int distanceAt(double similarity) {
        return (int) (BITS * Math.acos(Math.max(-1, Math.min(1, similarity))) / Math.PI);
    }
}
