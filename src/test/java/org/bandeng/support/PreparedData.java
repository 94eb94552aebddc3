package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Data directories whose PostgreSQL has its tables already, copied from one that is made once. That PostgreSQL does not wait
 * for the disk. Benchmarks and tests of the first start or of a crash use {@link TestEnvironment#temporary()} instead.
 */
public final class PreparedData {

    /**
     * Commits stay synchronous, so that they outlive a killed server. The tables are tiny, so planning a statement again would take
     * longer than running it.
     */
    private static final String SETTINGS = """
            fsync = off
            full_page_writes = off
            plan_cache_mode = force_generic_plan
            """;

    private static final Path ORIGINAL = prepare();

    private PreparedData() {}

    /** Returns a new data directory. */
    public static Path directory() {
        Path data = TestEnvironment.temporary();
        try (Stream<Path> files = Files.walk(ORIGINAL.resolve("postgresql"))) {
            for (Path file : files.toList()) {
                Files.copy(file, data.resolve(ORIGINAL.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
            return data;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class NoBeans {}

    private static Path prepare() {
        Path data = TestEnvironment.temporary();
        try (ConfigurableApplicationContext stores = new SpringApplicationBuilder(NoBeans.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--bandeng.data-dir=" + data,
                        "--bandeng.embedded.binaries=" + TestProgram.BINARIES,
                        "--server.port=0")) {
            Environment settings = stores.getEnvironment();
            Flyway.configure()
                    .placeholders(Map.of("zone", settings.getRequiredProperty("bandeng.zone")))
                    .dataSource(
                            settings.getRequiredProperty("spring.flyway.url"),
                            settings.getRequiredProperty("spring.flyway.user"),
                            settings.getRequiredProperty("spring.flyway.password"))
                    .load()
                    .migrate();
            Files.writeString(data.resolve("postgresql/data/postgresql.conf"), SETTINGS, StandardOpenOption.APPEND);
            Path access = data.resolve("postgresql/data/pg_hba.conf");
            // PostgreSQL still checks the password, but the client need not hash it 4,096 times for each connection.
            String rules = Files.readString(access).replace("scram-sha-256", "password");
            // Lets DatabaseSnapshot connect as the superuser, whose password nobody knows.
            Files.writeString(access, "host all postgres 127.0.0.1/32 trust\n" + rules);
            return data;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
