package org.bandeng.ops.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bandeng.crypto.RandomCodes;

/** Generates and stores passwords for the embedded stores. */
final class Passwords {

    private static final int BYTES = 24;

    private Passwords() {}

    static String random() {
        return RandomCodes.hex(BYTES);
    }

    /** Writes a file that only the program's own user can read. */
    static Path write(Path file, String password) throws IOException {
        Files.deleteIfExists(file);
        Path created = Files.getFileStore(file.toAbsolutePath().getParent()).supportsFileAttributeView("posix")
                ? Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : Files.createFile(file);
        return Files.writeString(created, password);
    }
}
