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
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.dialog.yaml.DialogSchema;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.FileWarnings;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemTranslator;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * Runs {@code dialogs check}, {@code test}, {@code graph} and {@code schema} without starting a server.
 *
 * <p>Exit codes: 0 success, 1 the dialogs have errors, 2 invalid command line.
 */
@Command(
        name = "dialogs",
        description = "Checks, tests and draws dialog scripts.",
        footer = {"", "FOLDER is ./dialogs if it is not given. Example: dialogs check dialogs/reports/lighting.yaml"})
public final class DialogCommands {

    private static final int EXIT_OK = 0;
    private static final int EXIT_PROBLEMS = 1;
    private static final int EXIT_USAGE = 2;

    private static final String FOLDER = "The folder of the scripts; ./dialogs if it is not given.";

    private final PrintStream out;

    @Option(names = "--english", scope = ScopeType.INHERIT, description = "Tells mistakes in English, not in Chinese.")
    private boolean english;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Tells mistakes as JSON.")
    private boolean json;

    @Option(
            names = "--accept",
            scope = ScopeType.INHERIT,
            description = "test: writes what is said now into the stories that go otherwise.")
    private boolean accept;

    @Option(
            names = "--directory",
            paramLabel = "FILE.csv",
            scope = ScopeType.INHERIT,
            description = "test: the places; those of the sandbox if it is not given.")
    private @Nullable Path places;

    @Option(
            names = "--dialog",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "graph: the script to draw.")
    private @Nullable String dialog;

    @Option(names = "--svg", scope = ScopeType.INHERIT, description = "graph: draws SVG, not Mermaid's language.")
    private boolean svg;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            scope = ScopeType.INHERIT,
            description = "graph: draws all scripts into files, both ways.")
    private @Nullable Path pictures;

    public DialogCommands(PrintStream out) {
        this.out = out;
    }

    @Command(description = "Reads every file, walks every script and tells every mistake.")
    int check(
            @Parameters(
                            paramLabel = "FOLDER|FILE",
                            defaultValue = "dialogs",
                            description = {FOLDER, "Of a file, only that script and those that lead to it are walked."})
                    Path given) {
        Path path = locate(given.toAbsolutePath().normalize());
        return reportingProblems(
                () -> print(Files.isRegularFile(path) ? checkFile(path) : checkFolder(DialogFolder.rootOf(path))));
    }

    @Command(description = "Plays the stories beside the scripts, and the scenarios that every script must survive.")
    int test(@Parameters(paramLabel = "FOLDER", defaultValue = "dialogs", description = FOLDER) Path given) {
        Path folder = DialogFolder.rootOf(given.toAbsolutePath().normalize());
        return reportingProblems(() -> accept ? acceptStories(folder) : playStories(folder));
    }

    @Command(description = "Draws one script (--dialog) or all (--out) as flowcharts.")
    int graph(@Parameters(paramLabel = "FOLDER", defaultValue = "dialogs", description = FOLDER) Path given) {
        return reportingProblems(() -> draw(
                DialogRelease.read(DialogFolder.rootOf(given.toAbsolutePath().normalize()))));
    }

    @Command(description = "Prints the JSON Schema of scripts, for editors.")
    int schema() {
        out.print(DialogSchema.json());
        return EXIT_OK;
    }

    /** Finds {@code dialogs/lighting.yaml} in its subfolder, too. */
    private static Path locate(Path path) {
        Path folder = path.getParent();
        if (folder == null || Files.exists(path)) {
            return path;
        }
        Path found = DialogFolder.at(folder).path(String.valueOf(path.getFileName()));
        return Files.exists(found) ? found : path;
    }

    private int reportingProblems(IntSupplier command) {
        try {
            return command.getAsInt();
        } catch (ProblemsException e) {
            print(new ScriptCheckReport(e.problems(), List.of(), List.of()));
            return EXIT_PROBLEMS;
        }
    }

    private int print(ScriptCheckReport report) {
        if (json) {
            out.println(CheckReport.json(report));
        } else {
            CheckReport.print(report, out, language());
        }
        return report.isFine() ? EXIT_OK : EXIT_PROBLEMS;
    }

    private Locale language() {
        return english ? Locale.ENGLISH : Locale.CHINA;
    }

    private static ScriptCheckReport checkFolder(Path folder) {
        requireNone(DialogFileStore.misnamed(folder));
        DialogRelease release = DialogRelease.read(folder);
        return withWarnings(
                CheckReport.withExamples(ScriptChecker.check(release.scripts()), release),
                FileWarnings.ofAll(DialogFolder.at(folder), release.texts()),
                release,
                script -> true);
    }

    private static ScriptCheckReport checkFile(Path file) {
        Path folder = DialogFolder.rootOf(Objects.requireNonNull(file.getParent()));
        String name = String.valueOf(file.getFileName());
        requireNone(DialogFileStore.misnamed(folder).stream()
                .filter(problem -> problem.file().endsWith("/" + name))
                .toList());
        if (!DialogFileStore.isContent(file)) {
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
                FileWarnings.of(
                        DialogFolder.at(folder).label(name), release.texts().getOrDefault(name, "")),
                release,
                script -> changed.contains(script.name()));
    }

    private static ScriptCheckReport withWarnings(
            ScriptCheckReport report, List<Problem> ofFiles, DialogRelease release, Predicate<Script> wanted) {
        return new ScriptCheckReport(
                report.problems(),
                Stream.concat(
                                Stream.concat(ofFiles.stream(), report.notes().stream()),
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
        out.println(ProblemTranslator.translate(line, language()));
    }

    private int draw(DialogRelease release) {
        Path directory = pictures;
        if (directory != null) {
            release.scripts().all().forEach(script -> draw(script, directory));
            printTranslated(
                    "%d scripts drawn in %s.".formatted(release.scripts().all().size(), directory));
            return EXIT_OK;
        }
        Optional<String> name = Optional.ofNullable(dialog);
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
        out.print(svg ? Svg.of(chart, Map.of()) + "\n" : Mermaid.of(chart));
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

    private int playStories(Path folder) {
        DialogRelease release = DialogRelease.read(folder);
        Coverage coverage = new Coverage();
        StoryPlayer player = new StoryPlayer(release, directory(), coverage);
        List<Story> stories = StoryFile.readAll(folder);
        List<StoryPlayer.Mismatch> mismatches =
                stories.stream().flatMap(story -> player.play(story).stream()).toList();
        mismatches.forEach(out::println);
        for (Script script : release.scripts().all()) {
            coverage.missing(script)
                    .forEach(missing -> printTranslated(
                            "%s: no story: %s".formatted(script.head().file(), missing)));
        }
        RecoveryScenarios scenarios = new RecoveryScenarios(release, directory());
        List<RecoveryScenarios.Failure> failures = scenarios.playAll();
        failures.forEach(out::println);
        printTranslated("%d stories, %d mismatches, %s."
                .formatted(stories.size(), mismatches.size(), coverage.summary(release.scripts())));
        printTranslated("%d repairs that every script must survive, %d not survived."
                .formatted(scenarios.played(), failures.size()));
        return mismatches.isEmpty() && failures.isEmpty() ? EXIT_OK : EXIT_PROBLEMS;
    }

    private int acceptStories(Path folder) {
        StoryPlayer player = new StoryPlayer(DialogRelease.read(folder), directory(), new Coverage());
        Map<String, List<Story>> byFile = new LinkedHashMap<>();
        StoryFile.readAll(folder)
                .forEach(story -> byFile.computeIfAbsent(story.dialog(), key -> new ArrayList<>())
                        .add(story));
        // Do not rewrite files whose stories all pass.
        byFile.values()
                .removeIf(stories ->
                        stories.stream().allMatch(story -> player.play(story).isEmpty()));
        byFile.forEach((dialog, stories) -> {
            String yaml = StoryWriter.toYaml(
                    stories, stories.stream().map(player::record).toList());
            try {
                Files.writeString(DialogFolder.at(folder).path(dialog + ".test.yaml"), yaml);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot write the stories of " + dialog, e);
            }
        });
        printTranslated("%d files written.".formatted(byFile.size()));
        return EXIT_OK;
    }

    private PlaceDirectory directory() {
        return places == null ? FileDirectory.demo() : FileDirectory.read(places);
    }
}
