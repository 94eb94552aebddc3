package org.bandeng.ops.embedded;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.springframework.core.io.ClassPathResource;

/**
 * Runs Redis as a separate process with a persistent append-only file. It uses the installed version, or else the bundled one.
 * Redis detaches from the terminal, so Ctrl-C stops the application first and Redis last.
 */
@Slf4j
final class EmbeddedRedis implements AutoCloseable {

    /** Matches the process name. {@code redis-server} may be a link to another Redis binary. */
    private static final Pattern PROGRAM = Pattern.compile("redis|valkey");

    private static final Pattern VERSION = Pattern.compile("v=(\\d+)\\.");

    /** The oldest version that the tests have run with. Later 6.x releases do not exist. */
    private static final Pattern VERSION_6_2 = Pattern.compile("v=(6)\\.2\\.");

    /** The first version that writes its append-only file into a folder, {@value #APPEND_ONLY_FOLDER}. */
    private static final int FOLDER_VERSION = 7;

    private static final String APPEND_ONLY_FOLDER = "appendonlydir";

    /** The bundled binaries by {@code os.name} and {@code os.arch}. The build takes them from embedded-redis. */
    private static final Map<String, String> BINARIES = Map.of(
            "Linux amd64", "redis-server-6.2.6-v5-linux-amd64",
            "Linux aarch64", "redis-server-6.2.7-linux-arm64",
            "Mac OS X x86_64", "redis-server-6.2.6-v5-darwin-amd64",
            "Mac OS X aarch64", "redis-server-6.2.6-v5-darwin-arm64");

    private static final String LOG_FILE = "redis.log";
    private static final String LOOPBACK = "127.0.0.1";

    /** Another process may take a free port before Redis binds it. */
    private static final int TRIES = 5;

    /** Loading a large append-only file can be slow. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Redis writes its PID file before it loads any data. */
    private static final Duration PID_TIMEOUT = Duration.ofSeconds(10);

    private static final int POLL_MILLIS = 20;
    private static final int BUSY_MILLIS = 250;

    private final Path pidFile;
    private final int port;
    private final String password;
    private volatile boolean closed;

    private EmbeddedRedis(Path pidFile, int port, String password) {
        this.pidFile = pidFile;
        this.port = port;
        this.password = password;
    }

    /**
     * Starts the server.
     *
     * @param folder holds the binary, the data and the log
     */
    static EmbeddedRedis start(Path folder) throws IOException {
        Path pidFile = folder.resolve("redis.pid");
        ChildProcess.stopOrphan(pidFile, PROGRAM);
        Path program = program(folder);
        String password = Passwords.random();
        StoreLog written = StoreLog.fromNow(folder.resolve(LOG_FILE));
        for (int i = 0; i < TRIES; i++) {
            int port = FreePort.find();
            Path settings = Passwords.write(folder.resolve("redis.conf"), settings(folder, pidFile, port, password));
            if (tryStart(program, settings, pidFile, folder.resolve(LOG_FILE), port, password)) {
                EmbeddedRedis server = new EmbeddedRedis(pidFile, port, password);
                ChildProcess.keepRunning(
                        pidFile, PROGRAM, () -> server.restart(program, settings, folder.resolve(LOG_FILE)));
                return server;
            }
        }
        throw new CannotStartException(
                new BilingualText("The embedded Redis does not start.", "内置 Redis 启动失败。").then(written.quoteLast(1)),
                new BilingualText(
                                "Read \"%s\"; or use a Redis of your own: --spring.data.redis.url=redis://host:6379",
                                "详情请看“%s”；也可以连接自备的 Redis：--spring.data.redis.url=redis://host:6379")
                        .formatted(folder.resolve(LOG_FILE)));
    }

    /** Returns the installed server, or else unpacks the bundled one into the folder. */
    static Path program(Path folder) throws IOException {
        return program(folder, System.getenv().getOrDefault("PATH", ""));
    }

    /** @param path the folders to search, in the format of {@code PATH} */
    static Path program(Path folder, String path) throws IOException {
        Optional<Path> installed = installed(path);
        // Redis 6.2 would overlook the data of a later version, and start empty.
        if (Files.exists(folder.resolve(APPEND_ONLY_FOLDER))
                && installed.filter(EmbeddedRedis::readsFolder).isEmpty()) {
            throw new CannotStartException(
                    new BilingualText(
                                    "The data in \"%s\" are of an installed Redis, which is no longer there.",
                                    "“%s”中的数据由系统安装的 Redis 写入，但本机现在找不到它。")
                            .formatted(folder),
                    new BilingualText(
                            "Install Redis or Valkey again (7 or later), such as with: apt install redis-server",
                            "请安装 Redis 或 Valkey（7 或更高版本），例如：apt install redis-server"));
        }
        return installed.isPresent() ? installed.get() : requireRunnable(unpack(folder));
    }

    /** Returns the bundled program if this system can run it. The one for x86-64 needs libraries that older systems lack. */
    static Path requireRunnable(Path program) {
        String output = versionOutput(program);
        if (VERSION.matcher(output).find()) {
            return program;
        }
        throw new CannotStartException(
                new BilingualText(
                                "The bundled Redis cannot run on this system: \"%s\". On x86-64 Linux it needs glibc 2.34 and OpenSSL 3.",
                                "自带的 Redis 无法在这个系统上运行：“%s”。在 x86-64 的 Linux 上，它需要 glibc 2.34 和 OpenSSL 3。")
                        .formatted(output.strip().lines().findFirst().orElse("")),
                new BilingualText(
                        "Install Redis 6.2 or later, or Valkey, so that it is on the PATH (on Rocky Linux 8 and its relatives:"
                                + " dnf module install redis:6); or use a Redis of your own: --spring.data.redis.url=redis://host:6379",
                        "请安装 Redis 6.2 或更高版本（或 Valkey），并让它在 PATH 里（Rocky Linux 8 及同类系统：dnf module install redis:6）；"
                                + "也可以连接自备的 Redis：--spring.data.redis.url=redis://host:6379"));
    }

    /** Returns what {@code --version} prints, or else why the system does not launch the program. */
    private static String versionOutput(Path program) {
        try (InputStream output = launch(new ProcessBuilder(program.toString(), "--version").redirectErrorStream(true))
                .getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        }
    }

    private boolean restart(Path program, Path settings, Path logFile) throws IOException {
        if (closed) {
            return false;
        }
        log.error("The embedded Redis has ended by itself and is started again");
        if (!tryStart(program, settings, pidFile, logFile, port, password)) {
            throw new IOException("it does not answer; see " + logFile);
        }
        return true;
    }

    /**
     * Finds an installed Redis or Valkey, version 7 or later, or else 6.2. It is preferred to the bundled one, because system
     * updates patch it.
     *
     * @param path the folders to search, in the format of {@code PATH}
     */
    static Optional<Path> installed(String path) {
        List<Path> programs = Stream.of(path.split(File.pathSeparator))
                .filter(folder -> !folder.isBlank())
                .flatMap(folder -> Stream.of("redis-server", "valkey-server").map(Path.of(folder)::resolve))
                .filter(Files::isExecutable)
                .toList();
        return programs.stream()
                .filter(EmbeddedRedis::readsFolder)
                .findFirst()
                .or(() -> programs.stream()
                        .filter(program -> InstalledProgram.majorVersion(program, VERSION_6_2) > 0)
                        .findFirst());
    }

    private static boolean readsFolder(Path program) {
        return InstalledProgram.majorVersion(program, VERSION) >= FOLDER_VERSION;
    }

    private static Path unpack(Path folder) throws IOException {
        String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        ClassPathResource packed = new ClassPathResource(BINARIES.getOrDefault(platform, "none"));
        if (!packed.exists()) {
            throw new CannotStartException(
                    new BilingualText("There is no embedded Redis for %s.", "程序没有自带适用于 %s 的 Redis。")
                            .formatted(platform),
                    new BilingualText(
                            "Use a Redis of your own: --spring.data.redis.url=redis://host:6379",
                            "请连接自备的 Redis：--spring.data.redis.url=redis://host:6379"));
        }
        Path program = folder.resolve("redis-server");
        try (InputStream in = packed.getInputStream()) {
            Files.copy(in, program, StandardCopyOption.REPLACE_EXISTING);
        }
        if (!program.toFile().setExecutable(true)) {
            throw new IOException(program + " cannot be made executable");
        }
        return program;
    }

    private static String settings(Path folder, Path pidFile, int port, String password) {
        return String.join(
                "\n",
                "bind " + LOOPBACK,
                "port " + port,
                "requirepass " + password,
                "daemonize yes",
                "dir \"" + folder + "\"",
                "pidfile \"" + pidFile + "\"",
                "logfile \"" + folder.resolve(LOG_FILE) + "\"",
                "loglevel warning",
                "appendonly yes",
                "appendfsync everysec",
                // The log has everything, so snapshots would only cost time.
                "save \"\"",
                // When memory is short, rejecting writes is better than evicting important state.
                "maxmemory-policy noeviction",
                "");
    }

    /** Launches Redis and returns whether it has loaded its data in time. Redis exits immediately if the port has been taken. */
    private static boolean tryStart(Path program, Path settings, Path pidFile, Path logFile, int port, String password)
            throws IOException {
        ChildProcess.stop(pidFile, PROGRAM);
        ProcessBuilder launcher = new ProcessBuilder(List.of(program.toString(), settings.toString()))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(logFile.toFile()));
        Instant end = Instant.now().plus(START_TIMEOUT);
        try {
            if (launch(launcher).waitFor() != 0) {
                return false;
            }
            Instant pidDue = Instant.now().plus(PID_TIMEOUT);
            while (Instant.now().isBefore(end)) {
                String answer = ping(port, password);
                if (answer.startsWith("+OK\r\n+PONG")) {
                    return true;
                }
                if (answer.startsWith("-WRONGPASS") || answer.startsWith("-ERR") || hasEnded(pidFile, pidDue)) {
                    return false;
                }
                Thread.sleep(POLL_MILLIS);
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        }
    }

    /** Redis has detached, so it has no exit code to wait for. */
    private static boolean hasEnded(Path pidFile, Instant pidDue) throws IOException {
        return pidFile.toFile().length() > 0
                ? ChildProcess.running(pidFile, PROGRAM).isEmpty()
                : Instant.now().isAfter(pidDue);
    }

    /**
     * Linux runs no file that is open for writing. A process that another thread starts while the binary is being unpacked keeps it open
     * for a moment.
     */
    private static Process launch(ProcessBuilder launcher) throws IOException, InterruptedException {
        for (int i = 1; i < TRIES; i++) {
            try {
                return launcher.start();
            } catch (IOException e) {
                log.debug("Redis cannot be launched yet", e);
                Thread.sleep(BUSY_MILLIS);
            }
        }
        return launcher.start();
    }

    private static String ping(int port, String password) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            socket.setSoTimeout(500);
            socket.getOutputStream().write(("AUTH " + password + "\r\nPING\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] answer = new byte[64];
            int length = socket.getInputStream().read(answer);
            return new String(answer, 0, Math.max(length, 0), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns the connection properties of a server that another instance started.
     *
     * @param folder holds the binary, the data and the log
     */
    static Map<String, Object> propertiesOfRunning(Path folder) throws IOException {
        Map<String, String> settings = new HashMap<>();
        Files.readAllLines(folder.resolve("redis.conf")).stream()
                .map(line -> line.split(" ", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> settings.put(pair[0], pair[1]));
        return properties(
                Integer.parseInt(settings.getOrDefault("port", "0")), settings.getOrDefault("requirepass", ""));
    }

    Map<String, Object> properties() {
        return properties(port, password);
    }

    private static Map<String, Object> properties(int port, String password) {
        return Map.of(
                "spring.data.redis.host", LOOPBACK,
                "spring.data.redis.port", port,
                "spring.data.redis.password", password);
    }

    int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        ChildProcess.stop(pidFile, PROGRAM);
    }
}
