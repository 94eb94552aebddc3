package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;

/**
 * Searches many embeddings, but compares only those whose {@link SimHash} is near. They lie in flat arrays, because fetching
 * scattered objects from memory would take longer than comparing them.
 */
public final class EmbeddingIndex {

    /** Covers the error of the hashes, in bits. Each further bit finds a few more of the nearest, among a quarter more candidates. */
    private static final int MARGIN = 12;

    private final int dimensions;
    private final byte[] values;
    private final float[] units;
    private final long[] hashes;

    /** An embedding, by its position in the indexed list. */
    public record Match(int position, float similarity) {}

    /** @param encoder is called item by item, so that the embeddings are never in memory twice */
    public <T> EmbeddingIndex(List<T> items, Function<T, SentenceEmbedding> encoder) {
        dimensions = items.isEmpty() ? 0 : encoder.apply(items.get(0)).dimensions();
        values = new byte[items.size() * dimensions];
        units = new float[items.size()];
        hashes = new long[items.size() * SimHash.WORDS];
        for (int i = 0; i < units.length; i++) {
            SentenceEmbedding embedding = encoder.apply(items.get(i));
            units[i] = embedding.copyTo(values, i * dimensions);
            System.arraycopy(SimHash.of(embedding), 0, hashes, i * SimHash.WORDS, SimHash.WORDS);
        }
    }

    /** Returns the nearest embeddings in no particular order. Now and then one is missed, and the next takes its place. */
    List<Match> nearest(SentenceEmbedding embedding, int count) {
        PriorityQueue<Match> nearest = new PriorityQueue<>(Comparator.comparingDouble(Match::similarity));
        for (int position : candidates(SimHash.of(embedding), count)) {
            float similarity = similarity(embedding, position);
            if (nearest.size() < count || similarity > nearest.element().similarity()) {
                nearest.add(new Match(position, similarity));
                if (nearest.size() > count) {
                    nearest.remove();
                }
            }
        }
        return List.copyOf(nearest);
    }

    /** Returns nearly all embeddings that reach a similarity. */
    public List<Match> similar(SentenceEmbedding embedding, double least) {
        long[] hash = SimHash.of(embedding);
        int limit = SimHash.distanceAt(least) + MARGIN;
        List<Match> similar = new ArrayList<>();
        for (int position = 0; position < units.length; position++) {
            if (SimHash.distance(hash, hashes, position) <= limit) {
                float similarity = similarity(embedding, position);
                if (similarity >= least) {
                    similar.add(new Match(position, similarity));
                }
            }
        }
        return similar;
    }

    /** Returns the positions whose hashes are at most the margin farther than the {@code count} nearest hashes. */
    private int[] candidates(long[] hash, int count) {
        int[] atDistance = new int[SimHash.BITS + 1];
        int[] seen = new int[SimHash.BITS];
        int size = 0;
        int reach = SimHash.BITS;
        int nearer = 0;
        for (int position = 0; position < units.length; position++) {
            int distance = SimHash.distance(hash, hashes, position);
            if (distance <= reach + MARGIN) {
                seen = size < seen.length ? seen : Arrays.copyOf(seen, 2 * size);
                seen[size++] = position;
                atDistance[distance]++;
                nearer += distance < reach ? 1 : 0;
                while (nearer >= count) {
                    nearer -= atDistance[--reach];
                }
            }
        }
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (SimHash.distance(hash, hashes, seen[i]) <= reach + MARGIN) {
                seen[kept++] = seen[i];
            }
        }
        return Arrays.copyOf(seen, kept);
    }

    private float similarity(SentenceEmbedding embedding, int position) {
        return embedding.similarity(values, position * dimensions, units[position]);
    }
}
