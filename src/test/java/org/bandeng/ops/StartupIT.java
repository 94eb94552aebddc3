package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.regex.Pattern;
import org.bandeng.support.DisconnectableProxy;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stores fail after the start has found them in order. */
@Tag(Tags.JAR)
class StartupIT {

    private final TestProgram stores = TestEnvironment.program();

    @BeforeEach
    void createSchema() throws SQLException {
        execute("create schema interrupted_start");
    }

    @AfterEach
    void dropSchema() throws SQLException {
        execute("drop schema interrupted_start cascade");
    }

    @Test
    void storesThatFailDuringTheStartAreWaitedFor() {
        try (DisconnectableProxy postgreSql = new DisconnectableProxy(
                        URI.create(stores.property("spring.r2dbc.url").substring("r2dbc:".length()))
                                .getPort());
                DisconnectableProxy redis =
                        new DisconnectableProxy(Integer.parseInt(stores.property("spring.data.redis.port")));
                PackagedProgram program = launchBehind(postgreSql, redis)) {
            awaitOutput(program, "Creating the tables");
            postgreSql.pullOut();
            awaitOutput(program, "Waiting for PostgreSQL at");
            postgreSql.putIn();

            awaitOutput(program, "Waiting for PostgreSQL at.*Starting BandengApplication");
            redis.pullOut();
            awaitOutput(program, "Waiting for Redis at");
            redis.putIn();

            program.address();
            assertThat(program.console())
                    .contains(
                            "Waiting for PostgreSQL, which failed during the start",
                            "Waiting for Redis, which failed during the start")
                    .doesNotContain("\tat ", "cannot start");
        }
    }

    private PackagedProgram launchBehind(DisconnectableProxy postgreSql, DisconnectableProxy redis) {
        return PackagedProgram.launch(
                TestEnvironment.temporary(),
                "--bandeng.community.import=src/main/resources/community/demo.csv",
                "--spring.r2dbc.url=r2dbc:postgresql://127.0.0.1:%d/bandeng?schema=interrupted_start"
                        .formatted(postgreSql.port()),
                "--spring.r2dbc.username=" + stores.property("spring.r2dbc.username"),
                "--spring.r2dbc.password=" + stores.property("spring.r2dbc.password"),
                "--spring.data.redis.url=redis://:%s@127.0.0.1:%d/7"
                        .formatted(stores.property("spring.data.redis.password"), redis.port()));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = stores.openDatabase();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void awaitOutput(PackagedProgram program, String regex) {
        Pattern expected = Pattern.compile(regex, Pattern.DOTALL);
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> !program.isRunning()
                        || expected.matcher(program.console()).find());
        assertThat(program.console()).containsPattern(expected);
    }
}
