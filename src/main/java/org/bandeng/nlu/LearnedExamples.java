package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;

/**
 * The examples and aliases that staff added, oldest first. Of two entries for the same text, the later one wins.
 *
 * @param aliases residents' names for places
 */
public record LearnedExamples(List<Example> examples, List<Alias> aliases) {

    /** No examples and no aliases. */
    public static final LearnedExamples NOTHING = new LearnedExamples(List.of(), List.of());

    /**
     * How many script examples one correction counts as, because it is specific to this community. With a lower weight,
     * slightly different wordings are still misclassified.
     */
    private static final int WEIGHT = 3;

    public LearnedExamples {
        examples = List.copyOf(examples);
        aliases = List.copyOf(aliases);
    }

    /** A text and its category. */
    public record Example(String words, String category) {}

    /** An alternative name for a place. */
    public record Alias(String name, PlaceId place) {}

    /** Adds the learned examples to the scripts' examples, replacing those with the same text. */
    Map<String, List<String>> applyTo(Map<String, List<String>> scripts) {
        Map<String, Example> corrections = new LinkedHashMap<>();
        examples.stream()
                .filter(example -> scripts.containsKey(example.category()))
                .forEach(example -> corrections.put(PlainText.withoutAddress(example.words()), example));
        Map<String, List<String>> all = new HashMap<>();
        scripts.forEach((category, sentences) -> all.put(
                category,
                new ArrayList<>(sentences.stream()
                        .filter(sentence ->
                                corrections.isEmpty() || !corrections.containsKey(PlainText.withoutAddress(sentence)))
                        .toList())));
        corrections.values().forEach(correction -> {
            for (int i = 0; i < WEIGHT; i++) {
                all.getOrDefault(correction.category(), new ArrayList<>()).add(correction.words());
            }
        });
        return all;
    }

    /** Returns the directory with the learned aliases added. */
    PlaceDirectory applyTo(PlaceDirectory directory) {
        if (aliases.isEmpty()) {
            return directory;
        }
        Map<String, PlaceId> names = new LinkedHashMap<>();
        aliases.forEach(alias -> names.put(alias.name(), alias.place()));
        Collection<Place> places = directory.places();
        return new PlaceDirectory(
                places.stream()
                        .map(place -> place.withAliases(Stream.concat(
                                        place.aliases().stream(),
                                        names.entrySet().stream()
                                                .filter(each -> each.getValue().equals(place.id()))
                                                .map(Map.Entry::getKey))
                                .distinct()
                                .toList()))
                        .toList(),
                directory.grids(),
                directory.former());
    }
}
