package org.bandeng.publishing;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.nlu.EnglishClassifier;
import org.bandeng.nlu.LabelledSentences;

/** The category model for English. It learns from the packaged examples and from each script's {@code english examples}. */
public final class EnglishCategories {

    /** The label of questions for the office's hours, telephone number or address. No script has it. */
    public static final String OFFICE = "office-details";

    private static final LoadingCache<Scripts, EnglishClassifier> LEARNED =
            Caffeine.newBuilder().weakKeys().build(scripts -> new EnglishClassifier(examples(scripts)));

    private EnglishCategories() {}

    public static EnglishClassifier of(Scripts scripts) {
        return LEARNED.get(scripts);
    }

    /** Training on an office's own examples takes seconds, and an English alarm must not wait for it. */
    static void prepare(Scripts scripts) {
        new Thread(() -> of(scripts), "english-trainer").start();
    }

    /** Returns the sentences by label. Those of a script that the office has removed are left out. */
    public static Map<String, List<String>> examples(Scripts scripts) {
        Map<String, List<String>> examples =
                new HashMap<>(LabelledSentences.read("understanding/categories-english.tsv"));
        examples.keySet()
                .removeIf(label -> !label.equals(OFFICE) && scripts.named(label).isEmpty());
        for (Script script : scripts.all()) {
            examples.merge(
                    script.name(),
                    script.head().englishExamples(),
                    (packaged, own) ->
                            Stream.concat(packaged.stream(), own.stream()).toList());
        }
        examples.values().removeIf(List::isEmpty);
        return examples;
    }
}
