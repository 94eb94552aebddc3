package org.bandeng.ops.backup;

import java.nio.file.Path;
import java.sql.Connection;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.publishing.PublishedDialogs;
import org.flywaydb.core.Flyway;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Saves the database and the dialog folder before the running application deletes something. */
@Component
@RequiredArgsConstructor
@Slf4j
public class SafetyBackup {

    private final Flyway flyway;
    private final PublishedDialogs dialogs;
    private final Environment environment;

    /** Writes {@code backups/NAME.zip} in the data directory, or NAME-2.zip if that exists. */
    public Mono<Path> write(String name) {
        return Mono.fromCallable(() -> {
                    Path data = BackupCommands.dataDirectory(environment);
                    Path file = Backup.unusedName(data.resolve("backups").resolve(name + ".zip"));
                    try (Connection connection =
                            flyway.getConfiguration().getDataSource().getConnection()) {
                        Backup.writeWithoutMedia(connection, file, DialogBackup.ofFolder(dialogs.updatedFolder()));
                    }
                    log.info("The data was saved in {}", file);
                    return file;
                })
                .subscribeOn(Schedulers.boundedElastic());
    }
}
