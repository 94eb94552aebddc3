package org.bandeng.dialog.yaml;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/**
 * Reads {@code notices.yaml} and each feature's {@code notices-FEATURE.yaml}. The packaged files define which notifications
 * exist. If an office's file lacks one, the packaged text is used, so an update can add notifications.
 */
public final class NotificationFiles {

    private static final Map<String, Map<String, Template>> PACKAGED = packaged();

    private NotificationFiles() {}
    /** Returns the names of all notifications. */
    public static List<String> names() {
        return PACKAGED.values().stream()
                .flatMap(file -> file.keySet().stream())
                .toList();
    }

    static boolean contains(String file) {
        return PACKAGED.containsKey(file);
    }

    static NotificationTexts read(DialogFolder folder, Map<String, String> texts, List<Problem> problems) {
        Map<String, Template> wording = new HashMap<>();
        PACKAGED.values().forEach(wording::putAll);
        Map<String, Template> shipped = Map.copyOf(wording);
        Map<String, String> former = new HashMap<>();
        PACKAGED.forEach((name, packaged) -> {
            YamlFile file = new YamlFile(folder.label(name));
            Optional.ofNullable(texts.get(name)).flatMap(file::read).ifPresent(top -> {
                List<String> formerNames = top.names().stream()
                        .filter(each -> !packaged.containsKey(each) && isFormer(name, each))
                        .toList();
                top.allowOnly(Stream.concat(packaged.keySet().stream(), formerNames.stream())
                        .toList());
                formerNames.forEach(each -> former.put(each, top.text(each)));
                packaged.keySet().stream()
                        .filter(top::has)
                        .forEach(each -> wording.put(
                                each,
                                PhrasesFile.checkedTemplate(
                                        top, each, top.text(each), NotificationTexts.PLACEHOLDERS, "a notice")));
            });
            problems.addAll(file.problems());
        });
        // A wording under the present name is the newer one.
        Map<String, Template> present = Map.copyOf(wording);
        FormerNotices.wordings(former, shipped).forEach((name, own) -> {
            String plain = FormerNotices.withoutKind(name);
            if (Objects.equals(present.get(plain), shipped.get(plain))) {
                wording.put(name, own);
            }
        });
        return new NotificationTexts(wording);
    }

    private static boolean isFormer(String file, String name) {
        return FormerNotices.wasShipped(file, name)
                || !FormerNotices.successorsOf(name).isEmpty();
    }

    private static Map<String, Map<String, Template>> packaged() {
        Map<String, Map<String, Template>> files = new TreeMap<>();
        for (String name : PackagedFiles.names()) {
            if (name.startsWith("notices") && name.endsWith(".yaml")) {
                YamlMap top = new YamlFile(name).read(PackagedFiles.text(name)).orElseThrow();
                files.put(
                        name,
                        top.names().stream()
                                .collect(Collectors.toMap(each -> each, each -> new Template(top.text(each)))));
            }
        }
        return files;
    }
}
