package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.stream.Stream;
import org.bandeng.data.CannotStartException;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The embedded stores start on a careless copy of their folders, or say why not. */
@Tag(Tags.FAULTS)
class CopiedDataIT {

    private final Path folder = TestEnvironment.temporary();
    private final Path data = folder.resolve("data");

    /** One story, because creating a database takes seconds. */
    @Test
    void postgreSqlIsRepairedOrQuoted() throws IOException {
        startAndStopPostgreSql();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path each : files.filter(Files::isDirectory)
                    .sorted(Comparator.reverseOrder())
                    .toList()) {
                // Only an empty folder can be deleted.
                if (!each.toFile().delete()) {
                    Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
        }
        Files.writeString(
                data.resolve("postmaster.pid"), ProcessHandle.current().pid() + "\n");

        startAndStopPostgreSql();

        Files.writeString(data.resolve("postgresql.auto.conf"), "no_such_setting = 1\n");
        assertThatThrownBy(this::startAndStopPostgreSql)
                .hasMessageContainingAll("pg_ctl start ended with code 1.", "no_such_setting")
                .hasFieldOrPropertyWithValue("exitCode", 75);

        Files.delete(folder.resolve("password"));
        assertThatThrownBy(this::startAndStopPostgreSql).hasMessageContaining("password file");
        assertThat(data.resolve("postgresql.auto.conf")).content().contains("no_such_setting");

        Files.delete(data.resolve("postmaster.opts"));
        startAndStopPostgreSql();
        assertThat(folder).isDirectoryRecursivelyContaining("glob:**/data-without-password-*/postgresql.auto.conf");
    }

    @Test
    void aCopiedPidFileStopsNoOtherStore() throws IOException {
        EmbeddedRedis original = EmbeddedRedis.start(folder);
        try (original) {
            Path copy = TestEnvironment.temporary();
            String pid = Files.readString(Files.copy(folder.resolve("redis.pid"), copy.resolve("redis.pid")));

            EmbeddedRedis.start(copy).close();

            assertThat(folder.resolve("redis.pid")).hasContent(pid);
        }
    }

    @Test
    void redisIsQuotedFromTheNamedLog() throws IOException {
        Files.writeString(folder.resolve("appendonly.aof"), "damaged\n");
        Path log = folder.resolve("redis.log");

        assertThatThrownBy(() -> EmbeddedRedis.start(folder))
                .isInstanceOfSatisfying(
                        CannotStartException.class,
                        refusal -> assertThat(refusal.explanation().chinese())
                                .contains("Bad file format", log.toString()));
        assertThat(log).content().contains("Bad file format");
    }

    @Test
    void foldersGetTheirExecuteBitsBack() throws IOException {
        Path media = Files.createDirectories(data.resolve("media"));
        Files.setPosixFilePermissions(media, PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rw-r--r--"));

        DataDirectory.acquire(data).close();

        assertThat(Files.getPosixFilePermissions(media)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private void startAndStopPostgreSql() throws IOException {
        try (EmbeddedPostgreSql server = EmbeddedPostgreSql.prepare(folder, TestProgram.BINARIES)) {
            server.start();
        }
    }
}
