package org.bandeng.dialog.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Reads {@code notices.yaml} and each feature's {@code notices-FEATURE.yaml}. The packaged files define which notifications
 * exist. If an office's file lacks one, the packaged text is used, so an update can add notifications.
 */
public final class NotificationFiles {

    /** Notifications of earlier versions. Files that an office has edited may still contain them. */
    private static final Pattern RETIRED =
            Pattern.compile("(?:line|topic|ballot|occasion|agreement|duty|talent|works|canvass|care)-.+");

    private static final Map<String, Map<String, Template>> PACKAGED = packaged();

    private NotificationFiles() {}
    /** Returns the names of all notifications. */
    public static List<String> names() {
        return PACKAGED.values().stream()
                .flatMap(file -> file.keySet().stream())
                .toList();
    }
    /** Whether the notification existed only in earlier versions. */
    public static boolean isRetired(String name) {
        return RETIRED.matcher(name).matches() && !names().contains(name);
    }

    static boolean contains(String file) {
        return PACKAGED.containsKey(file);
    }

    static NotificationTexts read(String folder, Map<String, String> texts, List<Problem> problems) {
        Map<String, Template> wording = new HashMap<>();
        PACKAGED.forEach((name, packaged) -> {
            wording.putAll(packaged);
            YamlFile file = new YamlFile(folder + "/" + name);
            Optional.ofNullable(texts.get(name)).flatMap(file::read).ifPresent(top -> {
                top.allowOnly(Stream.concat(
                                packaged.keySet().stream(),
                                top.names().stream()
                                        .filter(each -> name.equals("notices.yaml")
                                                && RETIRED.matcher(each).matches()))
                        .toList());
                packaged.keySet().stream()
                        .filter(top::has)
                        .forEach(each -> wording.put(
                                each,
                                DialogFiles.checkedTemplate(
                                        top, each, top.text(each), NotificationTexts.PLACEHOLDERS, "a notice")));
            });
            problems.addAll(file.problems());
        });
        return new NotificationTexts(wording);
    }

    private static Map<String, Map<String, Template>> packaged() {
        Map<String, Map<String, Template>> files = new TreeMap<>();
        try {
            for (Resource resource : new PathMatchingResourcePatternResolver(NotificationFiles.class.getClassLoader())
                    .getResources("classpath:dialogs/notices*.yaml")) {
                String name = String.valueOf(resource.getFilename());
                YamlMap top = new YamlFile(name)
                        .read(resource.getContentAsString(StandardCharsets.UTF_8))
                        .orElseThrow();
                files.put(
                        name,
                        top.names().stream()
                                .collect(Collectors.toMap(each -> each, each -> new Template(top.text(each)))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged notices cannot be read", e);
        }
        return files;
    }
}
