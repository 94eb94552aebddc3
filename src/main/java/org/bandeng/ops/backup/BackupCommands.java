package org.bandeng.ops.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import lombok.RequiredArgsConstructor;
import org.bandeng.media.MediaFiles;
import org.bandeng.ops.SettingArguments;
import org.bandeng.ops.Startup;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs {@code backup FILE} and {@code restore FILE}. They load only the settings and the stores. */
public final class BackupCommands {

    private BackupCommands() {}

    /** Runs {@code backup FILE}. */
    @Command(
            name = "backup",
            description = "Saves the database, scripts, pictures and master key in one file.",
            footer = {"", "Give it the settings of the server, which may keep running."})
    @RequiredArgsConstructor
    public static final class BackupCommand implements Callable<Integer> {

        private final PrintStream out;

        @Mixin
        private final SettingArguments settings = new SettingArguments();

        @Parameters(paramLabel = "FILE", description = "The ZIP file to write.")
        private Path file = Path.of("");

        @Option(names = "--allow-missing", description = "Writes the file even if pictures are lost.")
        private boolean allowMissing;

        @Override
        public Integer call() {
            Path target = file.toAbsolutePath().normalize();
            return withStores(
                    settings.forCommand("backup"), out, environment -> backup(environment, target, allowMissing));
        }
    }

    /** Runs {@code restore FILE}. */
    @Command(
            name = "restore",
            description = "Puts back what a backup holds.",
            footer = {"", "Give it the settings of the server, and start the server again afterwards."})
    @RequiredArgsConstructor
    public static final class RestoreCommand implements Callable<Integer> {

        private final PrintStream out;

        @Mixin
        private final SettingArguments settings = new SettingArguments();

        @Parameters(
                paramLabel = "FILE",
                description = "A file that \"backup\" wrote, in this release or an earlier one.")
        private Path file = Path.of("");

        @Option(names = "--replace", description = "Throws away the tickets that the database has now.")
        private boolean replace;

        @Override
        public Integer call() {
            Path source = file.toAbsolutePath().normalize();
            List<String> arguments = settings.forCommand("restore");
            if (!Files.isRegularFile(source)) {
                out.println("That did not work: there is no file %s.".formatted(source));
                return ExitCode.SOFTWARE;
            }
            return withStores(arguments, out, environment -> restore(environment, source, replace));
        }
    }

    interface Work {

        /** Returns what to tell the operator. */
        String runIn(Environment environment) throws IOException, SQLException;
    }

    static int withStores(List<String> settings, PrintStream out, Work work) {
        try (ConfigurableApplicationContext context = Startup.openStores(settings)) {
            out.println(work.runIn(context.getEnvironment()));
            return ExitCode.OK;
        } catch (FileSystemException e) {
            // Its message is often only the file's name.
            out.println("That did not work: " + e);
        } catch (IOException | SQLException | FlywayException | Restore.RefusedException e) {
            out.println("That did not work: " + e.getMessage());
        }
        return ExitCode.SOFTWARE;
    }

    private static String backup(Environment environment, Path file, boolean allowMissing)
            throws IOException, SQLException {
        Path folder = dialogFolder(environment);
        requireReachableFiles(environment);
        DialogBackup dialogs = DialogBackup.ofFolder(folder);
        MissingFiles missing;
        try (Connection connection =
                flyway(environment).getConfiguration().getDataSource().getConnection()) {
            missing = Backup.write(
                    connection, dataDirectory(environment), file, masterKey(environment), dialogs, allowMissing);
        }
        String content = missing.isEmpty()
                ? "the database, the scripts, the pictures and the master key, but not your settings"
                : "the database, the scripts and the files that are there. It lacks your settings and "
                        + missing.summary();
        String scripts = dialogs.hasTexts()
                ? "The scripts are those in %s.".formatted(folder)
                : "%s has no scripts, so only their published texts are saved. Run the command in the server's folder, or set bandeng.dialogs.path."
                        .formatted(folder);
        return """
                %s (%d MB) holds %s.
                %s
                Whoever has this file can read all of it: keep it safe.""".formatted(file, Files.size(file) / 1_000_000, content, scripts);
    }

    private static String restore(Environment environment, Path file, boolean replace)
            throws IOException, SQLException {
        requireReachableFiles(environment);
        Restore database = new Restore(flyway(environment), dataDirectory(environment));
        database.restore(file, replace, Restore.ageOf(file, Clock.systemUTC()));
        MissingFiles missing = database.missingFiles(!masterKey(environment).isBlank());
        return "%s%n%sRestored from %s. New numbers skip ahead. Start Bandeng with your settings, or start it again if it runs."
                .formatted(
                        restoreDialogs(environment, file, database),
                        missing.isEmpty()
                                ? ""
                                : "The backup and the data directory both lack %s.%n".formatted(missing.summary()),
                        file);
    }

    /** Fails if a link among the scripts or the pictures leads nowhere. */
    private static void requireReachableFiles(Environment environment) throws IOException {
        LinkedFiles.under(dialogFolder(environment));
        LinkedFiles.under(dataDirectory(environment).resolve(MediaFiles.FOLDER));
    }

    private static String masterKey(Environment environment) {
        return environment.getProperty("bandeng.master-key", "");
    }

    /** Earlier releases left the dialog folder out of a backup, but their database has every text that was published. */
    private static String restoreDialogs(Environment environment, Path file, Restore database)
            throws IOException, SQLException {
        Path folder = dialogFolder(environment);
        DialogBackup dialogs = DialogBackup.ofBackup(file);
        String source = "The scripts are in %s.";
        if (!dialogs.hasTexts()) {
            DialogBackup present = DialogBackup.ofFolder(folder);
            dialogs = present.withTexts(database.publishedDialogs());
            if (present.hasOwnTexts() || !dialogs.hasTexts()) {
                return "The backup has no dialog folder, so %s stays as it is.".formatted(folder);
            }
            source = "The backup has no dialog folder, so %s got the texts that were published last."
                    + " If you had deleted a script, delete it again.";
        }
        return source.formatted(folder)
                + dialogs.restoreInto(folder, dataDirectory(environment).resolve("backups"))
                        .map(" The files that they replace are in %s."::formatted)
                        .orElse("");
    }

    static Path dialogFolder(Environment environment) {
        return Path.of(environment.getProperty("bandeng.dialogs.path", "./dialogs"))
                .toAbsolutePath()
                .normalize();
    }

    static Path dataDirectory(Environment environment) {
        return Path.of(environment.getRequiredProperty("bandeng.data-dir"))
                .toAbsolutePath()
                .normalize();
    }

    static Flyway flyway(Environment environment) {
        return Flyway.configure()
                .placeholders(Map.of("zone", environment.getProperty("bandeng.zone", "Asia/Shanghai")))
                .dataSource(
                        environment.getRequiredProperty("spring.flyway.url"),
                        environment.getProperty("spring.flyway.user"),
                        environment.getProperty("spring.flyway.password"))
                .load();
    }
}
