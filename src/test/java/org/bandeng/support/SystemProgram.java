package org.bandeng.support;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the installed programs that tests use. */
public final class SystemProgram {

    private SystemProgram() {}

    /** Returns the first of these programs that is on the {@code PATH}, or in {@code /usr/sbin}, which only root's has. */
    public static Path find(String... names) {
        String folders = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        return Stream.of(names)
                .flatMap(name -> Stream.of(folders.split(File.pathSeparator)).map(folder -> Path.of(folder, name)))
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "%s is not on the PATH; install it, or run bin/verify".formatted(String.join(" or ", names))));
    }
}
