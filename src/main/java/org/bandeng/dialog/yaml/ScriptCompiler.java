package org.bandeng.dialog.yaml;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.ValueType;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/** Compiles the scripts of a folder with their examples. */
final class ScriptCompiler {

    private static final Pattern CALL = Pattern.compile("- call: *([a-z0-9-]+)");

    /** Caches compiled scripts, because publishing one script reloads all of them. */
    private static final Cache<Source, Script> SCRIPT_CACHE =
            Caffeine.newBuilder().maximumSize(100).build();

    /** The cache key: all inputs to the compilation of a script. */
    private record Source(
            String file,
            String text,
            String examples,
            Map<String, Map<String, ValueType>> called,
            Set<String> inherited) {}

    private ScriptCompiler() {}

    /** Compiles called scripts before their callers, which need their slot types. */
    static Map<String, Script> compile(
            DialogFolder folder, Map<String, String> sources, Map<String, String> texts, List<Problem> problems) {
        Map<String, Script> scripts = new LinkedHashMap<>();

        Set<String> order = new LinkedHashSet<>();
        sources.keySet().forEach(name -> addInCallOrder(name, sources, order, new HashSet<>()));
        Set<String> unhandled = new HashSet<>(Grammar.REQUIRED_EVENTS);
        texts.forEach((name, text) ->
                unhandled.removeAll(DialogFiles.isScript(name) ? DialogFiles.eventsOf(text) : Set.of()));
        for (String fileName : order) {
            String text = Objects.requireNonNull(sources.get(fileName));
            String file = folder.label(fileName);
            Map<String, Map<String, ValueType>> called = calledSlotTypes(text, scripts);
            String examples = texts.getOrDefault(fileName.replace(".yaml", DialogFiles.EXAMPLES), "");
            YamlFile examplesFile = new YamlFile(folder.label(fileName.replace(".yaml", DialogFiles.EXAMPLES)));
            Set<String> inherited = FormerSyntax.inheritedEvents(fileName, unhandled);
            Source source = new Source(file, text, examples, called, inherited);
            Script known = SCRIPT_CACHE.getIfPresent(source);
            ScriptReader reader = new ScriptReader(file, inherited);
            Optional.ofNullable(known)
                    .or(() -> reader.read(
                            text, examples(examplesFile, examples), name -> called.getOrDefault(name, Map.of())))
                    .filter(script -> examplesFile.problems().isEmpty())
                    .ifPresent(script -> {
                        SCRIPT_CACHE.put(source, script);
                        String own = fileName.replace(".yaml", "");
                        if (own.equals(script.name())) {
                            scripts.put(own, script);
                        } else {
                            problems.add(Problem.at(
                                    file,
                                    text,
                                    "dialog:",
                                    texts.containsKey(script.name() + ".yaml")
                                            ? "the script \"%s\" exists already; give this one its own name: \"dialog: %s\""
                                                    .formatted(script.name(), own)
                                            : "this file must have the name of its script \"%s\"; write \"dialog: %s\""
                                                    .formatted(script.name(), own)));
                        }
                    });
            problems.addAll(reader.problems());
            problems.addAll(examplesFile.problems());
        }
        return new TreeMap<>(scripts);
    }

    private static List<String> examples(YamlFile file, String text) {
        Optional<YamlMap> top = text.isBlank() ? Optional.empty() : file.read(text);
        top.ifPresent(map -> map.allowOnly(List.of("examples")));
        return top.map(map -> map.texts("examples")).orElse(List.of());
    }

    /** Returns the slot types of each called script, by script name. */
    private static Map<String, Map<String, ValueType>> calledSlotTypes(String text, Map<String, Script> scripts) {
        return CALL.matcher(text)
                .results()
                .map(call -> scripts.get(call.group(1)))
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(Script::name, ScriptCompiler::slots, (a, b) -> a));
    }

    static void addInCallOrder(String name, Map<String, String> sources, Set<String> order, Set<String> visited) {
        String text = sources.get(name);
        if (text == null || !visited.add(name)) {
            return;
        }
        Matcher call = CALL.matcher(text);
        while (call.find()) {
            addInCallOrder(call.group(1) + ".yaml", sources, order, visited);
        }
        order.add(name);
    }

    static Map<String, ValueType> slots(Script script) {
        return script.questions()
                .collect(Collectors.toMap(
                        Question::slot, question -> question.kind().type(), (a, b) -> a));
    }
}
