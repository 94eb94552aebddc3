package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DialogBackupTest {

    @TempDir
    private Path root;

    @Test
    void savesOnlyTheFilesOfTheBot() throws IOException {
        for (String name : "a.yaml a.test.yaml earlier/a.yaml .shipped .git/b.yaml notes.txt".split(" ", -1)) {
            write("old/" + name, "text");
        }

        assertThat(DialogBackup.ofFolder(root.resolve("old")).files())
                .containsOnlyKeys("a.yaml", "a.test.yaml", "earlier/a.yaml", ".shipped");
    }

    @Test
    void aRestoreCopiesWhatItReplacesOrRemoves() throws IOException {
        write("old/a.yaml", "saved");
        Path replaced = write("new/a.yaml", "later");
        Path removed = write("new/b.yaml", "added later");
        Path foreign = write("new/notes.txt", "notes");

        Path copy = DialogBackup.ofFolder(root.resolve("old"))
                .restoreInto(root.resolve("new"), root.resolve("copies"))
                .orElseThrow();

        assertThat(replaced).hasContent("saved");
        assertThat(removed).doesNotExist();
        assertThat(foreign).hasContent("notes");
        assertThat(copy.resolve("a.yaml")).hasContent("later");
        assertThat(copy.resolve("b.yaml")).hasContent("added later");
    }

    @Test
    void publishedTextsReplaceTheFilesWhereTheyAre() throws IOException {
        write("old/reports/a.yaml", "own");
        write("old/earlier/b.yaml", "replaced");
        DialogBackup folder = DialogBackup.ofFolder(root.resolve("old"));

        assertThat(folder.hasTexts()).isTrue();
        assertThat(folder.hasOwnTexts()).isTrue();
        assertThat(folder.withTexts(Map.of("a.yaml", "published", "b.yaml", "published"))
                        .files())
                .containsOnlyKeys("reports/a.yaml", "b.yaml", "earlier/b.yaml");
    }

    @Test
    void anEntryOutsideTheFolderIsIgnored() throws IOException {
        Path backup = root.resolve("backup.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(backup))) {
            zip.putNextEntry(new ZipEntry("dialogs/../application.yaml"));
            zip.putNextEntry(new ZipEntry("dialogs//a.yaml"));
            zip.putNextEntry(new ZipEntry("dialogs/b.yaml"));
        }

        assertThat(DialogBackup.ofBackup(backup).files()).containsOnlyKeys("b.yaml");
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
