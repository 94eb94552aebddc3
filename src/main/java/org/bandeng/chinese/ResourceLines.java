package org.bandeng.chinese;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** Reads tables from the class path. */
public final class ResourceLines {

    private ResourceLines() {}

    /** Returns the lines of a resource, without blank lines and comments. */
    public static List<String> of(String path) {
        try (InputStream in = Objects.requireNonNull(ResourceLines.class.getResourceAsStream(path), path)) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read '" + path + "'", e);
        }
    }
}
