package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFileStore;

/** What one release has written and offered: a folder in {@code src/test/resources/releases}. */
public record ReleaseSample(Path folder) {

    static final String DATABASE = "database.zip";
    static final String STATES = "states.txt";
    public static final String VALUES = "values.txt";
    static final String ROUTES = "routes.txt";
    static final String SETTINGS = "settings.txt";
    static final String COMMANDS = "commands.txt";

    private static final String AFTER = "--- after the update";

    public static List<ReleaseSample> all() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("src/test/resources/releases"))) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(ReleaseSample::new)
                    .toList();
        }
    }

    List<String> lines(String file) {
        try {
            return Files.readAllLines(folder.resolve(file)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a file whose lines are a name, a blank and a value. */
    public Map<String, String> pairs(String file) {
        Map<String, String> pairs = new TreeMap<>();
        lines(file).stream().map(line -> line.split(" ", 2)).forEach(pair -> pairs.put(pair[0], pair[1]));
        return pairs;
    }

    /** Returns the office's settings as arguments. */
    List<String> arguments() {
        return linesOf("set ").map(setting -> "--" + setting).toList();
    }

    List<String> storyBefore() {
        return lines("story.txt").stream()
                .takeWhile(line -> !line.equals(AFTER))
                .filter(line -> !line.startsWith("set ") && !line.startsWith("edit "))
                .toList();
    }

    List<String> storyAfter() {
        return lines("story.txt").stream()
                .dropWhile(line -> !line.equals(AFTER))
                .skip(1)
                .toList();
    }

    /** Returns the files that the release shipped, by name. */
    public Map<String, String> shipped() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/main/resources/releases", this + ".zip"));
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return texts;
    }

    /** Writes the shipped files with the edits that the office made before the release started. */
    void writeEditedDialogs(Path dialogs) throws IOException {
        Map<String, String> texts = shipped();
        linesOf("edit ")
                .map(edit -> edit.replace("\\n", "\n").split(" \\| ", 3))
                .forEach(edit -> {
                    assertThat(texts.get(edit[0])).contains(edit[1]);
                    texts.put(edit[0], texts.get(edit[0]).replace(edit[1], edit[2]));
                });
        texts.forEach((file, text) -> DialogFileStore.save(dialogs, file, text));
    }

    /** Puts everything into empty stores as the release left it. */
    public void loadInto(SampleStores stores) throws IOException, SQLException {
        stores.setTime(Instant.parse(pairs(VALUES).get("recorded")));
        Path database = folder.resolve(DATABASE);
        new Restore(stores.flyway().target(Rollback.versionOf(database)).load(), stores.data())
                .restore(database, false, Duration.ZERO);
        Path more = folder.resolve("more.sql");
        if (Files.exists(more)) {
            stores.execute(Files.readString(more));
        }
        try (Connection connection = stores.connect();
                PreparedStatement fill = connection.prepareStatement(
                        "update dialog_version set content = ? where file = ? and content = ''")) {
            for (Map.Entry<String, String> file : shipped().entrySet()) {
                DialogFileStore.save(stores.dialogs(), file.getKey(), file.getValue());
                if (DialogFileStore.isContent(Path.of(file.getKey()))) {
                    fill.setString(1, file.getValue());
                    fill.setString(2, file.getKey());
                    fill.execute();
                }
            }
        }
        DialogFileStore.texts(folder.resolve("dialogs"))
                .forEach((file, text) -> DialogFileStore.save(stores.dialogs(), file, text));
        pairs(STATES).forEach(stores.redis()::set);
    }

    /** Undoes the office's changes to the files that all scripts use. After such a change, a start checks most scripts. */
    public void revertCommonFiles(SampleStores stores) throws IOException {
        Map<String, String> shipped = shipped();
        for (String file : List.of("cancel.yaml", "phrases.yaml")) {
            DialogFileStore.save(stores.dialogs(), file, shipped.get(file));
        }
    }

    private Stream<String> linesOf(String verb) {
        return lines("story.txt").stream()
                .filter(line -> line.startsWith(verb))
                .map(line -> line.substring(verb.length()));
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
