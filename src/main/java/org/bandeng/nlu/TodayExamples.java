package org.bandeng.nlu;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the rows of a {@link TodayList} are recognised by: the packaged sentences, and those that the office has added. A row that is
 * switched off keeps its sentences, so that they are not taken for the next best row.
 */
final class TodayExamples {

    private static final String PACKAGED = "understanding/today-problems.tsv";

    /** The office writes few sentences, which must hold their own among thousands. */
    private static final int OWN_WEIGHT = 3;

    /** From this similarity on, a packaged sentence that can wait gives way to an example of the office. */
    private static final double SAME_PROBLEM = 0.8;

    /** Holds the published list and a draft. A change of advice or season needs no new model. */
    private static final LoadingCache<Map<String, String>, PassageClassifier> CLASSIFIERS = Caffeine.newBuilder()
            .maximumSize(2)
            .build(written -> {
                Map<String, List<String>> all = withOwn(written);
                return new PassageClassifier(all, new NearestExamples(all));
            });

    /** The label of each sentence in the list. */
    private final Map<String, String> written = new TreeMap<>();

    private volatile @Nullable PassageClassifier classifier;

    TodayExamples(List<TodayList.Row> rows) {
        rows.forEach(row -> row.unlike().forEach(text -> written.put(text, PassageClassifier.NONE)));
        rows.forEach(row -> row.examples().forEach(text -> written.put(text, row.id())));
    }

    PassageClassifier classifier() {
        PassageClassifier known = classifier;
        if (known == null) {
            known = CLASSIFIERS.get(written);
            classifier = known;
        }
        return known;
    }

    /** Reads the packaged sentences, by the id of their row. They include those of the packaged list. */
    static Map<String, List<String>> packaged() {
        return LabelledSentences.read(PACKAGED);
    }

    private static Map<String, List<String>> withOwn(Map<String, String> written) {
        Map<String, List<String>> all = packaged();
        Map<String, String> own = new TreeMap<>(written);
        all.forEach((label, texts) -> texts.forEach(text -> own.remove(text, label)));
        if (own.isEmpty()) {
            return all;
        }
        List<String> plain =
                own.keySet().stream().map(PlainText::withoutAddress).toList();
        all.values().forEach(texts -> texts.removeIf(text -> plain.contains(PlainText.withoutAddress(text))));
        List<SentenceEmbedding> pressing = own.entrySet().stream()
                .filter(each -> !each.getValue().equals(PassageClassifier.NONE))
                .map(each -> meaning(each.getKey()))
                .toList();
        all.getOrDefault(PassageClassifier.NONE, new ArrayList<>()).removeIf(text -> isNear(meaning(text), pressing));
        own.forEach((text, label) ->
                all.computeIfAbsent(label, any -> new ArrayList<>()).addAll(Collections.nCopies(OWN_WEIGHT, text)));
        return all;
    }

    private static boolean isNear(SentenceEmbedding one, List<SentenceEmbedding> others) {
        return others.stream().anyMatch(other -> other.similarity(one) >= SAME_PROBLEM);
    }

    private static SentenceEmbedding meaning(String text) {
        return SentenceEncoder.shipped().encode(PlainText.withoutAddress(text));
    }
}
