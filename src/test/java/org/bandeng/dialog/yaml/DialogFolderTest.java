package org.bandeng.dialog.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialogFolderTest {

    private Path folder;

    @BeforeEach
    void createFolder(@TempDir Path parent) throws IOException {
        folder = Files.createDirectory(parent.resolve("dialogs"));
    }

    @Test
    void onlyTheFolderAndItsFourSubfoldersAreRead() throws IOException {
        write("a.yaml reports/b.yaml conversation/c.yaml notices/d.yaml office/e.yaml");
        write("earlier/a.yaml drafts/f.yaml reports/old/g.yaml reports/b.test.yaml");

        assertThat(DialogFileStore.texts(folder)).containsOnlyKeys("a.yaml", "b.yaml", "c.yaml", "d.yaml", "e.yaml");
    }

    @Test
    void twoFilesOfOneNameAreAnError() throws IOException {
        write("a.yaml reports/a.yaml");

        assertThatThrownBy(() -> DialogFileStore.texts(folder))
                .isInstanceOfSatisfying(
                        ProblemsException.class,
                        error -> assertThat(error.problems())
                                .map(problem -> problem.translated(Locale.CHINA).toString())
                                .containsExactly("dialogs/reports/a.yaml:1:1: 这个文件和 dialogs/a.yaml 重名了，请只留一份"));
    }

    @Test
    void messagesNameTheRealPath() throws IOException {
        write("reports/a.yaml a.examples.yaml office/phrases.yaml notices/notices.yaml office/b.yml");

        assertThatThrownBy(() -> DialogFiles.read(folder))
                .hasMessageContainingAll(
                        "dialogs/reports/a.yaml:",
                        "dialogs/a.examples.yaml:",
                        "dialogs/office/phrases.yaml:",
                        "dialogs/notices/notices.yaml:");
        assertThat(DialogFileStore.misnamed(folder)).singleElement().asString().startsWith("dialogs/office/b.yml:");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a.yaml b.yaml,                        lighting.yaml,   lighting.yaml
            a.yaml b.yaml reports/c.yaml,         lighting.yaml,   lighting.yaml
            a.yaml b.yaml reports/c.yaml,         c.yaml,          reports/c.yaml
            a.yaml b.yaml reports/c.yaml,         c.test.yaml,     reports/c.test.yaml
            a.yaml reports/b.yaml reports/c.yaml, a.examples.yaml, a.examples.yaml
            a.yaml reports/b.yaml reports/c.yaml, own.yaml,        office/own.yaml
            reports/b.yaml,                       .shipped,        .shipped
            """)
    void aFileIsWrittenWhereItIsOrBelongs(String present, String file, String expected) throws IOException {
        write(present);

        DialogFileStore.save(folder, file, "new");

        assertThat(folder.resolve(expected)).hasContent("new");
    }

    @Test
    void aFolderThatOnlyHasTheNameOfASubfolderIsItsOwnRoot() throws IOException {
        write("reports/a.yaml office/a.yaml office/dialog.schema.json");

        assertThat(DialogFolder.rootOf(folder.resolve("reports"))).isEqualTo(folder);
        assertThat(DialogFolder.rootOf(folder.resolve("office"))).isEqualTo(folder.resolve("office"));
    }

    private void write(String paths) throws IOException {
        for (String path : paths.split(" ", -1)) {
            Files.createDirectories(folder.resolve(path).getParent());
            Files.writeString(folder.resolve(path), "unknown: key");
        }
    }
}
