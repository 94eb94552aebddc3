package org.bandeng.ops.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Writes a database snapshot, the dialog folder, the media files and the master key to one ZIP file. The application may keep running. Redis holds
 * nothing that needs a backup.
 *
 * <p>The file contains the schema version, the sequence values, each table in PostgreSQL's {@code COPY} format, the files
 * from the data directory, and those of a {@link DialogBackup}.
 */
final class Backup {

    static final String VERSION = "version";
    static final String SEQUENCES = "sequences";
    static final String TABLES = "tables/";
    static final String FILES = "files/";

    private static final String MASTER_KEY = "master-key";

    /** Flyway's history table, which a restore recreates. */
    static final String HISTORY = "flyway_schema_history";

    /** Generates one statement per sequence that restores its current value. */
    private static final String SEQUENCE_STATES =
            "select format('select setval(%L, %s, %L)', quote_ident(sequencename), coalesce(last_value, start_value), last_value is not null)"
                    + " from pg_sequences where schemaname = current_schema()";

    private Backup() {}

    /** Writes what an update changes: the database and the dialog folder. */
    static void writeWithoutMedia(Connection connection, Path dataDirectory, Path file, DialogBackup dialogs)
            throws SQLException, IOException {
        write(connection, dataDirectory, file, false, "", dialogs.files());
    }

    /** Returns the file, or if it exists the first free one of NAME-2.zip, NAME-3.zip and so on. */
    static Path unusedName(Path file) {
        String name = String.valueOf(file.getFileName());
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? file : file.resolveSibling(name.replace(".zip", "-" + number + ".zip")))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Writes a backup with all files, atomically.
     *
     * @param masterKey the configured key, which takes precedence over the key file; empty if none is set
     */
    static void write(Connection connection, Path dataDirectory, Path file, String masterKey, DialogBackup dialogs)
            throws SQLException, IOException {
        write(connection, dataDirectory, file, true, masterKey, dialogs.files());
    }

    private static void write(
            Connection connection,
            Path dataDirectory,
            Path file,
            boolean withFiles,
            String masterKey,
            Map<String, byte[]> dialogs)
            throws SQLException, IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.createDirectories(part.toAbsolutePath().getParent());
        Files.deleteIfExists(part);
        try (ZipOutputStream zip =
                new ZipOutputStream(Files.newOutputStream(createOwnerOnly(part)), StandardCharsets.UTF_8)) {
            // Read all tables from one snapshot.
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(true);
            add(zip, VERSION, version(connection));
            for (String table : tables(connection)) {
                zip.putNextEntry(new ZipEntry(TABLES + table));
                copyManager(connection).copyOut("copy \"%s\" to stdout".formatted(table), nonClosing(zip));
                zip.closeEntry();
            }
            // Sequences ignore the snapshot. Read them after the tables, so that no saved id is issued again.
            add(zip, SEQUENCES, String.join("\n", queryStrings(connection, SEQUENCE_STATES)));
            connection.rollback();
            for (Map.Entry<String, byte[]> each : dialogs.entrySet()) {
                add(zip, DialogBackup.ENTRIES + each.getKey(), each.getValue());
            }
            if (withFiles) {
                addFiles(zip, dataDirectory, dataDirectory.resolve("media"));
                if (masterKey.isBlank()) {
                    addFiles(zip, dataDirectory, dataDirectory.resolve(MASTER_KEY));
                } else {
                    add(zip, FILES + MASTER_KEY, masterKey);
                }
            }
        }
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path createOwnerOnly(Path file) throws IOException {
        return Files.getFileStore(file.toAbsolutePath().getParent()).supportsFileAttributeView("posix")
                ? Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : file;
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        add(zip, name, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }

    private static void addFiles(ZipOutputStream zip, Path dataDirectory, Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            zip.putNextEntry(new ZipEntry(
                    FILES + dataDirectory.relativize(file).toString().replace('\\', '/')));
            try {
                Files.copy(file, zip);
            } catch (java.nio.file.NoSuchFileException gone) {
                // The file's resident was erased in the meantime.
            }
            zip.closeEntry();
        }
    }

    /** Shields a stream from the driver, which closes what it writes to. */
    private static OutputStream nonClosing(OutputStream out) {
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                out.write(bytes, from, length);
            }

            @Override
            public void close() {
                // Stay open for the next table.
            }
        };
    }

    static CopyManager copyManager(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }

    /** Returns the Flyway schema version. */
    static String version(Connection connection) throws SQLException {
        return String.join(
                "",
                queryStrings(
                        connection,
                        "select version from %s where success and version is not null order by installed_rank desc limit 1"
                                .formatted(HISTORY)));
    }

    static List<String> tables(Connection connection) throws SQLException {
        return queryStrings(
                connection,
                "select tablename from pg_tables where schemaname = current_schema() and tablename <> '%s' order by 1"
                        .formatted(HISTORY));
    }

    static List<String> queryStrings(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> all = new ArrayList<>();
            while (rows.next()) {
                all.add(rows.getString(1));
            }
            return all;
        }
    }
}
