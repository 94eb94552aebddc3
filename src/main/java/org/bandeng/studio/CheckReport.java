package org.bandeng.studio;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.nlu.Analysis;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemTranslator;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Formats the checker's report as text or JSON. */
final class CheckReport {

    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private CheckReport() {}

    /** Returns the report with an added note for each example that would not start its own script. */
    static ScriptCheckReport withExamples(ScriptCheckReport report, DialogRelease release) {
        List<Problem> notes = new ArrayList<>(report.notes());
        for (Script script : release.scripts().all()) {
            for (String example : script.head().examples()) {
                String taken = release.scripts()
                        .startedBy(example)
                        .map(Script::name)
                        .or(() -> release.understanding().categories(example).stream()
                                .findFirst()
                                .filter(Analysis.Guess::isSure)
                                .map(Analysis.Guess::category))
                        .orElse("");
                if (!taken.equals(script.name())) {
                    notes.add(new Problem(
                            script.head().file(),
                            1,
                            1,
                            taken.isEmpty()
                                    ? "the example \"%s\" leaves the bot in doubt; add more like it".formatted(example)
                                    : "the example \"%s\" is taken for \"%s\"".formatted(example, taken)));
                }
            }
        }
        return new ScriptCheckReport(report.problems(), notes, report.explored());
    }

    /**
     * Returns one JSON object with {@code problems}, {@code notes} and {@code explored}. Each problem and note has a file,
     * line, column and message.
     */
    static String json(ScriptCheckReport report) {
        return MAPPER.writeValueAsString(report);
    }

    static void print(ScriptCheckReport report, PrintStream console, Locale language) {
        Consumer<String> out = line -> console.println(ProblemTranslator.translate(line, language));
        report.problems().forEach(problem -> console.println(problem.translated(language)));
        report.notes()
                .forEach(note -> console.println(
                        ProblemTranslator.translate("note:", language) + " " + note.translated(language)));
        int states = report.explored().stream()
                .mapToInt(ScriptCheckReport.Explored::states)
                .sum();
        int turns = report.explored().stream()
                .mapToInt(ScriptCheckReport.Explored::turns)
                .sum();
        long whole = report.explored().stream()
                .filter(ScriptCheckReport.Explored::whole)
                .count();
        if (report.explored().isEmpty()) {
            out.accept("No script was walked: mend these first.");
        } else {
            out.accept("%d scripts walked, %d of them to the end: %d states, %d turns."
                    .formatted(report.explored().size(), whole, states, turns));
        }
        int problems = report.problems().size();
        out.accept(problems == 0 ? "No mistake." : problems == 1 ? "1 mistake." : problems + " mistakes.");
    }
}
