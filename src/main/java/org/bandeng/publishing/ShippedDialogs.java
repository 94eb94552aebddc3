package org.bandeng.publishing;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;

/** The scripts that come with the program. They were checked when it was built, and need not be checked again. */
public final class ShippedDialogs {

    private ShippedDialogs() {}

    /**
     * Returns whether all scripts among the files equal the shipped ones.
     *
     * @param texts the file contents by name; files other than scripts may differ
     */
    static boolean areUnmodified(Map<String, String> texts) {
        return modified(texts).isEmpty();
    }

    /** Returns the names of the files that the checker reads and that differ from the shipped ones. */
    static Set<String> modified(Map<String, String> texts) {
        return texts.entrySet().stream()
                .filter(file ->
                        DialogFiles.isChecked(file.getKey()) && !file.getValue().equals(text(file.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns all shipped files except stories, by name. */
    static Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        DialogFiles.shippedNames().stream()
                .filter(file -> DialogFileStore.isContent(Path.of(file)))
                .forEach(file -> texts.put(file, text(file)));
        return texts;
    }

    /** Returns a shipped file's text; empty if there is no such file. */
    public static String text(String file) {
        return DialogFiles.shippedText(file);
    }

    /** Whether a file comes with the program. */
    public static boolean contains(String file) {
        return DialogFiles.shippedNames().contains(file);
    }
}
