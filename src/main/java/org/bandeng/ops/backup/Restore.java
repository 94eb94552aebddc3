package org.bandeng.ops.backup;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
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
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.bandeng.data.BilingualText;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;

/** Replaces the current data with a file written by {@link Backup}. */
final class Restore {

    private static final String FOREIGN_KEYS =
            " from pg_constraint where contype = 'f' and connamespace = current_schema()::regnamespace";
    private static final String FOREIGN_KEY_DROPPED =
            "format('alter table %s drop constraint %I', conrelid::regclass, conname)";
    private static final String FOREIGN_KEY_ADDED =
            "format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))";

    /** A day less the 14 hours by which a time zone can be ahead. A lower age comes from a wrong clock. */
    private static final Duration LEAST_AGE = Duration.ofHours(10);

    private final Flyway flyway;
    private final Path dataDirectory;

    /** @param flyway configured for the target database */
    Restore(Flyway flyway, Path dataDirectory) {
        this.flyway = flyway;
        this.dataDirectory = dataDirectory;
    }

    /** Thrown when a restore is refused before anything has changed. */
    static final class RefusedException extends RuntimeException {
        private final transient BilingualText explanation;

        RefusedException(BilingualText explanation) {
            super(explanation.english());
            this.explanation = explanation;
        }

        BilingualText explanation() {
            return explanation;
        }
    }

    /**
     * Restores a backup into its original schema version, then migrates to the current one. The {@link Sequences} skip ahead.
     *
     * @param replace whether existing tickets may be discarded
     * @param lost the time for which numbers may have been given out that neither the backup nor the database knows
     * @throws RefusedException if tickets exist and may not be discarded, or the backup is from a newer release
     */
    void restore(Path file, boolean replace, Duration lost) throws IOException, SQLException {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.UTF_8)) {
            requireUndamaged(zip);
            MigrationVersion version = MigrationVersion.fromVersion(text(zip, Backup.VERSION));
            Map<Path, ZipEntry> files = filesToWrite(zip);
            Sequences sequences;
            try (Connection connection = connect()) {
                sequences =
                        new Sequences(Sequences.parse(text(zip, Backup.SEQUENCES)), Sequences.read(connection), lost);
            }
            prepare(version, replace);
            try (Connection connection = connect()) {
                connection.setAutoCommit(false);
                load(connection, zip);
                sequences.advance(connection);
                connection.commit();
            }
            flyway.migrate();
            try (Connection connection = connect()) {
                // Migrations create sequences, and set some back.
                sequences.advance(connection);
            }
            write(zip, files);
        }
    }

    /**
     * Returns the most that a backup's age can be. A ZIP file names no time zone, so a day is added. That also covers a busy
     * hour right after the backup.
     */
    static Duration ageOf(Path file, Clock clock) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.UTF_8)) {
            Instant now = clock.instant();
            Instant written = zip.stream()
                    .findFirst()
                    .map(entry -> entry.getTimeLocal().toInstant(ZoneOffset.UTC))
                    .orElse(now);
            Duration age = Duration.between(written, now).plusDays(1);
            return age.compareTo(LEAST_AGE) < 0 ? LEAST_AGE : age;
        }
    }

    /** Returns the files that the restored database needs, and that neither the backup nor the data directory had. */
    MissingFiles missingFiles(boolean hasKeySetting) throws SQLException {
        try (Connection connection = connect()) {
            return MissingFiles.find(
                    connection,
                    name -> Files.exists(dataDirectory.resolve(name))
                            || (hasKeySetting && name.equals(Backup.MASTER_KEY)));
        }
    }

    private Connection connect() throws SQLException {
        return flyway.getConfiguration().getDataSource().getConnection();
    }

    /** Returns the text of each dialog file that the restored database has published last, by file name. */
    Map<String, String> publishedDialogs() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select distinct on (file) file, content from dialog_version order by file, id desc")) {
            Map<String, String> texts = new HashMap<>();
            while (rows.next()) {
                texts.put(rows.getString(1), rows.getString(2));
            }
            return texts;
        }
    }

    /** Reads everything once, because a restore may drop the tables before it comes to the damage. */
    private static void requireUndamaged(ZipFile zip) throws IOException {
        for (ZipEntry entry : Collections.list(zip.entries())) {
            boolean whole;
            try (CheckedInputStream content = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                content.transferTo(OutputStream.nullOutputStream());
                whole = content.getChecksum().getValue() == entry.getCrc();
            } catch (ZipException | EOFException e) {
                whole = false;
            }
            if (!whole) {
                throw new RefusedException(new BilingualText(
                                "\"%s\" is damaged at %s. Nothing was changed; use another copy.",
                                "备份“%s”中的 %s 已损坏。数据没有改动，请换一份备份。")
                        .formatted(zip.getName(), entry.getName()));
            }
        }
    }

    private static String text(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new RefusedException(
                    new BilingualText("\"%s\" is no backup of Bandeng.", "“%s”不是板凳的备份文件。").formatted(zip.getName()));
        }
        return new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
    }

    private void prepare(MigrationVersion version, boolean replace) throws SQLException {
        MigrationVersion known =
                flyway.info().all()[flyway.info().all().length - 1].getVersion();
        if (known.compareTo(version) < 0) {
            throw new RefusedException(new BilingualText(
                            "The backup was made by a newer Bandeng (schema %s, this one knows %s). Install that one first.",
                            "这份备份来自更高版本的板凳（数据表版本 %s，当前程序只支持到 %s）。请先安装那个版本。")
                    .formatted(version, known));
        }
        try (Connection connection = connect()) {
            boolean empty = !Backup.tables(connection).contains("ticket")
                    || Backup.queryStrings(connection, "select 'any' from ticket limit 1")
                            .isEmpty();
            if (!empty && !replace) {
                throw new RefusedException(new BilingualText(
                        "There are tickets in this database. If they may be thrown away, add --replace.",
                        "数据库里已有工单。如果确定要丢弃它们，请加上 --replace。"));
            }
            boolean same = !Backup.tables(connection).isEmpty()
                    && Backup.version(connection).equals(version.getVersion());
            if (!same) {
                requireNoOtherConnections(connection);
                execute(
                        connection,
                        "drop schema if exists \"%1$s\" cascade; create schema \"%1$s\"".formatted(schema(connection)));
            }
        }
        Flyway.configure()
                .configuration(flyway.getConfiguration())
                .target(version)
                .load()
                .migrate();
    }

    private static String schema(Connection connection) throws SQLException {
        String schema = connection.getSchema();
        return schema == null ? "public" : schema;
    }

    /** Refuses if other clients are connected. A running instance would write to a schema that it does not expect. */
    private static void requireNoOtherConnections(Connection connection) throws SQLException {
        List<String> others = Backup.queryStrings(
                connection,
                "select application_name from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid() and client_addr is not null");
        if (!others.isEmpty()) {
            throw new RefusedException(new BilingualText(
                            "The backup is of an earlier version, and %d connections use this database. Stop every Bandeng that uses it first.",
                            "这份备份来自较早的版本，而数据库还有 %d 个连接。请先停止所有使用它的板凳。")
                    .formatted(others.size()));
        }
    }

    private static void load(Connection connection, ZipFile zip) throws SQLException, IOException {
        List<String> tables = Backup.tables(connection);
        // Foreign keys form cycles, so no load order would satisfy them.
        List<String> drop = Backup.queryStrings(connection, "select " + FOREIGN_KEY_DROPPED + FOREIGN_KEYS);
        List<String> add = Backup.queryStrings(connection, "select " + FOREIGN_KEY_ADDED + FOREIGN_KEYS);
        for (String each : drop) {
            execute(connection, each);
        }
        execute(connection, "truncate \"%s\"".formatted(String.join("\", \"", tables)));
        for (String table : tables) {
            ZipEntry entry = zip.getEntry(Backup.TABLES + table);
            if (entry != null) {
                try (InputStream rows = zip.getInputStream(entry)) {
                    Backup.copyManager(connection).copyIn("copy \"%s\" from stdin".formatted(table), rows);
                }
            }
        }
        for (String each : add) {
            execute(connection, each);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Checks each destination before the database is replaced. A file that is right already may be on a read-only disk. */
    private Map<Path, ZipEntry> filesToWrite(ZipFile zip) throws IOException {
        Map<Path, ZipEntry> files = new HashMap<>();
        for (ZipEntry entry : Collections.list(zip.entries())) {
            if (entry.getName().startsWith(Backup.FILES)) {
                Path file = dataDirectory
                        .resolve(entry.getName().substring(Backup.FILES.length()))
                        .normalize();
                if (!file.startsWith(dataDirectory)) {
                    throw new IOException("The backup has a file that is to go elsewhere: " + entry.getName());
                }
                LinkedFiles.requireReachable(file);
                if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), bytes(zip, entry))) {
                    requireWritable(file);
                    files.put(file, entry);
                }
            }
        }
        return files;
    }

    private static byte[] bytes(ZipFile zip, ZipEntry entry) throws IOException {
        try (InputStream content = zip.getInputStream(entry)) {
            return content.readAllBytes();
        }
    }

    private static void requireWritable(Path file) throws IOException {
        Path folder = LinkedFiles.destination(file).resolveSibling("");
        if (!Files.isWritable(folder)) {
            throw new RefusedException(new BilingualText(
                            "%s must be restored, but this user may not write in %s. Nothing was changed.",
                            "需要恢复 %s，但当前用户无权写入 %s。数据没有改动。")
                    .formatted(file, folder));
        }
    }

    private static void write(ZipFile zip, Map<Path, ZipEntry> files) throws IOException {
        for (Map.Entry<Path, ZipEntry> each : files.entrySet()) {
            Path file = LinkedFiles.destination(each.getKey());
            Files.copy(zip.getInputStream(each.getValue()), file, StandardCopyOption.REPLACE_EXISTING);
            if (Files.getFileStore(file).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }
}
