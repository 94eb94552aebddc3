package org.bandeng.ops.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.CommunityProperties;
import org.bandeng.crypto.MasterKeyCheck;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.bandeng.directory.importer.DirectoryCheck;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.DialogUpdater;
import org.bandeng.publishing.UpdatePlan;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.WeChatProperties;
import org.bandeng.yaml.ProblemsException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;

/** Updates the tables and the dialog folder. It checks first and saves both, so that the previous release can still start. */
@Component
@Slf4j
class DatabaseUpgrade implements FlywayMigrationStrategy {

    private final ApplicationContext context;
    private final DialogUpdater dialogs;
    private final Path backups;
    private final Path dataDirectory;

    DatabaseUpgrade(ApplicationContext context, DialogUpdater dialogs) {
        this.context = context;
        this.dialogs = dialogs;
        this.dataDirectory = BackupCommands.dataDirectory(context.getEnvironment());
        this.backups = dataDirectory.resolve("backups");
    }

    @Override
    public void migrate(Flyway flyway) {
        // Flyway's own lock covers neither the backup nor the dialog folder. This one ends with its connection.
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            Backup.queryStrings(connection, "select pg_advisory_lock(hashtext('bandeng.update'))");
            refillEmptyFolder(flyway, connection);
            update(flyway);
        } catch (SQLException e) {
            throw new FlywayException(e);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the scripts to " + dialogs.folder(), e);
        }
    }

    /** A mistyped path or a missing volume must not replace an office's scripts, hours and routing with the shipped ones. */
    private void refillEmptyFolder(Flyway flyway, Connection connection) throws IOException, SQLException {
        DialogBackup folder = DialogBackup.ofFolder(dialogs.folder());
        if (folder.hasTexts() || !Backup.tables(connection).contains("dialog_version")) {
            return;
        }
        DialogBackup published = folder.withTexts(new Restore(flyway, dataDirectory).publishedDialogs());
        if (published.hasTexts()) {
            log.warn(
                    "{} was empty, so it gets the texts that were published last. If your scripts are elsewhere, set bandeng.dialogs.path.",
                    dialogs.folder());
            published.restoreInto(dialogs.folder(), backups);
        }
    }

    private void update(Flyway flyway) {
        MigrationInfoService migrations = flyway.info();
        MigrationInfo current = migrations.current();
        requireNoLaterRelease(migrations);
        boolean outdated = current != null && migrations.pending().length > 0;
        UpdatePlan plan = plan(outdated);
        if (current == null) {
            log.info("Creating the tables");
        } else if (outdated || (plan != null && plan.hasChanges() && !plan.isInstallation())) {
            checkSettings();
            checkKeyAndDirectory(flyway);
            Path file = backups.resolve("schema-%s.zip".formatted(current.getVersion()));
            // While the tables are old, the file of a failed attempt is outdated. Otherwise it is still a way back.
            backup(flyway, outdated ? file : Backup.unusedName(file));
        }
        if (outdated) {
            log.info("Changing the tables");
            migrateAtOnce(flyway);
        } else {
            flyway.migrate();
        }
        if (plan != null) {
            dialogs.apply(plan);
        }
    }

    private void requireNoLaterRelease(MigrationInfoService migrations) {
        if (Stream.of(migrations.applied()).anyMatch(each -> each.getState() == MigrationState.FUTURE_SUCCESS)) {
            throw new CannotStartException(
                    new BilingualText(
                            "A later release of Bandeng has changed the tables of this database.",
                            "这个数据库已被更高版本的板凳升级过。"),
                    new BilingualText(
                            "Start that release, or go back with its command \"rollback\"; see docs/updating.md.",
                            "请启动那个版本，或用它的 rollback 命令回退，见 docs/zh/backup.md。"));
        }
    }

    /** Returns null if the folder has errors that need not stop the start: the dialogs published last go on then. */
    private @Nullable UpdatePlan plan(boolean tablesChange) {
        try {
            return dialogs.plan(DatabaseUpgrade::checkAccountFiles, tablesChange);
        } catch (ProblemsException invalid) {
            if (tablesChange) {
                log.error("The update was not started, and nothing was changed. The previous release can still run.");
                log.error("升级没有开始，数据没有改动，原来的版本仍可运行。");
                throw invalid;
            }
            log.warn("The scripts in {} have errors and were not updated: {}", dialogs.folder(), invalid.getMessage());
            return null;
        }
    }

    private static void checkAccountFiles(DialogRelease release) {
        MessageTemplates.check(release);
        AccountMenu.check(release);
    }

    /** The records of the settings and the account validate themselves when they are created. */
    private void checkSettings() {
        Stream.of(context.getBeanNamesForAnnotation(ConfigurationProperties.class))
                .filter(name -> name.startsWith("bandeng"))
                .forEach(context::getBean);
        WeChatAccount.configured(context.getBean(WeChatProperties.class));
    }

    /** The start uses both only after the migration, which is too late to refuse them. */
    private void checkKeyAndDirectory(Flyway flyway) {
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            context.getBean(MasterKeyCheck.class).check(connection);
            DirectoryCheck.check(context.getBean(CommunityProperties.class).importFiles(), connection);
        } catch (IOException | SQLException e) {
            throw new CannotStartException(
                    new BilingualText(
                                    "The master key and the directory files could not be checked before the update: %s.",
                                    "升级前无法检查主密钥和要导入的文件：%s。")
                            .formatted(e.getMessage()),
                    new BilingualText("Correct that and start again; nothing was changed.", "请排除问题后重新启动，数据没有改动。"),
                    e);
        }
    }

    private void backup(Flyway flyway, Path file) {
        log.info("Saving the data before the update. To undo it: java -jar bandeng.jar rollback {}", file);
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            Backup.writeWithoutMedia(connection, file, DialogBackup.ofFolder(dialogs.folder()));
        } catch (IOException | SQLException e) {
            throw new CannotStartException(
                    new BilingualText(
                                    "The database must be changed for this release, but could not be saved before: %s.",
                                    "这个版本需要升级数据库，但升级前的自动备份失败：%s。")
                            .formatted(e.getMessage()),
                    new BilingualText(
                                    "Make room in \"%s\" and start again; nothing was changed.",
                                    "请为“%s”腾出磁盘空间后重新启动，数据没有改动。")
                            .formatted(backups),
                    e);
        }
    }

    /** Runs all migrations in one transaction. No release could use a schema that is half migrated. */
    private static void migrateAtOnce(Flyway flyway) {
        try {
            Flyway.configure()
                    .configuration(flyway.getConfiguration())
                    .group(true)
                    .load()
                    .migrate();
        } catch (FlywayException e) {
            throw new CannotStartException(
                    new BilingualText("The tables could not be changed for this release: %s", "数据表升级失败：%s。")
                            .formatted(String.valueOf(e.getMessage()).replaceAll("\\s+", " ")),
                    new BilingualText(
                            "Nothing was changed. Start the previous release, and report this message.",
                            "数据没有改动。请先启动原来的版本，再把这条消息反馈给开发者。"),
                    e);
        }
    }
}
