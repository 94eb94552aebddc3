package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;

/** The embedded PostgreSQL and Redis are durable and private to the program. */
@Tag(Tags.FAULTS)
class EmbeddedStoresIT {

    private static final Path DATA = TestEnvironment.temporary().resolve("own");
    private static TestProgram program;

    @BeforeAll
    static void start() {
        program = TestProgram.start(DATA);
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @Test
    void postgreSqlUsesDurableSettingsAndListensOnlyLocally() {
        assertThat(program.value("show fsync")).isEqualTo("on");
        assertThat(program.value("show synchronous_commit")).isEqualTo("on");
        assertThat(program.value("show full_page_writes")).isEqualTo("on");
        assertThat(program.value("show listen_addresses")).isEqualTo("127.0.0.1");
    }

    /** A superuser of PostgreSQL can run any program on the machine. */
    @Test
    void theProgramIsNoSuperuser() {
        assertThat(program.value("select usesuper from pg_user where usename = current_user"))
                .isEqualTo(false);
    }

    @Test
    void redisKeepsAnAppendOnlyFile() {
        assertThat(program.bean(ReactiveRedisConnectionFactory.class)
                        .getReactiveConnection()
                        .serverCommands()
                        .getConfig("appendonly")
                        .block())
                .containsEntry("appendonly", "yes");
    }

    @Test
    void twoProgramsUseSeparateDatabases() {
        assertThat(program.property("spring.r2dbc.url"))
                .isNotEqualTo(TestEnvironment.program().property("spring.r2dbc.url"));
        assertThat(program.value("select count(*) from message")).isEqualTo(0L);
    }

    @Test
    void nobodyElseOnTheMachineCanReadTheData() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(DATA)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(DATA.resolve("postgresql/password"))))
                .isEqualTo("rw-------");
    }
}
