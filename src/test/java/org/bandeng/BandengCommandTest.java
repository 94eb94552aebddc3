package org.bandeng;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command lines that start neither the server nor a store. */
@Tag(Tags.SLOW)
class BandengCommandTest {

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bakup a.zip                       | "bakup" is not known; did you mean "backup"?
            --server.port=0 restor a.zip      | "restor" is not known; did you mean "restore"?
            --hlep                            | "--hlep" is not known; did you mean "--help"?
            start                             | "start" is not known.
            --server.port 8081                | "8081" is not known.
            menu pubish                       | "pubish" is not known; did you mean "publish"?
            qr make now                       | "now" is not known.
            restore a.zip --replce            | "--replce" is not known; did you mean "--replace"?
            restore a.zip b.zip               | "b.zip" is not known.
            dialogs chekc --english           | "chekc" is not known; did you mean "check"?
            dialogs check --jsn               | 没有“--jsn”，是想写“--json”吗？
            eval --pair=a.tsv                 | "--pair" is not known; did you mean "--pairs"?
            backup                            | Missing required parameter: 'FILE'
            restore --replace                 | Missing required parameter: 'FILE'
            --bandeng.data-dir=data backup    | Missing required parameter: 'FILE'
            directory demo                    | Missing required parameter: 'FOLDER'
            dialogs                           | Missing required subcommand
            menu                              | Missing required subcommand
            """)
    void aWrongCommandLineIsExplained(String line, String firstLine) {
        assertThat(run(line.split(" "))).hasValue(2);
        assertThat(said().lines()).first().isEqualTo(firstLine);
        assertThat(said()).contains("Usage: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --help                         | restore
            -h --server.port=8081          | restore
            --version                      | Bandeng
            restore --help                 | --replace
            --help restore                 | --replace
            dialogs graph --help           | --svg
            menu publish --help            | menu.yaml
            eval --help                    | source_id
            --english dialogs schema       | $schema
            dialogs --json schema          | $schema
            """)
    void helpAndOptionsWorkInAnyPosition(String line, String expected) {
        assertThat(run(line.split(" "))).as(said()).hasValue(0);
        assertThat(said()).contains(expected);
    }

    @Test
    void theDemoTownIsWritten(@TempDir Path folder) {
        assertThat(run("directory", "demo", folder.resolve("town").toString())).hasValue(0);

        assertThat(folder.resolve("town/places.csv")).content(UTF_8).contains("梦园");
        assertThat(folder.resolve("town/people.csv")).content(UTF_8).contains("红管家");
    }

    @ParameterizedTest
    @CsvSource({"dialogs test --directory=nowhere.csv, nowhere.csv, 1", "restore nowhere.zip, nowhere.zip, 2"})
    void aMissingFileIsNamedInOneLinePerLanguage(String line, String file, int languages) {
        assertThat(run(line.split(" "))).hasValue(1);
        assertThat(said().lines())
                .hasSize(languages)
                .allMatch(each -> each.contains(file))
                .first()
                .asString()
                .contains("That did not work");
    }

    @Test
    void theManualListsEveryCommandAndOption() throws IOException {
        assertThat(Files.readString(Path.of("docs/reference/commands.md")))
                .contains(namesIn(BandengCommand.commands()).toList());
    }

    private static Stream<String> namesIn(CommandLine command) {
        return Stream.of(
                        Stream.of(command.getCommandSpec().qualifiedName().replaceFirst("bandeng ?", "`")),
                        command.getCommandSpec().optionsMap().keySet().stream(),
                        command.getSubcommands().values().stream().flatMap(BandengCommandTest::namesIn))
                .flatMap(names -> names);
    }

    private OptionalInt run(String... arguments) {
        return BandengCommand.run(new PrintStream(console, true, UTF_8), arguments);
    }

    private String said() {
        return console.toString(UTF_8);
    }
}
