package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bandeng.BandengApplication;
import org.bandeng.account.FirstLogin;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.StoreTimeouts;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The whole program, running in this JVM on a free port. */
public final class TestProgram implements AutoCloseable {

    /** Where the programs of PostgreSQL are unpacked once for all tests. */
    public static final Path BINARIES = Path.of("target", "postgresql").toAbsolutePath();

    /** An argument for tests of what happens when time runs out. The program then has the timeouts of production. */
    public static final String REAL_TIMEOUTS = "--real-timeouts=true";

    /** Other classes keep the machine busy, and a test of something else must not fail for that. */
    private static final List<String> LONG_TIMEOUTS = List.of(
            "--bandeng.wechat.reply-within=14s",
            "--bandeng.wechat.store-within=10s",
            "--bandeng.wechat.call-timeout=14s",
            "--spring.data.redis.timeout=10s",
            "--spring.data.redis.connect-timeout=10s",
            "--spring.r2dbc.pool.max-acquire-time=10s");

    /** Not annotated, so that component scanning skips it. */
    static final class LongStoreTimeouts {

        @Bean
        @Primary
        StoreTimeouts longStoreTimeouts() {
            Duration each = Duration.ofSeconds(30);
            return new StoreTimeouts(each, each, each, each, each);
        }
    }

    private final ConfigurableApplicationContext context;
    private boolean paused;

    private TestProgram(ConfigurableApplicationContext context) {
        this.context = context;
        resumeJobs();
        if (!context.getEnvironment().containsProperty("spring.data.redis.cluster.nodes[0]")) {
            // While the disk is busy, Redis would wait for its own fsync for longer than the program waits for Redis.
            bean(ReactiveStringRedisTemplate.class)
                    .execute(redis -> redis.serverCommands().setConfig("appendfsync", "no"))
                    .blockLast();
        }
    }

    /** Starts it with its own data directory; arguments as on the command line. */
    public static TestProgram start(Path dataDirectory, String... arguments) {
        return start(dataDirectory, List.of(), arguments);
    }

    /** Starts the application with additional Spring configuration classes. Logins open the inbox. */
    public static TestProgram start(Path dataDirectory, List<Class<?>> parts, String... arguments) {
        TestProgram program = startWithGuide(dataDirectory, parts, arguments);
        program.bean(StoredSettings.class).save(Map.of(FirstLogin.SETTING, "")).block();
        return program;
    }

    /** Starts it as an office would, so that the first login of a new installation opens the set-up guide. */
    public static TestProgram startWithGuide(Path dataDirectory, List<Class<?>> parts, String... arguments) {
        List<String> all = new ArrayList<>(List.of(
                "--server.port=0",
                "--bandeng.data-dir=" + dataDirectory,
                "--bandeng.embedded.binaries=" + BINARIES,
                "--bandeng.job-interval=" + JobsOnDemand.INTERVAL,
                // With one connection, code that requests a second while holding one deadlocks and fails its test.
                "--spring.r2dbc.pool.initial-size=1",
                "--spring.r2dbc.pool.max-size=1",
                // Raises the rate limit, because tests send messages faster than people.
                "--bandeng.conversation.rate-limit=100",
                "--bandeng.admin.initial-password=" + Staff.PASSWORD));
        List<Class<?>> sources = new ArrayList<>(parts);
        if (!List.of(arguments).contains(REAL_TIMEOUTS)) {
            sources.add(LongStoreTimeouts.class);
            all.addAll(LONG_TIMEOUTS);
        }
        for (String argument : arguments) {
            all.removeIf(each -> each.startsWith(argument.substring(0, argument.indexOf('=') + 1)));
            all.add(argument);
        }
        return new TestProgram(new SpringApplicationBuilder(BandengApplication.class)
                .sources(FastPasswordEncoding.class, JobsOnDemand.class, TestTime.class)
                .sources(sources.toArray(Class[]::new))
                .run(all.toArray(String[]::new)));
    }

    /** Waits for the running jobs, and holds all back until {@link #resumeJobs}. The outbox goes on sending. */
    public synchronized void pauseJobs() {
        CompletableFuture<Void> idle = new CompletableFuture<>();
        context.getBean(ThreadPoolTaskScheduler.class).stop(() -> idle.complete(null));
        paused = true;
        idle.orTimeout(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Lets the jobs run, and sooner while the present test class waits. Call it on the test's own thread. */
    public synchronized void resumeJobs() {
        ThreadPoolTaskScheduler scheduler = context.getBean(ThreadPoolTaskScheduler.class);
        JobsOnDemand.use(scheduler);
        if (paused) {
            scheduler.start();
            paused = false;
        }
    }

    public int port() {
        return Integer.parseInt(property("local.server.port"));
    }

    public String address() {
        return "http://localhost:" + port();
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    public <T> T bean(String name, Class<T> type) {
        return context.getBean(name, type);
    }

    /** Returns the beans of Bandeng's own classes, ordered by name. */
    List<Object> ownBeans() {
        return new TreeMap<>(context.getBeansOfType(Object.class, false, false))
                .values().stream()
                        .filter(bean -> bean.getClass().getName().startsWith("org.bandeng"))
                        .toList();
    }

    public String property(String name) {
        return context.getEnvironment().getRequiredProperty(name);
    }

    /** Opens a JDBC connection outside the application's pool. */
    public Connection openDatabase() throws SQLException {
        return DriverManager.getConnection(
                property("spring.flyway.url"), property("spring.flyway.user"), property("spring.flyway.password"));
    }

    /** The arguments that make another program use this one's stores. */
    public String[] storesAsArguments() {
        return new String[] {
            "--bandeng.master-key=" + masterKey(),
            "--spring.r2dbc.url=" + property("spring.r2dbc.url"),
            "--spring.r2dbc.username=" + property("spring.r2dbc.username"),
            "--spring.r2dbc.password=" + property("spring.r2dbc.password"),
            "--spring.data.redis.url=redis://:%s@127.0.0.1:%s"
                    .formatted(property("spring.data.redis.password"), property("spring.data.redis.port"))
        };
    }

    private String masterKey() {
        try {
            return Files.readString(Path.of(property("bandeng.data-dir")).resolve("master-key"))
                    .strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rows of a query, each a map of its columns. In the query, {@code now()} is the time of the program's clock. */
    public List<Map<String, Object>> rows(String query) {
        String sql = query.replace(
                "now()", "'%s'::timestamptz".formatted(bean(Clock.class).instant()));
        List<Map<String, Object>> rows = List.copyOf(
                bean(DatabaseClient.class).sql(sql).fetch().all().collectList().block());
        if (sql.startsWith("update staff ") || sql.startsWith("insert into staff ")) {
            bean(AreaRoleRepository.class).invalidateCache();
        }
        return rows;
    }

    /** The only value of a query. */
    public Object value(String sql) {
        return rows(sql).get(0).values().iterator().next();
    }

    @Override
    public void close() {
        context.close();
    }
}
