package org.bandeng.dialog.yaml;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.StandardReplies;
import org.bandeng.dialog.Template;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.jspecify.annotations.Nullable;

/** Reads the standard replies that all scripts share. */
final class PhrasesFile {

    static final String NAME = "phrases.yaml";

    private PhrasesFile() {}

    static StandardReplies read(DialogFolder folder, @Nullable String text, List<Problem> problems) {
        String name = folder.label(NAME);
        Map<String, List<Template>> phrases = new HashMap<>();
        Map<String, List<String>> words = new HashMap<>();
        YamlFile file = new YamlFile(name);
        Optional<YamlMap> own = Optional.ofNullable(text).flatMap(file::read);
        own.ifPresent(top -> top.allowOnly(Stream.concat(StandardReplies.NAMES.stream(), Stream.of("words"))
                .toList()));
        YamlMap shipped = new YamlFile(NAME).read(PackagedFiles.text(NAME)).orElseThrow();
        // An office's file lacks the phrases that were added after it was written.
        for (String each : StandardReplies.NAMES) {
            YamlMap top = own.filter(map -> map.has(each)).orElse(shipped);
            phrases.put(
                    each,
                    top.texts(each).stream()
                            .map(said -> checkedTemplate(top, each, said, StandardReplies.PLACEHOLDERS, "a phrase"))
                            .toList());
        }
        commands(own.flatMap(top -> top.map("words")), shipped.map("words").orElseThrow(), words);
        problems.addAll(file.problems());
        return new StandardReplies(phrases, words);
    }

    private static void commands(Optional<YamlMap> own, YamlMap shipped, Map<String, List<String>> words) {
        own.ifPresent(commands -> commands.allowOnly(StandardReplies.COMMANDS));
        for (String command : StandardReplies.COMMANDS) {
            YamlMap commands = own.filter(map -> map.has(command)).orElse(shipped);
            List<String> said = commands.texts(command);
            if (said.isEmpty()) {
                commands.problem("\"%s\" needs the words that residents say for it".formatted(command));
            }
            words.put(command, said);
        }
    }

    static Template checkedTemplate(YamlMap map, String key, String text, Set<String> given, String what) {
        Template template = new Template(text);
        // The table of translations repeats the lines of any script, with their variables.
        template.names().stream()
                .filter(used -> !key.equals(NotificationTexts.ENGLISH_LINES))
                .filter(used -> !given.contains(used))
                .forEach(used -> map.problemAt(
                        key,
                        "%s knows no \"%s\"; did you mean \"%s\"?".formatted(what, used, ClosestName.to(used, given))));
        return template;
    }
}
