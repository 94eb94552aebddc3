package org.bandeng.ops;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.embedded.CannotStartException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Runs pending schema migrations and backs up the database first. */
@Component
@Slf4j
class DatabaseUpgrade implements FlywayMigrationStrategy {

    private final Path backups;
    private final Path dataDirectory;

    DatabaseUpgrade(Environment environment) {
        this.dataDirectory = BackupCommands.dataDirectory(environment);
        this.backups = dataDirectory.resolve("backups");
    }

    @Override
    public void migrate(Flyway flyway) {
        MigrationInfoService migrations = flyway.info();
        MigrationInfo current = migrations.current();
        if (current == null) {
            log.info("Creating the tables");
        } else if (migrations.pending().length > 0) {
            backup(flyway, String.valueOf(current.getVersion()));
            log.info("Changing the tables");
        }
        flyway.migrate();
    }

    private void backup(Flyway flyway, String version) {
        Path file = backups.resolve("schema-%s.zip".formatted(version));
        log.info("The database is older than this release; it is saved in {} first", file);
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            Backup.write(connection, dataDirectory, file, false, "");
        } catch (IOException | SQLException e) {
            throw new CannotStartException(
                    "The database must be changed for this release, but could not be saved before: %s."
                            .formatted(e.getMessage()),
                    "Make room in \"%s\" and start again; nothing was changed.".formatted(backups),
                    e);
        }
    }
}
