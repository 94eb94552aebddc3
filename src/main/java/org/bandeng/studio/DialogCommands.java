package org.bandeng.studio;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.importer.FileDirectory;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogSchema;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemTranslator;
import org.bandeng.yaml.ProblemsException;

/**
 * Runs {@code dialogs check}, {@code test}, {@code graph} and {@code schema} without starting a server.
 *
 * <p>Exit codes: 0 success, 1 the dialogs have errors, 2 invalid command line.
 */
public final class DialogCommands {

    private static final int EXIT_OK = 0;
    private static final int EXIT_PROBLEMS = 1;
    private static final int EXIT_USAGE = 2;

    private static final String USAGE = """
            dialogs check [FOLDER] [--json]                 reads every file, walks every script, tells every mistake
            dialogs check FILE [--json]                     walks one script and those that lead to it
            dialogs test [FOLDER] [--directory=FILE.csv]    plays the stories beside the scripts, and the scenarios of all
            dialogs test [FOLDER] --accept                  writes what is said now into the stories that go otherwise
            dialogs graph [FOLDER] --dialog=NAME [--svg]    draws a script, in Mermaid's language or as SVG
            dialogs graph [FOLDER] --out=DIRECTORY          draws them all into files, both ways
            dialogs schema                                  prints the JSON Schema of scripts, for editors

            FOLDER is ./dialogs if it is not given. Mistakes are told in Chinese, with --english in English.""";

    private static final List<String> OPTIONS =
            List.of("--english", "--json", "--accept", "--directory=", "--dialog=", "--out=", "--svg");

    private final PrintStream out;

    private final Locale language;

    private DialogCommands(PrintStream out, Locale language) {
        this.language = language;
        this.out = out;
    }

    /**
     * Runs the {@code dialogs} command if the arguments name it.
     *
     * @return the exit code, or empty if they do not
     */
    public static Optional<Integer> run(PrintStream out, String... arguments) {
        List<String> words = List.of(arguments).stream()
                .filter(each -> !each.startsWith("--"))
                .toList();
        if (words.isEmpty() || !words.get(0).equals("dialogs")) {
            return Optional.empty();
        }
        List<String> options = List.of(arguments).stream()
                .filter(each -> each.startsWith("--"))
                .toList();
        return Optional.of(new DialogCommands(out, options.contains("--english") ? Locale.ENGLISH : Locale.CHINA)
                .run(words.subList(1, words.size()), options));
    }

    private int run(List<String> words, List<String> options) {
        String command = words.isEmpty() ? "" : words.get(0);
        Path folder = Path.of(words.size() > 1 ? words.get(1) : "dialogs")
                .toAbsolutePath()
                .normalize();
        Optional<String> unknown = options.stream()
                .filter(option -> OPTIONS.stream().noneMatch(option::startsWith))
                .findFirst();
        if (unknown.isPresent()) {
            printTranslated("\"%s\" is not known; did you mean \"%s\"?"
                    .formatted(unknown.get(), ClosestName.to(unknown.get(), OPTIONS)));
            return EXIT_USAGE;
        }
        try {
            return switch (command) {
                case "check" -> check(folder, options.contains("--json"));
                case "graph" -> graph(folder, options);
                case "schema" -> schema();
                case "test" -> options.contains("--accept") ? accept(folder, options) : test(folder, options);
                default -> printUsage();
            };
        } catch (ProblemsException e) {
            if (options.contains("--json")) {
                out.println(CheckReport.json(new ScriptCheckReport(e.problems(), List.of(), List.of())));
            } else {
                CheckReport.print(new ScriptCheckReport(e.problems(), List.of(), List.of()), out, language);
            }
            return EXIT_PROBLEMS;
        }
    }

    private int printUsage() {
        out.println(USAGE);
        return EXIT_USAGE;
    }

    private int check(Path path, boolean json) {
        ScriptCheckReport report = Files.isRegularFile(path) ? checkFile(path) : checkFolder(path);
        if (json) {
            out.println(CheckReport.json(report));
        } else {
            CheckReport.print(report, out, language);
        }
        return report.isFine() ? EXIT_OK : EXIT_PROBLEMS;
    }

    private static ScriptCheckReport checkFolder(Path folder) {
        requireNone(DialogFiles.misnamed(folder));
        DialogRelease release = DialogRelease.read(folder);
        return withWarnings(
                CheckReport.withExamples(ScriptChecker.check(release.scripts()), release), release, script -> true);
    }

    private static ScriptCheckReport checkFile(Path file) {
        Path folder = Objects.requireNonNull(file.getParent());
        String name = String.valueOf(file.getFileName());
        requireNone(DialogFiles.misnamed(folder).stream()
                .filter(problem -> problem.file().endsWith("/" + name))
                .toList());
        if (!DialogFiles.isContent(file)) {
            throw new ProblemsException(
                    List.of(new Problem(name, 1, 1, "this is no script; give a script or its folder")));
        }
        if (DialogFiles.isScript(name)) {
            // Reading the file alone is fast and finds most errors.
            DialogFiles.validateScript(folder, name);
        }
        DialogRelease release = DialogRelease.read(folder);
        Set<String> changed = release.scripts().all().stream()
                .map(Script::name)
                .filter(script -> !DialogFiles.isScript(name) || name.equals(script + ".yaml"))
                .collect(Collectors.toSet());
        return withWarnings(
                ScriptChecker.checkChanged(release.scripts(), changed),
                release,
                script -> changed.contains(script.name()));
    }

    private static ScriptCheckReport withWarnings(
            ScriptCheckReport report, DialogRelease release, Predicate<Script> wanted) {
        return new ScriptCheckReport(
                report.problems(),
                Stream.concat(
                                report.notes().stream(),
                                release.scripts().all().stream()
                                        .filter(wanted)
                                        .flatMap(script -> ScriptWarnings.of(script, release).stream()))
                        .toList(),
                report.explored());
    }

    private static void requireNone(List<Problem> problems) {
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
    }

    private void printTranslated(String line) {
        out.println(ProblemTranslator.translate(line, language));
    }

    private int schema() {
        out.print(DialogSchema.json());
        return EXIT_OK;
    }

    private int graph(Path folder, List<String> options) {
        DialogRelease release = DialogRelease.read(folder);
        Optional<String> directory = option(options, "--out=");
        if (directory.isPresent()) {
            release.scripts().all().forEach(script -> draw(script, Path.of(directory.get())));
            printTranslated(
                    "%d scripts drawn in %s.".formatted(release.scripts().all().size(), directory.get()));
            return EXIT_OK;
        }
        Optional<String> name = option(options, "--dialog=");
        Optional<Script> script = name.flatMap(release.scripts()::named);
        if (script.isEmpty()) {
            List<String> names =
                    release.scripts().all().stream().map(Script::name).toList();
            printTranslated(
                    name.isEmpty()
                            ? "Say which with --dialog=NAME; there are: " + String.join(", ", names)
                            : "There is no dialog \"%s\"; did you mean \"%s\"?"
                                    .formatted(name.get(), ClosestName.to(name.get(), names)));
            return EXIT_USAGE;
        }
        Flowchart chart = Flowchart.of(script.get());
        out.print(options.contains("--svg") ? Svg.of(chart, Map.of()) + "\n" : Mermaid.of(chart));
        return EXIT_OK;
    }

    private static void draw(Script script, Path directory) {
        Flowchart chart = Flowchart.of(script);
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve(script.name() + ".svg"), Svg.of(chart, Map.of()));
            Files.writeString(directory.resolve(script.name() + ".mmd"), Mermaid.of(chart));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the picture of " + script.name(), e);
        }
    }

    private static Optional<String> option(List<String> options, String name) {
        return options.stream()
                .filter(option -> option.startsWith(name))
                .map(option -> option.substring(name.length()))
                .findFirst();
    }

    private int test(Path folder, List<String> options) {
        DialogRelease release = DialogRelease.read(folder);
        Coverage coverage = new Coverage();
        StoryPlayer player = new StoryPlayer(release, directory(options), coverage);
        List<Story> stories = StoryFile.readAll(folder);
        List<StoryPlayer.Mismatch> mismatches =
                stories.stream().flatMap(story -> player.play(story).stream()).toList();
        mismatches.forEach(out::println);
        for (Script script : release.scripts().all()) {
            coverage.missing(script)
                    .forEach(missing -> printTranslated(
                            "%s: no story: %s".formatted(script.head().file(), missing)));
        }
        RecoveryScenarios scenarios = new RecoveryScenarios(release, directory(options));
        List<RecoveryScenarios.Failure> failures = scenarios.playAll();
        failures.forEach(out::println);
        printTranslated("%d stories, %d mismatches, %s."
                .formatted(stories.size(), mismatches.size(), coverage.summary(release.scripts())));
        printTranslated("%d repairs that every script must survive, %d not survived."
                .formatted(scenarios.played(), failures.size()));
        return mismatches.isEmpty() && failures.isEmpty() ? EXIT_OK : EXIT_PROBLEMS;
    }

    private int accept(Path folder, List<String> options) {
        StoryPlayer player = new StoryPlayer(DialogRelease.read(folder), directory(options), new Coverage());
        Map<String, List<Story>> byFile = new LinkedHashMap<>();
        StoryFile.readAll(folder).forEach(story -> byFile.computeIfAbsent(story.dialog(), key -> new ArrayList<>())
                .add(story));
        // Do not rewrite files whose stories all pass.
        byFile.values().removeIf(stories -> stories.stream()
                .allMatch(story -> player.play(story).isEmpty()));
        byFile.forEach((dialog, stories) -> {
            String yaml = StoryWriter.toYaml(
                    stories, stories.stream().map(player::record).toList());
            try {
                Files.writeString(folder.resolve(dialog + ".test.yaml"), yaml);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot write the stories of " + dialog, e);
            }
        });
        printTranslated("%d files written.".formatted(byFile.size()));
        return EXIT_OK;
    }

    private static PlaceDirectory directory(List<String> options) {
        return option(options, "--directory=")
                .map(file -> FileDirectory.read(Path.of(file)))
                .orElseGet(FileDirectory::demo);
    }
}
