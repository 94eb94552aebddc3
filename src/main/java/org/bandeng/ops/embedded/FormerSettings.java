package org.bandeng.ops.embedded;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import lombok.extern.slf4j.Slf4j;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Lets the settings of earlier releases work under their old names, as properties and as environment variables. */
@Slf4j
final class FormerSettings {

    /** Marks a setting that nothing needs any more. */
    private static final String UNUSED = "";

    private static final Map<String, String> PRESENT_NAMES = new TreeMap<>(Map.ofEntries(
            Map.entry("bandeng.cache", UNUSED),
            Map.entry("bandeng.canvass.pulses-a-month", "bandeng.poll.samples-a-month"),
            Map.entry("bandeng.conversation.most-at-once", "bandeng.conversation.rate-limit"),
            Map.entry("bandeng.conversation.put-by-after", "bandeng.conversation.pause-after"),
            Map.entry("bandeng.conversation.state-life", "bandeng.conversation.state-ttl"),
            Map.entry("bandeng.conversation.tell-from", "bandeng.conversation.broadcast-from"),
            Map.entry("bandeng.conversation.tell-until", "bandeng.conversation.broadcast-until"),
            Map.entry("bandeng.dialogs.walk", UNUSED),
            Map.entry("bandeng.opinion.api-key", "bandeng.llm.api-key"),
            Map.entry("bandeng.opinion.model", "bandeng.llm.model"),
            Map.entry("bandeng.opinion.rest", "bandeng.llm.rest"),
            Map.entry("bandeng.opinion.timeout", "bandeng.llm.timeout"),
            Map.entry("bandeng.opinion.url", "bandeng.llm.url")));

    private FormerSettings() {}

    static Set<String> names() {
        return PRESENT_NAMES.keySet();
    }

    /** Passes each old setting's value on to its present name, and warns once. A value under the present name wins. */
    static void apply(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        Map<String, Object> values = new HashMap<>();
        PRESENT_NAMES.forEach((former, present) -> binder.bind(former, String.class)
                .ifBound(value -> {
                    if (present.equals(UNUSED)) {
                        log.warn("The setting \"{}\" is no longer needed; you can remove it.", former);
                    } else if (!binder.bind(present, String.class).orElse("").isEmpty()) {
                        log.warn(
                                "The setting \"{}\" is ignored, because its new name \"{}\" is set too.",
                                former,
                                present);
                    } else {
                        log.warn(
                                "The setting \"{}\" is now called \"{}\". The old name goes on working.",
                                former,
                                present);
                        values.put(present, value);
                    }
                }));
        // First, because a compose file may pass the present name with an empty value.
        environment.getPropertySources().addFirst(new MapPropertySource("formerSettings", values));
    }
}
