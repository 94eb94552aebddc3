package org.bandeng.studio.evaluation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.nlu.Analysis;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.studio.StoryFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@code eval FILE.tsv} without starting a server. It measures on labelled messages how well the bot understands residents
 * with the dialogs' examples.
 *
 * <p>Exit codes: 0 success, 2 invalid command line or file.
 */
@Command(
        name = "eval",
        customSynopsis =
                "eval [FILE.tsv] [--alt=FILE.tsv] [--pairs=FILE.tsv] [--issues=FILE.jsonl] [--turns=FILE.jsonl] [OPTION...]",
        description = "Measures on labelled messages how well the bot understands residents.",
        footer = EvalCommand.COLUMNS)
public final class EvalCommand implements Callable<Integer> {

    private static final int EXIT_OK = 0;
    private static final int EXIT_USAGE = 2;

    /** The label of messages that must not be forced into a category. */
    private static final String OTHER = "other";

    /** The column with marked personal data; it replaces the column text. */
    private static final String MARKED = "marked";

    static final String COLUMNS = """

            FILE.tsv has a header line and no quotes. Each column beside "text" adds a measure:
              category    "other" is for what must not be forced into one
              categories  those of a message with several requests
              source_id   names the row in the file of --alt
              urgency     the danger to life that the message speaks of (empty or "-": none)
              place       the full name of the place in the directory; several that it could be with "|"
                          between them, "?" if there is no such place, nothing if the message names none.
                          The columns floor, room and within (the place spoken of before) go with it
              answer      the first question of the entry of faq.yaml that is asked for ("-": none)
              from, to    a time in ISO form, said at the one in the column now. The column every has the
                          days of the week (1 Monday) on which it happens again and again
              marked      instead of text, with {name:...}, {phone:...}, {id:...} and {plate:...} around
                          what tells who somebody is""";

    private final PrintStream out;

    @Spec
    private @Nullable CommandSpec command;

    @Parameters(paramLabel = "FILE.tsv", arity = "0..1", description = "The labelled messages.")
    private @Nullable Path messages;

    @Option(
            names = "--alt",
            paramLabel = "FILE.tsv",
            description = "The columns source_id and alt_category: a second category that would do as well.")
    private @Nullable Path alternativeCategories;

    @Option(
            names = "--pairs",
            paramLabel = "FILE.tsv",
            description = "The columns title1, title2 and duplicate (1: both are about one problem, 0: they are not).")
    private @Nullable Path pairs;

    @Option(
            names = "--issues",
            paramLabel = "FILE.jsonl",
            description = "A JSON object a line with title, time and cluster, the same for all about one problem.")
    private @Nullable Path issues;

    @Option(
            names = "--turns",
            paramLabel = "FILE.jsonl",
            description = "Labelled turns: messages in their situation, with the commands that they mean.")
    private @Nullable Path turns;

    @Option(names = "--dialogs", paramLabel = "FOLDER", description = "The scripts; ./dialogs if it is not given.")
    private Path folder = Path.of("dialogs");

    @Option(
            names = "--directory",
            paramLabel = "FILE.csv",
            description = "The places; those of the sandbox if it is not given.")
    private @Nullable Path places;

    @Option(names = "--json", description = "Prints the result as JSON.")
    private boolean json;

    public EvalCommand(PrintStream out) {
        this.out = out;
    }

    @Override
    public Integer call() {
        boolean groups = pairs != null || issues != null;
        if (messages == null && !groups && turns == null) {
            throw new ParameterException(
                    Objects.requireNonNull(command).commandLine(), "Name a file, --pairs, --issues or --turns.");
        }
        try {
            Map<String, Object> report = new LinkedHashMap<>();
            if (messages != null) {
                measure(messages, report);
            }
            if (groups) {
                measureClustering(report);
            }
            if (turns != null) {
                report.put("commands", measureTurns(turns));
            }
            show(report);
            return EXIT_OK;
        } catch (NoSuchFileException e) {
            out.println("There is no file %s.".formatted(e.getFile()));
        } catch (IOException | IllegalArgumentException e) {
            out.println(messages == null ? e.getMessage() : "%s: %s".formatted(messages, e.getMessage()));
        }
        return EXIT_USAGE;
    }

    private Map<String, Object> measureTurns(Path file) throws IOException {
        List<LabelledTurn> labelled = LabelledTurn.parseAll(file.toString(), Files.readString(file));
        DialogRelease release = DialogRelease.read(folder);
        PlaceDirectory directory = places != null ? FileDirectory.read(places) : FileDirectory.demo();
        MessageReader reader = new MessageReader(release.understanding(), directory, null, StoryFile.NOW);
        return TurnScores.of(labelled, release, reader);
    }

    private void measureClustering(Map<String, Object> report) throws IOException {
        ClusteringScores scores =
                new ClusteringScores(DialogRelease.read(folder).understanding().vectorizer());
        if (pairs != null) {
            report.put("pairs", scores.ofPairs(pairs));
        }
        if (issues != null) {
            report.put("issues", scores.ofIssues(issues));
        }
    }

    private void measure(Path file, Map<String, Object> report) throws IOException {
        List<Map<String, String>> rows =
                Tsv.read(file, Tsv.header(file).contains(MARKED) ? List.of(MARKED) : List.of("text"));
        Map<String, String> alternatives = new HashMap<>();
        if (alternativeCategories != null) {
            Tsv.read(alternativeCategories, List.of("source_id", "alt_category"))
                    .forEach(row -> alternatives.put(row.get("source_id"), row.get("alt_category")));
        }
        // The first pass warms up the JIT compiler. The second is timed and starts with empty caches.
        PlaceDirectory directory = places != null ? FileDirectory.read(places) : FileDirectory.demo();
        analyze(DialogRelease.read(folder), directory, rows);
        DialogRelease release = DialogRelease.read(folder);
        TimedAnalyses reading = analyze(release, directory, rows);
        report.put("messages", rows.size());
        if (rows.stream().anyMatch(row -> row.containsKey("category"))) {
            categories(rows, reading.analyses(), alternatives, report);
        }
        if (rows.stream().anyMatch(row -> row.containsKey("categories"))) {
            report.put("requests", RequestScores.of(release, directory, rows));
        }
        if (rows.stream().anyMatch(row -> row.containsKey("place"))) {
            report.put("places", PlaceScores.of(rows, reading.analyses()));
        }
        if (rows.stream().anyMatch(row -> row.containsKey("urgency"))) {
            report.put("alarms", EmergencyScores.of(rows, reading.analyses()));
        }
        if (rows.stream().anyMatch(row -> row.containsKey("from"))) {
            Map<Map<String, String>, Analysis> read = new HashMap<>();
            for (int i = 0; i < rows.size(); i++) {
                read.put(rows.get(i), reading.analyses().get(i));
            }
            report.put(
                    "times",
                    DetailScores.times(
                            rows, row -> Optional.ofNullable(read.get(row)).map(Analysis::time)));
        }
        if (rows.stream().anyMatch(row -> row.containsKey(MARKED))) {
            report.put("personalData", DetailScores.personalData(rows));
        }
        if (rows.stream().anyMatch(row -> row.containsKey("answer"))) {
            report.put("answers", FaqScores.of(rows, release.understanding()));
        }
        report.put("latencyMicros", reading.latency());
    }

    private void show(Map<String, Object> report) {
        if (json) {
            out.println(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(report));
        } else {
            print(report, "");
        }
    }

    private record TimedAnalyses(List<Analysis> analyses, long[] nanos) {

        /** Returns the latency of all messages, and by the stage that decided them. */
        Map<String, Object> latency() {
            Map<String, Object> latency = new LinkedHashMap<>();
            latency.put("all", latency(i -> true));
            for (Analysis.Stage stage : Analysis.Stage.values()) {
                IntPredicate settled = i -> analyses.get(i).stage() == stage;
                if (IntStream.range(0, nanos.length).anyMatch(settled)) {
                    latency.put(stage.name().toLowerCase(Locale.ROOT), latency(settled));
                }
            }
            return latency;
        }

        private Map<String, Object> latency(IntPredicate which) {
            long[] sorted = IntStream.range(0, nanos.length)
                    .filter(which)
                    .mapToLong(i -> nanos[i])
                    .sorted()
                    .toArray();
            Map<String, Object> values = new LinkedHashMap<>();
            values.put("messages", sorted.length);
            values.put("median", micros(sorted, 0.5));
            values.put("p99", micros(sorted, 0.99));
            return values;
        }

        private static double micros(long[] sorted, double part) {
            return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1.0, sorted.length * part)] / 1_000.0;
        }
    }

    private static TimedAnalyses analyze(
            DialogRelease release, PlaceDirectory directory, List<Map<String, String>> rows) {
        Map<String, Place> places = new HashMap<>();
        directory.places().forEach(place -> places.put(place.fullName(), place));
        List<Analysis> analyses = new ArrayList<>();
        long[] nanos = new long[rows.size()];
        for (int i = 0; i < rows.size(); i++) {
            Map<String, String> row = rows.get(i);
            Place within = places.get(row.getOrDefault("within", ""));
            LocalDateTime now = DetailScores.now(row);
            long begin = System.nanoTime();
            analyses.add(release.understanding().understand(row.getOrDefault("text", ""), directory, within, now));
            nanos[i] = System.nanoTime() - begin;
        }
        return new TimedAnalyses(analyses, nanos);
    }

    private static void categories(
            List<Map<String, String>> rows,
            List<Analysis> analyses,
            Map<String, String> alternatives,
            Map<String, Object> report) {
        Set<String> labels =
                rows.stream().map(row -> row.getOrDefault("category", OTHER)).collect(Collectors.toSet());
        labels.addAll(alternatives.values());
        ClassificationScores scores = new ClassificationScores();
        for (int i = 0; i < rows.size(); i++) {
            Map<String, String> row = rows.get(i);
            Optional<String> sure = analyses.get(i).sureCategory();
            scores.add(new ClassificationScores.Guessed(
                    row.getOrDefault("category", OTHER),
                    alternatives.getOrDefault(row.getOrDefault("source_id", ""), ""),
                    labelOrOther(analyses.get(i).likelyCategory().orElse(OTHER), labels),
                    sure.isPresent()));
        }
        report.put("accuracy", scores.accuracy());
        report.put("lenientAccuracy", scores.lenientAccuracy());
        report.put("macroF1", scores.macroF1());
        report.put("coverage", scores.coverage());
        report.put("coveredAccuracy", scores.coveredAccuracy());
        report.put("perCategory", scores.perCategory());
        report.put("confusion", scores.confusion());
    }

    /** Maps a category that the file does not use, such as thanks, to "other". */
    private static String labelOrOther(String category, Set<String> labels) {
        return labels.contains(category) ? category : OTHER;
    }

    private void print(Map<?, ?> values, String indent) {
        values.forEach((name, value) -> {
            if (value instanceof Map<?, ?> more) {
                out.println(indent + name + ":");
                print(more, indent + "  ");
            } else if (value instanceof List<?> list) {
                out.println(indent + name + ":");
                list.forEach(each -> out.println(indent + "  " + each));
            } else if (value instanceof ClassificationScores.Category each) {
                out.println("%s%-24s precision %.3f  recall %.3f  F1 %.3f  (%d)"
                        .formatted(indent, name, each.precision(), each.recall(), each.f1(), each.messages()));
            } else {
                out.println(
                        value instanceof Double number
                                ? "%s%-24s %.3f".formatted(indent, name, number)
                                : "%s%-24s %s".formatted(indent, name, value));
            }
        });
    }
}
