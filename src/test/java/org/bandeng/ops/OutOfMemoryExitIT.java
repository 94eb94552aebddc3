package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** The heap of a JVM without {@code -XX:+ExitOnOutOfMemoryError} fills up. */
@Tag(Tags.FAULTS)
class OutOfMemoryExitIT {

    @Test
    void theProcessEndsAndItsStoresStartAgain(@TempDir Path folder) throws Exception {
        List<String> settings = List.of(
                "--bandeng.data-dir=" + PreparedData.directory(),
                "--bandeng.embedded.binaries=" + TestProgram.BINARIES,
                "--spring.main.web-application-type=none",
                "--server.port=0");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                LeakingProgram.class.getName()));
        command.addAll(settings);
        Path console = folder.resolve("console");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();

        boolean ended = process.waitFor(90, TimeUnit.SECONDS);
        process.destroyForcibly().waitFor();

        try (ConfigurableApplicationContext next = Startup.openStores(settings)) {
            assertThat(ended).as(Files.readString(console)).isTrue();
            assertThat(Files.readString(console)).contains("Terminating due to java.lang.OutOfMemoryError");
            assertThat(process.exitValue()).isEqualTo(3);
            assertThat(next.isActive()).isTrue();
        }
    }

    /** Starts the stores, and fills the heap on a worker thread, as an upload would. */
    static final class LeakingProgram {

        private LeakingProgram() {}

        public static void main(String[] arguments) {
            new Startup(LeakingProgram.class, () -> {}).start(List.of(arguments));
            Flux.range(0, Integer.MAX_VALUE)
                    .map(each -> new byte[10_000])
                    .collectList()
                    .subscribeOn(Schedulers.boundedElastic())
                    .block(Duration.ofMinutes(5));
        }
    }
}
