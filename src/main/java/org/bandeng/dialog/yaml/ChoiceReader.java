package org.bandeng.dialog.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.yaml.YamlMap;

/** Reads the options of a {@code choose} step, and checks that a resident can pick each of them. */
final class ChoiceReader {

    private ChoiceReader() {}

    static ChoiceSlot read(YamlMap map) {
        Map<String, ChoiceSlot.Option> options = new LinkedHashMap<>();
        map.map("options")
                .ifPresent(each -> each.names().forEach(key -> {
                    if (!key.matches("[a-z][a-z0-9_-]{0,30}")) {
                        each.problemAt(key, "\"%s\" cannot be a key; use small letters, digits and -".formatted(key));
                    }
                    options.put(key, option(each, key));
                }));
        if (options.size() < 2 || options.size() > 9) {
            map.problem("\"choose\" needs \"options\", 2 to 9 of them");
        }
        ChoiceSlot kind = new ChoiceSlot(options);
        map.map("options").ifPresent(each -> options.keySet().forEach(key -> checkSelectable(each, key, kind)));
        return kind;
    }

    /** Checks that an option's label and each of its synonyms select that option. */
    private static void checkSelectable(YamlMap options, String key, ChoiceSlot kind) {
        ChoiceSlot.Option option = Objects.requireNonNull(kind.options().get(key));
        List<String> said = new ArrayList<>(option.words());
        said.add(0, option.label());
        for (String words : said) {
            Optional<String> chosen = kind.chosenBy(words);
            if (!words.isEmpty() && chosen.isEmpty()) {
                options.problemAt(
                        key,
                        "no answer can mean \"%s\": who says \"%s\" could mean another option as well, or none; use other words"
                                .formatted(key, words));
            } else if (!words.isEmpty() && !chosen.get().equals(key)) {
                options.problemAt(
                        key,
                        "\"%s\" is an answer for \"%s\", too; use words that only one option has"
                                .formatted(words, chosen.get()));
            }
        }
    }

    private static ChoiceSlot.Option option(YamlMap options, String key) {
        if (!options.isMap(key)) {
            return new ChoiceSlot.Option(options.text(key), List.of());
        }
        YamlMap option = options.map(key).orElseThrow();
        option.allowOnly(Grammar.names(Grammar.OPTION));
        return new ChoiceSlot.Option(option.text("label"), option.texts("words"));
    }
}
