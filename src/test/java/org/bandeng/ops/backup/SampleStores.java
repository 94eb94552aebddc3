package org.bandeng.ops.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bandeng.BandengCommand;
import org.bandeng.ops.Startup;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** An empty PostgreSQL, an empty Redis and a dialog folder, on which one release after the other can run. */
public final class SampleStores implements AutoCloseable {

    private final Path home = TestEnvironment.temporary();
    private final FakeWeChat weChat = new FakeWeChat();
    private final ConfigurableApplicationContext stores;
    private final RedisClient redisClient;
    private final RedisCommands<String, String> redis;

    public SampleStores() throws IOException {
        Files.createDirectories(dialogs());
        stores = Startup.openStores(List.of(
                "--bandeng.data-dir=" + PreparedData.directory(),
                "--bandeng.dialogs.path=" + dialogs(),
                "--bandeng.embedded.binaries=" + TestProgram.BINARIES,
                "--server.port=0"));
        redisClient = RedisClient.create(redisUrl());
        redis = redisClient.connect().sync();
        dropTables();
    }

    /** Emptying a prepared database is quicker than creating one. */
    private void dropTables() {
        try {
            execute("drop schema public cascade; create schema public");
        } catch (SQLException e) {
            throw new IllegalStateException("The prepared tables could not be dropped", e);
        }
    }

    public Path dialogs() {
        return home.resolve("dialogs");
    }

    /** The data directory of the programs that run on these stores. */
    Path data() {
        return home.resolve("data");
    }

    RedisCommands<String, String> redis() {
        return redis;
    }

    /** Returns the settings, known to every release, that make a program use these stores. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of(
                "--bandeng.data-dir=" + data(),
                "--bandeng.dialogs.path=" + dialogs(),
                "--bandeng.admin.initial-password=" + Staff.PASSWORD,
                "--bandeng.community.import=src/main/resources/community/demo.csv",
                "--bandeng.public-url=" + TestEnvironment.PUBLIC_URL,
                "--bandeng.wechat.app-id=" + TestEnvironment.APP_ID,
                "--bandeng.wechat.secret=test-secret",
                "--bandeng.wechat.token=" + TestResident.TOKEN,
                "--bandeng.wechat.api-base-url=" + weChat.address(),
                "--bandeng.wechat.reply-within=14s",
                "--spring.data.redis.url=" + redisUrl()));
        List.of("spring.r2dbc.url", "spring.r2dbc.username", "spring.r2dbc.password")
                .forEach(name -> arguments.add("--%s=%s".formatted(name, property(name))));
        return arguments;
    }

    /** Runs a command of the jar on these stores. */
    Outcome run(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(arguments());
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        int exitCode = BandengCommand.run(new PrintStream(console, true, UTF_8), arguments.toArray(String[]::new))
                .orElseThrow();
        return new Outcome(exitCode, console.toString(UTF_8));
    }

    /** How a command ended, and what it said. */
    record Outcome(int exitCode, String said) {

        String succeeds() {
            assertThat(exitCode).as(said).isZero();
            return said;
        }

        void failsWith(String... words) {
            assertThat(said).contains(words);
            assertThat(exitCode).isOne();
        }
    }

    FluentConfiguration flyway() {
        return Flyway.configure()
                .placeholders(Map.of("zone", "Asia/Shanghai"))
                .dataSource(
                        property("spring.flyway.url"),
                        property("spring.flyway.user"),
                        property("spring.flyway.password"));
    }

    Connection connect() throws SQLException {
        return flyway().getDataSource().getConnection();
    }

    /** Returns the first column of a query's rows, as in {@code [1, 2]}. */
    public String query(String sql) {
        try (Connection connection = connect()) {
            return Backup.queryStrings(connection, sql).toString();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    public void execute(String sql, String... parameters) throws SQLException {
        try (Connection connection = connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }

    /** Sets the clock that {@code now()} reads, because migrations decide by it what is still under way. */
    void setTime(Instant now) throws SQLException {
        execute("""
                create schema if not exists test_time;
                create or replace function test_time.now() returns timestamptz stable
                    return pg_catalog.now() + interval '%d seconds';
                alter role current_user set search_path = public, test_time, pg_catalog""".formatted(Duration.between(Instant.now(), now).toSeconds()));
    }

    private String redisUrl() {
        return "redis://:%s@127.0.0.1:%s"
                .formatted(property("spring.data.redis.password"), property("spring.data.redis.port"));
    }

    private String property(String name) {
        return stores.getEnvironment().getRequiredProperty(name);
    }

    @Override
    public void close() {
        redisClient.shutdown();
        stores.close();
        weChat.close();
    }
}
