package org.bandeng.ops.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.dialog.yaml.DialogFolder;

/** The files of a dialog folder: scripts, stories, routing, template ids and the record that updates need. */
final class DialogBackup {

    /** The folder for these files inside a backup. */
    static final String ENTRIES = "dialogs/";

    /** Anything else that an office keeps in the folder, such as its git repository, is neither saved nor replaced. */
    private static final String OURS = "([^./][^/]*/)*([^./][^/]*\\.yaml|dialog\\.schema\\.json|\\.shipped)";

    private static final int MAX_DEPTH = 3;

    /** The contents by path, relative to the folder and with slashes. */
    private final Map<String, byte[]> files = new TreeMap<>();

    static DialogBackup ofFolder(Path folder) throws IOException {
        DialogBackup found = new DialogBackup();
        if (!Files.isDirectory(folder)) {
            return found;
        }
        try (Stream<Path> all = Files.walk(folder, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                if (name.matches(OURS)) {
                    found.files.put(name, Files.readAllBytes(file));
                }
            }
        }
        return found;
    }

    static DialogBackup ofBackup(Path backup) throws IOException {
        DialogBackup found = new DialogBackup();
        try (ZipFile zip = new ZipFile(backup.toFile(), UTF_8)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches(ENTRIES + OURS)) {
                    found.files.put(
                            entry.getName().substring(ENTRIES.length()),
                            zip.getInputStream(entry).readAllBytes());
                }
            }
        }
        return found;
    }

    /** Returns these files with other texts for the bot. The stories stay, and the record of the old texts goes. */
    DialogBackup withTexts(Map<String, String> texts) {
        DialogBackup changed = new DialogBackup();
        changed.files.putAll(files);
        changed.files.keySet().removeIf(name -> isText(name) || name.equals(".shipped"));
        Map<String, String> paths = new TreeMap<>();
        files.keySet().stream().filter(DialogBackup::isText).forEach(path -> paths.put(nameOf(path), path));
        texts.forEach((name, text) -> {
            if (name.matches(OURS)) {
                changed.files.put(paths.getOrDefault(name, name), text.getBytes(UTF_8));
            }
        });
        return changed;
    }

    Map<String, byte[]> files() {
        return Collections.unmodifiableMap(files);
    }

    boolean hasTexts() {
        return files.keySet().stream().anyMatch(DialogBackup::isText);
    }

    /** Whether any text differs from what this program ships. */
    boolean hasOwnTexts() {
        return files.entrySet().stream()
                .filter(file -> isText(file.getKey()))
                .anyMatch(file -> !Arrays.equals(
                        DialogFiles.shippedText(nameOf(file.getKey())).getBytes(UTF_8), file.getValue()));
    }

    private static boolean isText(String path) {
        return path.endsWith(".yaml") && !path.endsWith(".test.yaml") && DialogFolder.isRead(path);
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /**
     * Makes a folder hold exactly these files. What it would lose is copied first.
     *
     * @param copies where to create the folder for that copy
     * @return the copy; empty if nothing was lost
     */
    Optional<Path> restoreInto(Path folder, Path copies) throws IOException {
        DialogBackup lost = ofFolder(folder);
        lost.files.entrySet().removeIf(file -> Arrays.equals(file.getValue(), files.get(file.getKey())));
        Optional<Path> copy = Optional.empty();
        if (!lost.files.isEmpty()) {
            copy = Optional.of(Files.createTempDirectory(Files.createDirectories(copies), "dialogs-before-restore-"));
            lost.writeInto(copy.get());
        }
        writeInto(folder);
        for (String name : lost.files.keySet()) {
            if (!files.containsKey(name)) {
                Files.delete(folder.resolve(name));
            }
        }
        return copy;
    }

    /** Replaces each file atomically, because a running server watches the folder. */
    private void writeInto(Path folder) throws IOException {
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            Path file = folder.resolve(each.getKey());
            if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), each.getValue())) {
                Path target = LinkedFiles.destination(file);
                Path part = target.resolveSibling("." + target.getFileName() + ".part");
                Files.move(Files.write(part, each.getValue()), target, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }
}
