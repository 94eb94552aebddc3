package org.bandeng.ops.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.bandeng.yaml.ClosestName;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Detects misspelt Bandeng settings and invalid values. The build lists all settings and their types, from the property records
 * and from {@code additional-spring-configuration-metadata.json}.
 */
@Slf4j
final class ConfigurationPropertiesValidator {

    private static final String PREFIX = "bandeng.";
    private static final String SETTINGS = "META-INF/spring-configuration-metadata.json";

    private ConfigurationPropertiesValidator() {}

    /**
     * Checks every setting that begins with {@code bandeng.}, wherever it is set.
     *
     * @throws CannotStartException if there is no such setting
     * @throws org.springframework.boot.context.properties.bind.BindException if its value cannot be read
     */
    static void check(ConfigurableEnvironment environment) throws IOException {
        Map<String, String> types = types();
        Map<String, String> names = new TreeMap<>();
        types.keySet().forEach(name -> names.put(normalize(name), name));
        Set<String> former = FormerSettings.names().stream()
                .map(ConfigurationPropertiesValidator::normalize)
                .collect(Collectors.toSet());
        for (PropertySource<?> source : environment.getPropertySources()) {
            String[] set = source instanceof EnumerablePropertySource<?> all ? all.getPropertyNames() : new String[0];
            Stream.of(set)
                    .filter(name -> name.startsWith(PREFIX) || name.startsWith("BANDENG_"))
                    .filter(name -> !names.containsKey(normalize(name)) && !former.contains(normalize(name)))
                    .forEach(name -> reportUnknown(
                            name,
                            names.getOrDefault(ClosestName.to(normalize(name), names.keySet()), ""),
                            source instanceof SystemEnvironmentPropertySource));
        }
        types.forEach((name, type) -> read(environment, name, type));
    }

    private static void reportUnknown(String name, String meant, boolean inEnvironment) {
        BilingualText problem = new BilingualText("There is no setting \"%s\".", "没有“%s”这项设置。").formatted(name);
        BilingualText remedy = new BilingualText(
                        "Did you mean \"%s\"? docs/reference/settings.md lists them all.",
                        "是不是想写“%s”？全部设置见 docs/reference/settings.md。")
                .formatted(inEnvironment ? meant.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT) : meant);
        if (!inEnvironment) {
            throw new CannotStartException(problem, remedy);
        }
        // Kubernetes sets BANDENG_PORT and others for a service of that name.
        log.warn("{}", problem.then(remedy));
    }

    /** Returns the types of Bandeng's settings by name. */
    static Map<String, String> types() throws IOException {
        Map<String, String> types = new TreeMap<>();
        try (InputStream in = new ClassPathResource(SETTINGS).getInputStream()) {
            for (JsonNode property : JsonMapper.shared().readTree(in).path("properties")) {
                String name = property.path("name").asString("");
                if (name.startsWith(PREFIX)) {
                    types.put(name, property.path("type").asString(""));
                }
            }
        }
        return types;
    }

    /** Normalizes a name, so that environment variables and indexed list entries match their setting. */
    private static String normalize(String name) {
        return name.replaceAll("\\[.*|_[0-9]+$", "")
                .replaceAll("[^A-Za-z0-9]", "")
                .toLowerCase(Locale.ROOT);
    }

    private static void read(ConfigurableEnvironment environment, String name, String type) {
        if (ClassUtils.isPresent(type, null)) {
            Binder.get(environment).bind(name, Bindable.of(ClassUtils.resolveClassName(type, null)));
        }
    }
}
