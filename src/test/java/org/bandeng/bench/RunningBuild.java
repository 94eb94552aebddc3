package org.bandeng.bench;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;

/** The process of a {@link Build}, with the PostgreSQL and Redis that it has started. */
final class RunningBuild implements AutoCloseable {

    private static final Pattern READY = Pattern.compile("Staff inbox\\s+http://[^:/]+:([0-9]+)/inbox");

    private final Path postgreSql;
    private final Process process;
    private final int port;

    /** Starts it and waits until it is ready. */
    RunningBuild(Build build, Path folder, WeChatStub weChat, String flags, String... arguments) throws IOException {
        postgreSql = folder.resolve("data/postgresql");
        Path console = folder.resolve("console.log");
        ProcessBuilder builder = new ProcessBuilder(
                build.script().toAbsolutePath().toString(),
                "--server.port=0",
                "--bandeng.embedded.binaries=" + TestProgram.BINARIES,
                "--bandeng.dialogs.path=dialogs",
                "--bandeng.community.name=梦园社区",
                "--bandeng.wechat.app-id=" + TestEnvironment.APP_ID,
                "--bandeng.wechat.secret=test-secret",
                "--bandeng.wechat.token=" + TestResident.TOKEN,
                "--bandeng.wechat.encoding-aes-key=" + TestEnvironment.AES_KEY,
                "--bandeng.wechat.compatible=true",
                "--bandeng.wechat.api-base-url=" + weChat.address(),
                "--bandeng.wechat.page-base-url=" + weChat.address());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAR", build.jar().toAbsolutePath().toString());
        // In a folder that does not exist, so that all runs start alike: without a class-data archive.
        builder.environment().put("ARCHIVE", "none/classes.jsa");
        builder.environment().put("_JAVA_OPTIONS", flags);
        process = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        await().atMost(Duration.ofMinutes(5))
                .until(() -> !process.isAlive()
                        || READY.matcher(Files.readString(console)).find());
        Matcher ready = READY.matcher(Files.readString(console));
        if (!ready.find()) {
            throw new IOException(build.name() + " did not start:\n" + Files.readString(console));
        }
        port = Integer.parseInt(ready.group(1));
    }

    int port() {
        return port;
    }

    Connection openDatabase() throws IOException, SQLException {
        List<String> login = Files.readAllLines(postgreSql.resolve("password"));
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%s/%s".formatted(postmaster().get(3), login.get(1)),
                login.get(1),
                login.get(0));
    }

    /** Returns the column {@code name} of a query. */
    List<String> names(String query) throws IOException, SQLException {
        try (Connection database = openDatabase();
                Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> names = new ArrayList<>();
            while (rows.next()) {
                names.add(rows.getString("name"));
            }
            return names;
        }
    }

    ProcessorTime processorTime() throws IOException {
        return ProcessorTime.of(process.toHandle(), postgreSql.getParent());
    }

    /** Returns the most memory that the JVM has held so far. Needs Linux. */
    String memory() throws IOException {
        String peak = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .findFirst()
                .orElseThrow();
        return "at most %d MB resident".formatted(Long.parseLong(peak.replaceAll("\\D", "")) / 1024);
    }

    private List<String> postmaster() throws IOException {
        return Files.readAllLines(postgreSql.resolve("data/postmaster.pid"));
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
