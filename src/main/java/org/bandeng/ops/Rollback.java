package org.bandeng.ops;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.springframework.util.FileSystemUtils;

/** Puts the database and the dialog folder back as they were before an update, so that the previous release can start. */
final class Rollback {

    private Rollback() {}

    /** Copies the dialog folder next to the backup of the database. */
    static void saveDialogs(Path dialogs, Path backup) throws IOException {
        FileSystemUtils.deleteRecursively(dialogsOf(backup));
        copyFiles(dialogs, dialogsOf(backup));
    }

    /**
     * Goes back. What is there now is saved next to the backup first, because it holds everything since the update.
     *
     * @param backup a file that {@link DatabaseUpgrade} wrote
     * @return the backup of the present state
     */
    static Path run(Flyway flyway, Path dataDirectory, Path dialogs, Path backup) throws IOException, SQLException {
        Path present = unusedName(backup);
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            requireSoleClient(connection);
            Backup.write(connection, dataDirectory, present, false, "");
        }
        saveDialogs(dialogs, present);
        Flyway earlier = Flyway.configure()
                .configuration(flyway.getConfiguration())
                .target(versionOf(backup))
                .load();
        new Restore(earlier, dataDirectory).restore(backup, true);
        if (Files.isDirectory(dialogsOf(backup))) {
            for (Path file : files(dialogs)) {
                Files.delete(file);
            }
            copyFiles(dialogsOf(backup), dialogs);
        }
        return present;
    }

    /** A running server would keep its scripts and write into the old tables. */
    private static void requireSoleClient(Connection connection) throws SQLException {
        String others = "select pid from pg_stat_activity where datname = current_database()"
                + " and pid <> pg_backend_pid() and client_addr is not null";
        if (!Backup.queryStrings(connection, others).isEmpty()) {
            throw new Restore.RefusedException("The database is in use. Stop every Bandeng that uses it first.");
        }
    }

    private static Path unusedName(Path backup) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> backup.resolveSibling("before-rollback-%d.zip".formatted(number)))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the schema version of a backup. */
    static String versionOf(Path backup) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(backup)) {
            return Files.readString(zip.getPath(Backup.VERSION), StandardCharsets.UTF_8);
        }
    }

    private static Path dialogsOf(Path backup) {
        return backup.resolveSibling(String.valueOf(backup.getFileName()).replaceFirst("(\\.zip)?$", "-dialogs"));
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : files(from)) {
            Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
