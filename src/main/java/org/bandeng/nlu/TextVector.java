package org.bandeng.nlu;

/**
 * What a text is about, in a form that can be compared.
 *
 * @param grams its pairs and triples of characters as numbers, ascending
 * @param weights theirs, in the same order: rare ones have more; the squares add up to 1
 * @param meaning a vector of length 1
 */
public record TextVector(long[] grams, float[] weights, SentenceEmbedding meaning) {

    /** The words count more than what they mean: names of things and places are what tells two problems of one kind apart. */
    private static final double WORDS = 0.6;

    /** How much alike two texts are: near 0 for strangers, 1 for equals. */
    public double similarity(TextVector other) {
        return WORDS * wordedLike(other) + (1 - WORDS) * meansLike(other);
    }

    double meansLike(TextVector other) {
        return meaning.similarity(other.meaning);
    }

    double wordedLike(TextVector other) {
        double words = 0;
        int ours = 0;
        int theirs = 0;
        while (ours < grams.length && theirs < other.grams.length) {
            int order = Long.compare(grams[ours], other.grams[theirs]);
            if (order == 0) {
                words += weights[ours] * other.weights[theirs];
            }
            ours += order <= 0 ? 1 : 0;
            theirs += order >= 0 ? 1 : 0;
        }
        return words;
    }
}
