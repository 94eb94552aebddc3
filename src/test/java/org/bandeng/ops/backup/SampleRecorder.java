package org.bandeng.ops.backup;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.ops.DeclaredRoutes;
import org.bandeng.ops.SampleStory;
import org.springframework.util.FileSystemUtils;

/** Runs a release's own jar through a sample's story and stores what it wrote. {@code bin/add-release} calls it. */
public final class SampleRecorder {

    private static final Pattern READY = Pattern.compile("Staff inbox\\s+(http://localhost:[0-9]+)/inbox");
    private static final Pattern SETTING = Pattern.compile("\"name\": \"(bandeng\\.[^\"]+)\",\\s+\"type\": \"java");

    private final ReleaseSample sample;
    private final Path jar;
    private final Clock clock = Clock.system(ZoneId.of("Asia/Shanghai"));

    private SampleRecorder(ReleaseSample sample, Path jar) {
        this.sample = sample;
        this.jar = jar;
    }

    /** Takes the sample's folder and the release's jar. */
    public static void main(String[] args) throws IOException, InterruptedException, SQLException {
        // The threads of the fake WeChat and of the clients would keep this JVM alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        try (SampleStores stores = new SampleStores()) {
            new SampleRecorder(new ReleaseSample(Path.of(args[0])), Path.of(args[1])).record(stores);
        }
        System.exit(0);
    }

    private void record(SampleStores stores) throws IOException, InterruptedException, SQLException {
        sample.writeEditedDialogs(stores.dialogs());
        Map<String, String> values = new TreeMap<>(Map.of(
                "shortly",
                LocalTime.now(clock)
                        .plusMinutes(30)
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toString(),
                "today",
                LocalDate.now(clock).toString(),
                "soon",
                LocalDate.now(clock).plusDays(10).toString(),
                "later",
                LocalDate.now(clock).plusDays(50).toString()));
        Path console = Path.of("target", sample + ".log");
        Process release = start(stores, console);
        try {
            new SampleStory(awaitAddress(release, console), clock, stores, values).play(sample.storyBefore());
        } finally {
            release.destroy();
            release.waitFor();
        }
        values.put("recorded", clock.instant().toString());
        write(ReleaseSample.VALUES, values.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()));
        write(
                ReleaseSample.STATES,
                stores.redis().keys("bandeng:*:state").stream()
                        .map(key -> key + " " + stores.redis().get(key)));
        writeRoutesAndSettings();
        writeDialogsAndDatabase(stores);
    }

    private Process start(SampleStores stores, Path console) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                // A library of the first release would report its use over the network.
                "-DOPT_OUT_TRACKING=true",
                "-Dai.djl.offline=true",
                "-jar",
                jar.toString(),
                "--server.port=0"));
        command.addAll(stores.arguments());
        command.addAll(sample.arguments());
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
    }

    private static String awaitAddress(Process release, Path console) throws IOException {
        await("the release")
                .atMost(Duration.ofMinutes(5))
                .until(() -> !release.isAlive()
                        || READY.matcher(Files.readString(console)).find());
        Matcher ready = READY.matcher(Files.readString(console));
        if (!ready.find()) {
            throw new IllegalStateException("The release did not start; see " + console);
        }
        return ready.group(1);
    }

    /** The jar of the first release does not list its settings. Its list was taken from its source. */
    private void writeRoutesAndSettings() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            write(ReleaseSample.ROUTES, DeclaredRoutes.in(zip.getPath("/")).stream());
            Path metadata = zip.getPath("META-INF/spring-configuration-metadata.json");
            if (Files.exists(metadata)) {
                write(
                        ReleaseSample.SETTINGS,
                        SETTING.matcher(Files.readString(metadata)).results().map(found -> found.group(1)));
            }
        }
    }

    /** Leaves out the texts that the jar has already, which are nine tenths of the sample. */
    private void writeDialogsAndDatabase(SampleStores stores) throws IOException, SQLException {
        Map<String, String> shipped = sample.shipped();
        Path edited = sample.folder().resolve("dialogs");
        FileSystemUtils.deleteRecursively(edited);
        Files.createDirectories(edited);
        for (Map.Entry<String, String> file :
                DialogFileStore.texts(stores.dialogs()).entrySet()) {
            String ours = shipped.getOrDefault(file.getKey(), "");
            stores.execute(
                    "update dialog_version set content = '' where file = ? and content = ?", file.getKey(), ours);
            if (!file.getValue().equals(ours)) {
                Files.writeString(edited.resolve(file.getKey()), file.getValue());
            }
        }
        try (Connection connection = stores.connect()) {
            Backup.writeWithoutMedia(connection, sample.folder().resolve(ReleaseSample.DATABASE), new DialogBackup());
        }
    }

    private void write(String file, Stream<String> lines) throws IOException {
        Files.write(sample.folder().resolve(file), lines.distinct().sorted().toList());
    }
}
