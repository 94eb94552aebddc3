package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bandeng.BandengCommand;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Tags;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the output of the {@code dialogs} commands. */
@Tag(Tags.SLOW)
class DialogCommandsTest {

    @TempDir
    private Path parent;

    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @BeforeEach
    void takeTheScriptsThatWork() throws IOException {
        folder = ShippedDialogs.copyInto(Files.createDirectory(parent.resolve("dialogs")));
    }

    @Test
    void theJsonReportListsExploredScriptsAndNoProblems() {
        assertThat(run("dialogs", "check", folder.toString(), "--json")).isZero();

        JsonNode report = JsonMapper.shared().readTree(said());
        assertThat(report.get("problems")).isEmpty();
        assertThat(report.get("notes"))
                .as("examples that are taken for another matter")
                .hasSizeLessThan(100);
        assertThat(report.get("explored"))
                .hasSizeGreaterThan(30)
                .allSatisfy(each -> assertThat(each.get("whole").asBoolean())
                        .as(each.get("dialog").asString())
                        .isTrue());
    }

    @Test
    void anOfficeFileGetsWarningsAndPasses() throws IOException {
        Path faq = folder.resolve("office-faq.yaml");
        Files.writeString(faq, "faq:\n  - questions: [门禁怎么开]\n    answer: 先输房号，再按 # 键\n    source: 物业\n");

        assertThat(run("dialogs", "check", faq.toString())).isZero();
        assertThat(said()).contains("office-faq.yaml:3:", "would not see");
    }

    @Test
    void theJsonReportGivesTheFileAndLineOfAMistake() throws IOException {
        Path parking = folder.resolve("parking.yaml");
        Files.writeString(parking, Files.readString(parking) + "  - end:\n  - say: 再见\n");

        assertThat(run("dialogs", "check", parking.toString(), "--json")).isEqualTo(1);
        JsonNode problem = JsonMapper.shared().readTree(said()).get("problems").get(0);
        assertThat(problem.get("file").asString()).isEqualTo("dialogs/parking.yaml");
        assertThat(problem.get("line").asInt()).isEqualTo((int) Files.readString(parking)
                .lines()
                .takeWhile(line -> !line.equals("examples:"))
                .count());
        assertThat(problem.get("message").asString()).contains("never reached");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void graphPrintsAMermaidFlowchart() {
        assertThat(run("dialogs", "graph", folder.toString(), "--dialog=follow-up"))
                .isZero();
        assertThat(said()).startsWith("flowchart TD\n").contains("{\"要不要重新打开\"}", "-->|是|", "-->|不是|", "〔编号〕");
    }

    @Test
    void graphWritesSvgAndMermaidFiles() throws IOException {
        Path pictures = parent.resolve("pictures");

        assertThat(run("dialogs", "graph", folder.toString(), "--out=" + pictures))
                .isZero();
        Document svg = Jsoup.parse(Files.readString(pictures.resolve("lighting.svg")), Parser.xmlParser());
        assertThat(svg.selectFirst("svg > title").text()).isEqualTo("照明报修");
        assertThat(svg.select("text").eachText()).contains("结束").anyMatch(text -> text.startsWith("是几号楼几单元"));
        assertThat(svg.select("[style], style, script")).isEmpty();
        assertThat(pictures.resolve("survey.mmd")).exists();
    }

    @Test
    void anUnknownOptionIsRefusedWithASuggestion() {
        assertThat(run("dialogs", "check", folder.toString(), "--jsn")).isEqualTo(2);
        assertThat(said()).contains("did you mean \"--json\"?");
    }

    @Test
    void acceptDoesNotRewritePassingStories() throws IOException {
        String before = Files.readString(folder.resolve("lighting.test.yaml"));

        assertThat(run("dialogs", "test", folder.toString(), "--accept")).isZero();
        assertThat(said()).contains("0 files written");
        assertThat(folder.resolve("lighting.test.yaml")).hasContent(before);
    }

    @Test
    void graphSuggestsTheClosestNameForAMisspeltScript() {
        assertThat(run("dialogs", "graph", folder.toString(), "--dialog=lightning"))
                .isEqualTo(2);
        assertThat(said()).contains("did you mean \"lighting\"?");
    }

    private int run(String... arguments) {
        PrintStream out = new PrintStream(console, true, StandardCharsets.UTF_8);
        return BandengCommand.run(
                        out,
                        Stream.concat(Stream.of(arguments), Stream.of("--english"))
                                .toArray(String[]::new))
                .orElseThrow();
    }

    private String said() {
        return console.toString(StandardCharsets.UTF_8);
    }
}
