package org.bandeng.ops;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Runs {@code backup FILE} and {@code restore FILE}. They load only the settings and the stores. */
public final class BackupCommands {

    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILURE = 1;
    private static final int EXIT_USAGE = 2;
    private static final String REPLACE = "--replace";

    private BackupCommands() {}

    /** An empty configuration, so that no application beans start. */
    private static final class EmptyConfiguration {}

    /**
     * Runs the backup or restore command in the arguments.
     *
     * @return the exit code; empty if the arguments contain neither
     */
    public static Optional<Integer> run(PrintStream out, String... arguments) {
        List<String> words =
                Stream.of(arguments).filter(each -> !each.startsWith("--")).toList();
        if (words.isEmpty() || !List.of("backup", "restore").contains(words.get(0))) {
            return Optional.empty();
        }
        if (words.size() != 2) {
            out.println("Say which file: java -jar bandeng.jar %s bandeng.zip".formatted(words.get(0)));
            return Optional.of(EXIT_USAGE);
        }
        Path file = Path.of(words.get(1)).toAbsolutePath().normalize();
        String[] settings = Stream.concat(
                        Stream.of(arguments).filter(each -> each.startsWith("--") && !each.equals(REPLACE)),
                        // Use the running instance's embedded stores and require no fixed port.
                        Stream.of("--" + Commands.PROPERTY + "=" + words.get(0), "--server.port=0"))
                .toArray(String[]::new);
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(EmptyConfiguration.class)
                .web(WebApplicationType.NONE)
                .run(settings)) {
            return Optional.of(
                    words.get(0).equals("backup")
                            ? backup(context.getEnvironment(), file, out)
                            : restore(
                                    context.getEnvironment(),
                                    file,
                                    List.of(arguments).contains(REPLACE),
                                    out));
        } catch (IOException | SQLException | Restore.RefusedException e) {
            out.println("That did not work: " + e.getMessage());
            return Optional.of(EXIT_FAILURE);
        }
    }

    private static int backup(Environment environment, Path file, PrintStream out) throws IOException, SQLException {
        try (Connection connection =
                flyway(environment).getConfiguration().getDataSource().getConnection()) {
            Backup.write(
                    connection,
                    dataDirectory(environment),
                    file,
                    true,
                    environment.getProperty("bandeng.master-key", ""));
        }
        out.println("Everything is in %s, %d MB. Whoever has this file can read all of it: keep it safe."
                .formatted(file, Files.size(file) / 1_000_000));
        return EXIT_OK;
    }

    private static int restore(Environment environment, Path file, boolean replace, PrintStream out)
            throws IOException, SQLException {
        new Restore(flyway(environment), dataDirectory(environment)).restore(file, replace);
        out.println("Restored from %s. Start Bandeng, or start it again if it runs.".formatted(file));
        return EXIT_OK;
    }

    static Path dataDirectory(Environment environment) {
        return Path.of(environment.getRequiredProperty("bandeng.data-dir"))
                .toAbsolutePath()
                .normalize();
    }

    private static Flyway flyway(Environment environment) {
        return Flyway.configure()
                .placeholders(Map.of("zone", environment.getProperty("bandeng.zone", "Asia/Shanghai")))
                .dataSource(
                        environment.getRequiredProperty("spring.flyway.url"),
                        environment.getProperty("spring.flyway.user"),
                        environment.getProperty("spring.flyway.password"))
                .load();
    }
}
