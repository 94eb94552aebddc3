package org.bandeng.nlu;

/**
 * The lexical and semantic vectors of a text.
 *
 * @param grams its character pairs and triples, encoded as numbers, ascending
 * @param weights their TF-IDF weights in the same order; the squares sum to 1
 * @param meaning the embedding, of length 1
 */
public record TextVector(long[] grams, float[] weights, SentenceEmbedding meaning) {

    /**
     * The weight of lexical similarity. It outweighs meaning because names of things and places distinguish two problems of one
     * kind.
     */
    private static final double LEXICAL_WEIGHT = 0.6;

    /** Returns the similarity: near 0 for unrelated texts, 1 for equal ones. */
    public double similarity(TextVector other) {
        return LEXICAL_WEIGHT * lexicalSimilarity(other) + (1 - LEXICAL_WEIGHT) * semanticSimilarity(other);
    }

    /** Returns the first dimensions of the meaning. */
    public float[] leadingMeaning(int dimensions) {
        return meaning.components(dimensions);
    }

    double semanticSimilarity(TextVector other) {
        return meaning.similarity(other.meaning);
    }

    public double lexicalSimilarity(TextVector other) {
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
