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
        return Long.bitCount(hash[0] ^ row[at])
                + Long.bitCount(hash[1] ^ row[at + 1])
                + Long.bitCount(hash[2] ^ row[at + 2])
                + Long.bitCount(hash[3] ^ row[at + 3]);
    }

    /** Returns the distance to be expected at a cosine similarity. */
    static int distanceAt(double similarity) {
        return (int) (BITS * Math.acos(Math.max(-1, Math.min(1, similarity))) / Math.PI);
    }
}
