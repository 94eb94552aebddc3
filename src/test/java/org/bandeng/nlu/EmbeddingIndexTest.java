package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.nlu.EmbeddingIndex.Match;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the index with a search through everything. */
@Tag(Tags.SLOW)
class EmbeddingIndexTest {

    private static final List<SentenceEmbedding> ALL = EmergencyDetector.examples().values().stream()
            .flatMap(List::stream)
            .sorted()
            .map(PlainText::withoutAddress)
            .map(SentenceEncoder.shipped()::encode)
            .toList();
    private static final List<SentenceEmbedding> ASKED = every(400, 0);
    private static final List<SentenceEmbedding> KNOWN = every(4, 1);

    private final EmbeddingIndex index = new EmbeddingIndex(KNOWN, each -> each);

    @Test
    void nearlyAllOfTheNearestAreFound() {
        long found = 0;
        for (SentenceEmbedding asked : ASKED) {
            List<Match> nearest = index.nearest(asked, 12);
            assertThat(nearest).hasSize(12);
            found += exactly(asked).stream().limit(12).filter(nearest::contains).count();
        }

        assertThat(found / (12.0 * ASKED.size())).isGreaterThan(0.93);
    }

    @Test
    void nearlyAllThatReachASimilarityAreFoundAndNoOthers() {
        double found = 0;
        double all = 0;
        for (SentenceEmbedding asked : ASKED) {
            List<Match> expected = exactly(asked).stream()
                    .filter(match -> match.similarity() >= 0.6)
                    .toList();
            List<Match> similar = index.similar(asked, 0.6);
            assertThat(expected).containsAll(similar);
            found += similar.size();
            all += expected.size();
        }

        assertThat(found / all).isGreaterThan(0.95);
    }

    @Test
    void aSmallIndexReturnsAllThatItHas() {
        assertThat(new EmbeddingIndex(KNOWN.subList(0, 3), each -> each).nearest(ASKED.get(0), 12))
                .hasSize(3);
        assertThat(new EmbeddingIndex(KNOWN.subList(0, 0), each -> each).nearest(ASKED.get(0), 12))
                .isEmpty();
    }

    private static List<Match> exactly(SentenceEmbedding asked) {
        return IntStream.range(0, KNOWN.size())
                .mapToObj(position -> new Match(position, asked.similarity(KNOWN.get(position))))
                .sorted(Comparator.comparingDouble(Match::similarity).reversed())
                .toList();
    }

    private static List<SentenceEmbedding> every(int step, int first) {
        return IntStream.iterate(first, i -> i < ALL.size(), i -> i + step)
                .mapToObj(ALL::get)
                .toList();
    }
}
