package org.bandeng.nlu;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Converts texts to comparable vectors. Term rarity comes from the general examples, not from the compared texts. A vector
 * therefore does not depend on other reports, and a hundred similar complaints do not make their terms common.
 */
public final class TextVectorizer {

    /** The pairs and triples of characters that occur. */
    private final TermIndex index;

    /** In how many sentences each of them occurs. */
    private final short[] sentencesWith;

    private final int sentences;

    /** @param sentences residents' sentences of all categories */
    TextVectorizer(Collection<List<String>> sentences) {
        long[] all = sentences.stream()
                .flatMap(List::stream)
                .flatMapToLong(sentence -> Arrays.stream(distinct(grams(PlainText.withoutAddress(sentence)))))
                .sorted()
                .toArray();
        long[] grams = distinct(all);
        this.index = new TermIndex(grams);
        this.sentencesWith = new short[grams.length];
        int gram = 0;
        for (long each : all) {
            gram += each == grams[gram] ? 0 : 1;
            sentencesWith[gram] += sentencesWith[gram] < Short.MAX_VALUE ? 1 : 0;
        }
        this.sentences = sentences.stream().mapToInt(List::size).sum();
    }

    /** The vector of a text; takes some microseconds. */
    public TextVector vector(String text) {
        return vector(text, new TextAnalyses());
    }

    /** Returns the vector of a text, which a turn computes once. */
    public TextVector vector(String text, TextAnalyses analyses) {
        String plain = analyses.withoutAddress(text);
        return analyses.once(this, plain, () -> weighed(grams(plain), analyses.meaning(text)));
    }

    private TextVector weighed(long[] all, SentenceEmbedding meaning) {
        long[] distinct = distinct(all);
        float[] weights = new float[distinct.length];
        double square = 0;
        int next = 0;
        for (int i = 0; i < distinct.length; i++) {
            int first = next;
            while (next < all.length && all[next] == distinct[i]) {
                next++;
            }
            double weight = (1 + Math.log(next - first)) * rarity(distinct[i]);
            weights[i] = (float) weight;
            square += weight * weight;
        }
        float length = (float) Math.sqrt(square);
        for (int i = 0; i < weights.length; i++) {
            weights[i] /= length;
        }
        return new TextVector(distinct, weights, meaning);
    }

    /** Removes duplicates without a stream, which would box half a million numbers at every start-up. */
    private static long[] distinct(long[] ascending) {
        long[] distinct = new long[ascending.length];
        int count = 0;
        for (long each : ascending) {
            if (count == 0 || distinct[count - 1] != each) {
                distinct[count++] = each;
            }
        }
        return Arrays.copyOf(distinct, count);
    }

    private double rarity(long gram) {
        int known = index.positionOf(gram);
        return Math.log((1.0 + sentences) / (1 + (known < 0 ? 0 : sentencesWith[known]))) + 1;
    }

    /** Every pair and triple of characters, as often as it occurs, ascending. */
    private static long[] grams(String plain) {
        long[] grams = new long[Math.max(0, 2 * plain.length() - 3)];
        int count = 0;
        for (int i = 1; i < plain.length(); i++) {
            long pair = (long) plain.charAt(i - 1) << Character.SIZE | plain.charAt(i);
            grams[count++] = pair;
            if (i > 1) {
                grams[count++] = (long) plain.charAt(i - 2) << 2 * Character.SIZE | pair;
            }
        }
        Arrays.sort(grams);
        return grams;
    }
}
