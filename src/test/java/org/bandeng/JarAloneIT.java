package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.util.FileSystemUtils;

/** An office has nothing but the jar. */
@Isolated("It times the stop of the jar")
@Tag(Tags.JAR)
class JarAloneIT {

    private static final String BINARIES = "--bandeng.embedded.binaries=" + TestProgram.BINARIES;

    /** Less than the 30 s that the server would wait for an open event stream. */
    private static final Duration SOON = Duration.ofSeconds(15);

    private final Path first = TestEnvironment.temporary();
    private final Path second = TestEnvironment.temporary();

    @Test
    void anOfficeStartsEditsStopsAndMovesToAnotherServer() throws Exception {
        String backup = first.resolve("bandeng.zip").toString();
        try (PackagedProgram server = PackagedProgram.launchIn(first, "--server.port=0", BINARIES)) {
            server.address();
            assertThat(DialogFileStore.texts(first.resolve("dialogs")))
                    .isEqualTo(DialogFileStore.texts(Path.of("dialogs")));

            Path lighting = DialogFolder.at(first.resolve("dialogs")).path("lighting.yaml");
            Files.writeString(lighting, Files.readString(lighting).replace("是几号楼几单元", "灯在咱们哪个楼门"));
            await().until(() -> server.console().contains("Published: lighting.yaml"));
            run(first, 0, "backup", backup);
            stopsQuicklyDespiteOpenEventStreams(server, first.resolve("data"));
        }

        run(second, 0, "restore", backup, BINARIES);
        assertThat(DialogFileStore.texts(second.resolve("dialogs")))
                .isEqualTo(DialogFileStore.texts(first.resolve("dialogs")));

        // Even a lost folder does not bring the shipped texts back.
        FileSystemUtils.deleteRecursively(second.resolve("dialogs"));

        try (PackagedProgram server = PackagedProgram.launchIn(second, withAnAccount())) {
            assertThat(TestResident.at(server.address()).says("楼道灯坏了")).contains("灯在咱们哪个楼门");
        }
    }

    @Test
    void theVersionAndAMistypedCommandWriteNothing() throws IOException {
        assertThat(run(first, 0, "--version")).matches("Bandeng [0-9]+\\.[0-9]+\\.\\S+\\R");
        assertThat(run(first, 2, "bakup", "a.zip")).contains("did you mean \"backup\"?");

        assertThat(first.toFile().list()).containsExactly("bandeng.jar");
    }

    /** The operator presses Ctrl-C. */
    private static void stopsQuicklyDespiteOpenEventStreams(PackagedProgram server, Path data) throws Exception {
        HttpClient page =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        page.send(get(server.address() + "/simulator"), HttpResponse.BodyHandlers.ofString());
        CompletableFuture<HttpResponse<Stream<String>>> listening =
                page.sendAsync(get(server.address() + "/simulator/live"), HttpResponse.BodyHandlers.ofLines());
        await().until(listening::isDone);
        assertThat(listening.join().statusCode()).isEqualTo(200);
        long redis = pid(data.resolve("redis/redis.pid"));
        long postgreSql = pid(data.resolve("postgresql/data/postmaster.pid"));

        long start = System.nanoTime();
        server.close();

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(SOON);
        await("Redis to end").until(() -> ProcessHandle.of(redis).isEmpty());
        await("PostgreSQL to end").until(() -> ProcessHandle.of(postgreSql).isEmpty());
    }

    private static HttpRequest get(String uri) {
        return HttpRequest.newBuilder(URI.create(uri)).build();
    }

    private static long pid(Path file) throws IOException {
        return Long.parseLong(Files.readAllLines(file).get(0).strip());
    }

    private static String run(Path folder, int exitCode, String... arguments) throws IOException {
        try (PackagedProgram command = PackagedProgram.launchIn(folder, arguments)) {
            assertThat(command.ended()).as(command.console()).isEqualTo(exitCode);
            return command.console();
        }
    }

    private static String[] withAnAccount() {
        return Stream.of(TestEnvironment.arguments(
                        "--server.port=0",
                        BINARIES,
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.wechat.reply-within=14s"))
                .filter(each ->
                        !each.startsWith("--bandeng.dialogs.path") && !each.startsWith("--bandeng.community.import"))
                .toArray(String[]::new);
    }
}
