package org.bandeng.ops.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** Runs PostgreSQL as a separate process with persistent data. It uses the installed version, or else the bundled one. */
@Slf4j
final class EmbeddedPostgreSql implements AutoCloseable {

    private static final Pattern PROGRAM = Pattern.compile("postgres");

    /** Controls every database and can run programs through the server. The application therefore uses another user. */
    private static final String SUPERUSER = "postgres";

    /** Recovery after a power cut can be slow. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final String SETTINGS = String.join(
            " ",
            "-c listen_addresses=127.0.0.1",
            // Only Debian's own servers may write to its default socket directory.
            "-c unix_socket_directories=''",
            "-c max_connections=60",
            "-c log_min_messages=warning");

    /** PostgreSQL needs these folders even when they are empty ("Database File Layout"), and some ways of copying omit them. */
    private static final List<String> OFTEN_EMPTY = List.of(
            "pg_commit_ts",
            "pg_dynshmem",
            "pg_logical/mappings",
            "pg_logical/snapshots",
            "pg_notify",
            "pg_replslot",
            "pg_serial",
            "pg_snapshots",
            "pg_stat",
            "pg_stat_tmp",
            "pg_tblspc",
            "pg_twophase");

    /** The reason is followed by up to three lines of the server and three of pg_ctl. */
    private static final int QUOTED_LINES = 7;

    private final Path folder;
    private final Path unpacked;
    private final int port;
    private final Login login;
    private final boolean fresh;
    private @Nullable PostgreSqlInstallation installation;
    private List<String> prefix = List.of();
    private boolean closed;

    private EmbeddedPostgreSql(Path folder, Path unpacked, int port, Login login, boolean fresh) {
        this.folder = folder;
        this.unpacked = unpacked;
        this.port = port;
        this.login = login;
        this.fresh = fresh;
    }

    /**
     * Prepares a server and determines its port and password, without starting it.
     *
     * @param folder holds the data and the log
     * @param unpacked where to unpack the bundled binaries if none are installed
     */
    static EmbeddedPostgreSql prepare(Path folder, Path unpacked) throws IOException {
        repairCopy(folder.resolve("data"));
        boolean fresh = !Files.exists(folder.resolve(Login.FILE));
        // Only a server that has run writes postmaster.opts.
        if (fresh && Files.exists(folder.resolve("data/postmaster.opts"))) {
            throw new CannotStartException(
                    new BilingualText(
                                    "The database is there, but its password file \"%s\" is missing.",
                                    "数据库还在，但缺少密码文件“%s”。")
                            .formatted(folder.resolve(Login.FILE)),
                    new BilingualText(
                            "Copy it from the original folder, or restore a backup into a new data directory.",
                            "请从原目录复制这个文件，或把备份恢复到新的数据目录。"));
        }
        Login login = fresh ? new Login("bandeng", Passwords.random()) : Login.read(folder);
        return new EmbeddedPostgreSql(folder, unpacked, FreePort.find(), login, fresh);
    }

    /** Puts back the mode and the empty folders that a copy may have lost. */
    private static void repairCopy(Path data) throws IOException {
        if (Files.isDirectory(data)) {
            DataDirectory.restrictToOwner(data);
        }
        if (Files.exists(data.resolve("PG_VERSION"))) {
            for (String name : OFTEN_EMPTY) {
                if (!Files.exists(data.resolve(name))) {
                    Files.createDirectories(data.resolve(name));
                }
            }
        }
    }

    /**
     * The application's database credentials.
     *
     * @param user also the name of the database
     */
    private record Login(String user, String password) {
        private static final String FILE = "password";

        /**
         * Reads the password from line 1 and the user from line 2. An earlier release wrote no user and connected as the
         * superuser.
         */
        static Login read(Path folder) throws IOException {
            List<String> lines = Files.readAllLines(folder.resolve(FILE));
            return new Login(lines.size() > 1 ? lines.get(1) : SUPERUSER, lines.get(0));
        }
    }

    /** Setup writes the password file last, so this is what a broken setup has left. But a partial copy of real data looks the same. */
    private static void clearUnfinished(Path data) throws IOException {
        if (Files.exists(data.resolve("global/pg_control"))) {
            Path aside = Files.move(data, data.resolveSibling("data-without-password-" + System.currentTimeMillis()));
            log.warn("A database without a password file was moved to {}", aside);
        }
        FileSystemUtils.deleteRecursively(data);
    }

    /** Starts the server. The first start takes several seconds. */
    synchronized void start() throws IOException {
        Path data = folder.resolve("data");
        ChildProcess.stopOrphan(data.resolve("postmaster.pid"), PROGRAM);
        if (fresh) {
            clearUnfinished(data);
        }
        PostgreSqlInstallation found =
                PostgreSqlInstallation.find(data, PostgreSqlInstallation.systemFolders(), unpacked);
        prefix = UnprivilegedUser.prefixFor(data);
        installation = found;
        log.info(
                fresh
                        ? "Creating the database with PostgreSQL {}; only the first start does this"
                        : "Starting PostgreSQL {}",
                found.version());
        if (fresh) {
            // The superuser's password is discarded.
            Path superusers = Passwords.write(folder.resolve("password.part"), Passwords.random());
            run(
                    found,
                    "initdb",
                    "--username=" + SUPERUSER,
                    "--pwfile=" + superusers,
                    "--auth=scram-sha-256",
                    "--encoding=UTF8",
                    "--no-locale");
            createUser(found);
            Files.move(
                    Passwords.write(folder.resolve("password.part"), login.password() + "\n" + login.user()),
                    folder.resolve(Login.FILE),
                    StandardCopyOption.ATOMIC_MOVE);
        }
        startServer(found);
        log.info("PostgreSQL is running. Loading the application takes some more seconds");
        ChildProcess.keepRunning(data.resolve("postmaster.pid"), PROGRAM, this::restart);
    }

    /** Creates the user and the database in single-user mode, which needs no password. */
    private void createUser(PostgreSqlInstallation found) throws IOException {
        Path commands = Passwords.write(folder.resolve("user.sql"), """
                create role %1$s login password '%2$s'
                create database %1$s owner %1$s
                """.formatted(login.user(), login.password()));
        run(found, Redirect.from(commands.toFile()), "postgres", "--single", "-c", "exit_on_error=true", SUPERUSER);
        Files.delete(commands);
    }

    private void startServer(PostgreSqlInstallation found) {
        run(
                found,
                "pg_ctl",
                "start",
                "--wait",
                "--timeout=" + START_TIMEOUT.toSeconds(),
                "--options=-p %d %s".formatted(port, SETTINGS));
    }

    private synchronized boolean restart() {
        if (closed || installation == null) {
            return false;
        }
        log.error("The embedded PostgreSQL has ended by itself and is started again");
        startServer(installation);
        return true;
    }

    /** Runs a PostgreSQL program on the data directory and waits for it to exit. */
    private void run(PostgreSqlInstallation found, String program, String... arguments) {
        run(found, Redirect.INHERIT, program, arguments);
    }

    private void run(PostgreSqlInstallation found, Redirect input, String program, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.add(found.folder().resolve(program).toString());
        command.addAll(List.of(arguments));
        StoreLog log = StoreLog.fromNow(folder.resolve("postgresql.log"));
        try {
            ProcessBuilder process = new ProcessBuilder(command);
            process.environment().put("PGDATA", folder.resolve("data").toString());
            int result = process.redirectInput(input)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.file().toFile()))
                    .start()
                    .waitFor();
            if (result != 0) {
                throw CannotStartException.temporary(
                        new BilingualText(
                                        "The embedded PostgreSQL has a problem: %s %s ended with code %d.",
                                        "内置 PostgreSQL 出错：%s %s 的退出码为 %d。")
                                .formatted(program, arguments[0], result)
                                .then(log.quoteLast(QUOTED_LINES)),
                        new BilingualText(
                                        "Read \"%s\"; or use a PostgreSQL of your own: --spring.r2dbc.url=r2dbc:postgresql://host/database",
                                        "详情请看“%s”；也可以连接自备的 PostgreSQL：--spring.r2dbc.url=r2dbc:postgresql://host/database")
                                .formatted(log.file()),
                        null);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        }
    }

    /**
     * Returns the connection properties of a server that another instance started.
     *
     * @param folder holds the data and the log
     */
    static Map<String, Object> propertiesOfRunning(Path folder) throws IOException {
        // The fourth line of postmaster.pid is the port ("miscadmin.h", PostgreSQL).
        String port = Files.readAllLines(folder.resolve("data").resolve("postmaster.pid"))
                .get(3);
        return properties(Integer.parseInt(port.strip()), Login.read(folder));
    }

    Map<String, Object> properties() {
        return properties(port, login);
    }

    private static Map<String, Object> properties(int port, Login login) {
        String address = "127.0.0.1:%d/%s".formatted(port, login.user());
        return Map.of(
                "spring.r2dbc.url", "r2dbc:postgresql://" + address,
                "spring.r2dbc.username", login.user(),
                "spring.r2dbc.password", login.password(),
                "spring.flyway.url", "jdbc:postgresql://" + address,
                "spring.flyway.user", login.user(),
                "spring.flyway.password", login.password());
    }

    int port() {
        return port;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (installation != null && Files.exists(folder.resolve("data").resolve("postmaster.pid"))) {
            // Fast mode does not wait for command-line clients that are still connected.
            run(installation, "pg_ctl", "stop", "--mode=fast");
        }
    }
}
