package org.bandeng.publishing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.dialog.yaml.DialogFileStore;

/** The file in a dialog folder that names, for each file, the revision of the shipped text whose changes it contains. */
final class ShippedRevisions {

    private static final String FILE = ".shipped";
    private static final String HEADING = "# Written by Bandeng. The next update needs it to keep your changes.\n";

    private ShippedRevisions() {}

    /** Returns the revisions by file name; empty if the folder has no record. */
    static Map<String, String> read(Path folder) {
        Map<String, String> revisions = new TreeMap<>();
        try {
            if (Files.exists(folder.resolve(FILE))) {
                Files.readAllLines(folder.resolve(FILE)).stream()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.split(" ", 2))
                        .filter(cells -> cells.length == 2)
                        .forEach(cells -> revisions.put(cells[1], cells[0]));
            }
            return revisions;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + folder.resolve(FILE), e);
        }
    }

    static void write(Path folder, Map<String, String> revisions) {
        DialogFileStore.save(
                folder,
                FILE,
                new TreeMap<>(revisions)
                        .entrySet().stream()
                                .map(each -> each.getValue() + " " + each.getKey() + "\n")
                                .collect(Collectors.joining("", HEADING, "")));
    }
}
