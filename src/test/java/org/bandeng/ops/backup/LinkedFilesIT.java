package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/** Backs up and restores a server whose folders and files are symbolic links to another disk. */
@Tag(Tags.SLOW)
class LinkedFilesIT {

    private final Path disk = TestEnvironment.temporary();
    private final Path file = TestEnvironment.temporary().resolve("bandeng.zip");
    private final SampleStores stores = new SampleStores();

    LinkedFilesIT() throws IOException {}

    @BeforeEach
    void linkEverything() throws IOException, SQLException {
        link(stores.data(), Files.createDirectory(disk.resolve("data")));
        link(stores.data().resolve("media"), write("pictures/1.jpg").getParent());
        link(disk.resolve("pictures/2.jpg"), write("large.jpg"));
        link(disk.resolve("pictures/old"), write("archive/3.jpg").getParent());
        link(stores.data().resolve("master-key"), write("key"));
        link(stores.dialogs().resolve("own.yaml"), write("script.yaml"));
        stores.flyway().load().migrate();
        stores.execute("""
                insert into secret (name, value) values ('seals', 'encrypted:00');
                insert into resident (open_id, account, followed) values ('li', 'gh', true);
                insert into media (resident_id, kind, status, file, due_at, created_at)
                select id, 'image', 'stored', unnest(array['1.jpg', '2.jpg']), now(), now() from resident""");
    }

    @AfterEach
    void stopTheStores() {
        stores.close();
    }

    @Test
    void linkedFilesAreSavedAndPutBackWhereTheyWere() throws IOException {
        stores.run("backup", file.toString()).succeeds();
        assertThat(entriesOf(file))
                .contains(
                        "files/media/1.jpg",
                        "files/media/2.jpg",
                        "files/media/old/3.jpg",
                        "files/master-key",
                        "dialogs/own.yaml");

        List<String> names = List.of("pictures/1.jpg", "large.jpg", "archive/3.jpg", "key", "script.yaml");
        for (String name : names) {
            Files.writeString(disk.resolve(name), "changed");
        }
        stores.run("restore", file.toString()).succeeds();

        assertThat(names).allSatisfy(name -> assertThat(disk.resolve(name)).hasContent(name));
        assertThat(stores.data().resolve("master-key")).isSymbolicLink();
        assertThat(stores.dialogs().resolve("own.yaml")).isSymbolicLink();
    }

    @Test
    void aDanglingLinkStopsBothCommands() throws IOException, SQLException {
        stores.run("backup", file.toString()).succeeds();
        byte[] earlier = Files.readAllBytes(file);
        stores.execute("update resident set open_id = 'later'");

        for (String name : List.of("data", "pictures", "large.jpg", "archive", "key", "script.yaml")) {
            Path away = Files.move(disk.resolve(name), disk.resolve("away"));
            stores.run("backup", file.toString()).failsWith("is a link to " + disk.resolve(name), "mounted");
            stores.run("restore", file.toString()).failsWith("is a link to " + disk.resolve(name), "mounted");
            Files.move(away, disk.resolve(name));
        }
        link(disk.resolve("archive/again"), disk.resolve("pictures"));
        stores.run("backup", file.toString()).failsWith("leads back");

        assertThat(file).hasBinaryContent(earlier);
        assertThat(file.getParent().toFile().list()).containsExactly("bandeng.zip");
        assertThat(stores.query("select open_id from resident")).isEqualTo("[later]");
    }

    @Test
    void anEmptyMountPointIsNoSuccess() throws IOException {
        stores.run("backup", file.toString()).succeeds();
        FileSystemUtils.deleteRecursively(disk.resolve("pictures"));
        Files.createDirectory(disk.resolve("pictures"));
        Files.delete(stores.data().resolve("master-key"));
        Path incomplete = file.resolveSibling("bandeng.zip.incomplete");

        stores.run("backup", file.toString()).failsWith("3 files", "master-key, media/1.jpg", incomplete.toString());

        assertThat(entriesOf(file)).contains("files/media/1.jpg");
        assertThat(entriesOf(incomplete)).contains("tables/ticket");
        assertThat(stores.run("backup", file.toString(), "--allow-missing").succeeds())
                .contains("3 files")
                .doesNotContain("the pictures and the master key");
        assertThat(stores.run("restore", file.toString()).succeeds()).contains("3 files");
    }

    private Path write(String name) throws IOException {
        Files.createDirectories(disk.resolve(name).getParent());
        return Files.writeString(disk.resolve(name), name);
    }

    private static void link(Path link, Path target) throws IOException {
        Files.createSymbolicLink(link, target);
    }

    private static List<String> entriesOf(Path backup) throws IOException {
        try (ZipFile zip = new ZipFile(backup.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
