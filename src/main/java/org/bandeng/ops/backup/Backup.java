package org.bandeng.ops.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bandeng.data.BilingualText;
import org.bandeng.media.MediaFiles;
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

    static final String MASTER_KEY = "master-key";

    /** Flyway's history table, which a restore recreates. */
    static final String HISTORY = "flyway_schema_history";

    /** Generates one statement per sequence that restores its current value. */
    private static final String SEQUENCE_STATES =
            "select format('select setval(%L, %s, %L)', quote_ident(sequencename), coalesce(last_value, start_value), last_value is not null)"
                    + " from pg_sequences where schemaname = current_schema()";

    private Backup() {}

    /** Writes what an update changes: the database and the dialog folder. */
    static void writeWithoutMedia(Connection connection, Path file, DialogBackup dialogs)
            throws SQLException, IOException {
        replace(file, writePart(connection, file, dialogs, zip -> {}));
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
     * @param allowMissing whether a backup that lacks files may replace {@code file}
     * @return what the backup lacks
     * @throws IOException also if files are missing and that is not allowed; the rest is then saved under another name
     */
    static MissingFiles write(
            Connection connection,
            Path dataDirectory,
            Path file,
            String masterKey,
            DialogBackup dialogs,
            boolean allowMissing)
            throws SQLException, IOException {
        // The running server stores a file before its row and deletes it with its row. So a file is missing only if the
        // database needs it both before and after the copy.
        Set<String> neededBefore =
                Set.copyOf(MissingFiles.find(connection, name -> false).names());
        Set<String> saved = new HashSet<>();
        Path part = writePart(connection, file, dialogs, zip -> {
            saved.addAll(addFiles(zip, dataDirectory, MediaFiles.FOLDER));
            if (masterKey.isBlank()) {
                saved.addAll(addFiles(zip, dataDirectory, MASTER_KEY));
            } else {
                add(zip, FILES + MASTER_KEY, masterKey);
                saved.add(MASTER_KEY);
            }
        });
        MissingFiles missing =
                MissingFiles.find(connection, name -> saved.contains(name) || !neededBefore.contains(name));
        if (!missing.isEmpty() && !allowMissing) {
            // The earlier backup may be the only copy of these files.
            Path incomplete = file.resolveSibling(file.getFileName() + ".incomplete");
            replace(incomplete, part);
            throw new BackupFilesException(new BilingualText(
                            "%s lacks %s. Is a disk not mounted?%n%s was not written; everything else is saved in %s. If the files are lost for good, add --allow-missing.",
                            "%s 缺少%s，请检查磁盘是否已挂载。%n没有写入 %s，其余内容已保存到 %s。如果这些文件确实找不回来，请加上 --allow-missing。")
                    .formatted(dataDirectory, missing.summary(), file, incomplete));
        }
        replace(file, part);
        return missing;
    }

    private interface Entries {
        void addTo(ZipOutputStream zip) throws IOException;
    }

    private static void replace(Path file, Path part) throws IOException {
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Writes the backup beside its file, and returns where. */
    private static Path writePart(Connection connection, Path file, DialogBackup dialogs, Entries files)
            throws SQLException, IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        LinkedFiles.requireReachable(part);
        Files.deleteIfExists(part);
        LinkedFiles.destination(part);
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
            for (Map.Entry<String, byte[]> each : dialogs.files().entrySet()) {
                add(zip, DialogBackup.ENTRIES + each.getKey(), each.getValue());
            }
            files.addTo(zip);
        } catch (IOException | SQLException e) {
            Files.deleteIfExists(part);
            throw e;
        }
        return part;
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

    /** Adds a file or folder of the data directory, and returns the names of the files that were saved. */
    private static List<String> addFiles(ZipOutputStream zip, Path dataDirectory, String root) throws IOException {
        List<String> saved = new ArrayList<>();
        for (Path file : LinkedFiles.under(dataDirectory.resolve(root))) {
            String name = dataDirectory.relativize(file).toString().replace('\\', '/');
            try (InputStream content = Files.newInputStream(file)) {
                zip.putNextEntry(new ZipEntry(FILES + name));
                content.transferTo(zip);
                zip.closeEntry();
                saved.add(name);
            } catch (NoSuchFileException gone) {
                // The file's resident was erased in the meantime.
            }
        }
        return saved;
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
