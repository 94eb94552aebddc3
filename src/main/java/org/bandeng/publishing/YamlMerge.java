package org.bandeng.publishing;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Merges key by key. The forms for hours and routing write their whole file anew, so its lines have nothing in common with ours.
 */
final class YamlMerge {

    private boolean conflict;

    private YamlMerge() {}

    /** Returns the merged text; empty if both sides changed one value, or if the office's comments would be lost. */
    static Optional<String> merge(String base, String office, String shipped) {
        if (hasComments(office)) {
            return Optional.empty();
        }
        try {
            Yaml yaml = yaml();
            YamlMerge merge = new YamlMerge();
            Object merged = merge.value(yaml.load(base), yaml.load(office), yaml.load(shipped));
            return merge.conflict ? Optional.empty() : Optional.of(yaml.dump(merged));
        } catch (YAMLException unreadable) {
            return Optional.empty();
        }
    }

    static boolean hasComments(String text) {
        return text.lines().anyMatch(line -> line.startsWith("#") || line.contains(" #"));
    }

    private @Nullable Object value(@Nullable Object base, @Nullable Object office, @Nullable Object shipped) {
        if (Objects.equals(base, office)) {
            return shipped;
        }
        if (Objects.equals(base, shipped) || Objects.equals(office, shipped)) {
            return office;
        }
        if (office instanceof Map<?, ?> own && shipped instanceof Map<?, ?> ours) {
            return map(base instanceof Map<?, ?> before ? before : Map.of(), own, ours);
        }
        conflict = true;
        return office;
    }

    private Map<Object, Object> map(Map<?, ?> base, Map<?, ?> office, Map<?, ?> shipped) {
        Set<Object> keys = new LinkedHashSet<>(office.keySet());
        keys.addAll(shipped.keySet());
        Map<Object, Object> merged = new LinkedHashMap<>();
        for (Object key : keys) {
            Object value = value(base.get(key), office.get(key), shipped.get(key));
            if (value != null) {
                merged.put(key, value);
            }
        }
        return merged;
    }

    /** Reads every scalar as a text, so that 9:00 and dates are written back as they were. */
    private static Yaml yaml() {
        DumperOptions writing = new DumperOptions();
        writing.setSplitLines(false);
        LoaderOptions reading = new LoaderOptions();
        Resolver textsOnly = new Resolver() {
            @Override
            protected void addImplicitResolvers() {
                // None.
            }
        };
        return new Yaml(new SafeConstructor(reading), new Representer(writing), writing, reading, textsOnly);
    }
}
