package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Copies the shipped dialogs for tests that modify them. */
public final class ShippedDialogs {

    private ShippedDialogs() {}

    /** Copies the dialogs into an existing folder and returns the folder. */
    public static Path copyInto(Path folder) {
        return copyInto(folder, file -> true);
    }

    /** Copies the dialogs without their test stories. */
    public static Path withoutStories(Path folder) {
        return copyInto(folder, file -> !file.toString().endsWith(".test.yaml"));
    }

    private static Path copyInto(Path folder, Predicate<Path> wanted) {
        try (Stream<Path> files = Files.list(Path.of("dialogs"))) {
            for (Path file : files.filter(wanted).toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
