package org.bandeng.dialog.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;

/** Reads and writes the texts of a dialog folder, without parsing them. */
public final class DialogFileStore {

    private DialogFileStore() {}

    /** Whether a file is dialog content. Test stories and hidden files are not. */
    public static boolean isContent(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(".yaml") && !name.endsWith(".test.yaml") && !name.startsWith(".");
    }

    /**
     * Replaces a file where it is. The change is atomic, so that nobody reads a partly written file.
     *
     * @throws UncheckedIOException if the folder is not writable
     */
    public static Path save(Path folder, String file, String text) {
        return save(DialogFolder.at(folder).path(file), text);
    }

    /** Writes a file of a dialog folder atomically, and creates its subfolder if necessary. */
    public static Path save(Path target, String text) {
        Path folder = Objects.requireNonNull(target.toAbsolutePath().getParent());
        try {
            if (!Files.isDirectory(folder) && DialogFolder.SUBFOLDERS.contains(String.valueOf(folder.getFileName()))) {
                Files.createDirectory(folder);
            }
            Path half = Files.createTempFile(folder, ".saving", ".tmp");
            try {
                Files.writeString(half, text);
                Files.move(half, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(half);
            }
            return target;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + target.getFileName() + " into " + folder, e);
        }
    }

    /** Lists the names of the content files in a folder. */
    public static Set<String> names(Path folder) {
        return Files.isDirectory(folder)
                ? yamlFiles(folder).stream()
                        .map(file -> String.valueOf(file.getFileName()))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /**
     * Returns the unparsed contents of a folder's files, by name.
     *
     * @throws ProblemsException if a file is not UTF-8, or two files have one name
     */
    public static Map<String, String> texts(Path folder) {
        List<Problem> problems = new ArrayList<>();
        Map<String, String> texts = texts(folder, problems);
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
        return texts;
    }

    static Map<String, String> texts(Path folder, List<Problem> problems) {
        Map<String, String> texts = new TreeMap<>();
        List<Path> files = yamlFiles(folder);
        problems.addAll(duplicates(folder, files));
        files.forEach(file -> read(file, folder, texts, problems));
        return texts;
    }

    /** Finds files that look like scripts but are not read, such as {@code a.yml} and {@code a.yaml.txt}. */
    public static List<Problem> misnamed(Path folder) {
        return (Files.isDirectory(folder) ? DialogFolder.files(folder) : List.<Path>of())
                .stream()
                        .filter(file -> String.valueOf(file.getFileName()).matches("(?i).*\\.ya?ml(?:\\.txt)?")
                                && !file.toString().endsWith(".yaml"))
                        .map(file -> new Problem(
                                DialogFolder.label(folder, file),
                                1,
                                1,
                                "this file is not read; its name must end in .yaml"))
                        .toList();
    }

    /** Finds the files that have the name of an earlier one in the list. */
    public static List<Problem> duplicates(Path folder, List<Path> files) {
        Map<Path, Path> first = new HashMap<>();
        List<Problem> problems = new ArrayList<>();
        for (Path file : files) {
            Path other = first.putIfAbsent(file.getFileName(), file);
            if (other != null) {
                problems.add(new Problem(
                        DialogFolder.label(folder, file),
                        1,
                        1,
                        "%s has the same name; keep one of the two files"
                                .formatted(DialogFolder.label(folder, other))));
            }
        }
        return problems;
    }

    private static List<Path> yamlFiles(Path folder) {
        return DialogFolder.files(folder).stream()
                .filter(DialogFileStore::isContent)
                .toList();
    }

    private static void read(Path file, Path folder, Map<String, String> texts, List<Problem> problems) {
        String name = String.valueOf(file.getFileName());
        try {
            texts.put(name, Files.readString(file));
        } catch (MalformedInputException e) {
            problems.add(new Problem(
                    DialogFolder.label(folder, file), 1, 1, "this file is not UTF-8; save it as UTF-8 and try again"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
