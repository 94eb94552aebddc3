package org.bandeng.ops.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.bandeng.data.BilingualText;
import org.flywaydb.core.Flyway;

/** Puts the database and the dialog folder back as they were before an update, so that the previous release can start. */
final class Rollback {

    private Rollback() {}

    /**
     * Goes back. What is there now is saved next to the backup first, because it holds everything since the update.
     *
     * @param backup a file that {@link DatabaseUpgrade} wrote
     * @return the backup of the present state
     */
    static Path run(Flyway flyway, Path dataDirectory, Path dialogs, Path backup) throws IOException, SQLException {
        DialogBackup earlierDialogs = DialogBackup.ofBackup(backup);
        DialogBackup presentDialogs = DialogBackup.ofFolder(dialogs);
        if (!earlierDialogs.hasTexts()) {
            throw new Restore.RefusedException(new BilingualText(
                            "\"%s\" has no scripts, so no update wrote it. Nothing was changed.",
                            "“%s”里没有对话脚本，不是升级时自动保存的备份。数据没有改动。")
                    .formatted(backup));
        }
        if (!presentDialogs.hasTexts()) {
            throw new Restore.RefusedException(new BilingualText(
                            "%s has no scripts. Run the command in the server's folder, or set bandeng.dialogs.path. Nothing was changed.",
                            "%s 里没有对话脚本。请在服务的工作目录下运行命令，或设置 bandeng.dialogs.path。数据没有改动。")
                    .formatted(dialogs));
        }
        Path present = Backup.unusedName(backup.resolveSibling("before-rollback.zip"));
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            requireSoleClient(connection);
            Backup.writeWithoutMedia(connection, present, presentDialogs);
        }
        Flyway earlier = Flyway.configure()
                .configuration(flyway.getConfiguration())
                .target(versionOf(backup))
                .load();
        // The present database knows every number that was given out since the update, so none has to be skipped.
        new Restore(earlier, dataDirectory).restore(backup, true, Duration.ZERO);
        earlierDialogs.restoreInto(dialogs, dataDirectory.resolve("backups"));
        return present;
    }

    /** A running server would keep its scripts and write into the old tables. */
    private static void requireSoleClient(Connection connection) throws SQLException {
        String others = "select pid from pg_stat_activity where datname = current_database()"
                + " and pid <> pg_backend_pid() and client_addr is not null";
        if (!Backup.queryStrings(connection, others).isEmpty()) {
            throw new Restore.RefusedException(new BilingualText(
                    "The database is in use. Stop every Bandeng that uses it first.", "数据库正在使用中。请先停止所有使用它的板凳。"));
        }
    }

    /** Returns the schema version of a backup. */
    static String versionOf(Path backup) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(backup)) {
            return Files.readString(zip.getPath(Backup.VERSION), StandardCharsets.UTF_8);
        }
    }
}
