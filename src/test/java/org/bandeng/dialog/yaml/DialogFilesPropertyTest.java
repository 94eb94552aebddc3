package org.bandeng.dialog.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.bandeng.dialog.Script;
import org.bandeng.support.Tags;
import org.bandeng.support.Texts;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;

/** Whatever an author does to a shipped script, it is read, or the errors point into the file. */
@PropertyDefaults(tries = 500)
@Tag(Tags.FUZZING)
class DialogFilesPropertyTest {

    private static final DialogFiles SHIPPED = DialogFiles.read(Path.of("dialogs"));

    @Property(seed = "1")
    void aSlipOfTheFingersIsLocated(
            @ForAll("files") String file,
            @ForAll @IntRange(max = 5_000) int at,
            @ForAll @IntRange(max = 8) int cut,
            @ForAll("syntax") String typed) {
        assertReadOrLocated(file, Texts.splice(SHIPPED.texts().get(file), at, cut, typed));
    }

    @Property(seed = "2", tries = 1_000)
    void aWrongValueIsLocated(
            @ForAll("files") String file, @ForAll @IntRange(max = 500) int line, @ForAll("values") String value) {
        List<String> lines = linesOf(file);
        int at = line % lines.size();
        lines.set(at, lines.get(at).replaceFirst("(?<=:).*", " ") + value);

        assertReadOrLocated(file, String.join("\n", lines));
    }

    @Property(seed = "3")
    void aMovedLineIsLocated(
            @ForAll("files") String file, @ForAll @IntRange(max = 500) int from, @ForAll @IntRange(max = 500) int to) {
        List<String> lines = linesOf(file);
        String moved = lines.remove(from % lines.size());
        lines.add(to % lines.size(), moved);

        assertReadOrLocated(file, String.join("\n", lines));
    }

    @Property(seed = "4")
    void aFileSavedOnWindowsMeansTheSame(@ForAll("files") String file) {
        String text = SHIPPED.texts().get(file);

        Script saved = DialogFiles.script(file, "\uFEFF" + text.replace("\n", "\r\n"), SHIPPED.scripts());

        Script original = DialogFiles.script(file, text, SHIPPED.scripts());
        assertThat(saved.lines()).isEqualTo(original.lines());
        assertThat(saved.head())
                .usingRecursiveComparison()
                .ignoringFields("revision")
                .isEqualTo(original.head());
    }

    private static void assertReadOrLocated(String file, String text) {
        try {
            assertThat(DialogFiles.script(file, text, SHIPPED.scripts()).name()).isNotBlank();
        } catch (ProblemsException refused) {
            assertThat(refused.problems()).isNotEmpty().allSatisfy(problem -> assertPointsInto(problem, file, text));
        }
    }

    private static void assertPointsInto(Problem problem, String file, String text) {
        assertThat(problem.file()).isEqualTo(file);
        assertThat(problem.line()).isBetween(1, (int) text.lines().count() + 1);
        assertThat(problem.column()).isPositive();
        assertThat(problem.message()).isNotBlank().doesNotContain("Exception");
    }

    private static List<String> linesOf(String file) {
        return new ArrayList<>(SHIPPED.texts().get(file).lines().toList());
    }

    @Provide
    Arbitrary<String> files() {
        return Arbitraries.of(SHIPPED.texts().keySet().stream()
                .filter(DialogFiles::isScript)
                .sorted()
                .toList());
    }

    @Provide
    Arbitrary<String> syntax() {
        return Texts.joined(
                3,
                List.of(
                        ":", "：", " ", "\t", "\n", "- ", "[", "]", "{", "}", "\"", "'", "#", "&a ", "*a", "!", "|",
                        "\\", "(", "---", "\u0002", "😭"));
    }

    @Provide
    Arbitrary<String> values() {
        return Arbitraries.of(
                "",
                "~",
                "\"\"",
                "[]",
                "{}",
                "[[]]",
                "[~]",
                "{a: b}",
                "{[a]: b}",
                "&a [*a]",
                "&a {then: *a}",
                "-1",
                "0",
                "1.5",
                "99999999999999999999",
                "99999999999999999999d",
                "true",
                "\"{\"",
                "\"{}\"",
                "\"(\"",
                "1/0",
                "!!binary x",
                "灯");
    }
}
