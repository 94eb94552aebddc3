package org.bandeng.ops.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Runs an embedded server for each store that has no configured URL. These start first and stop last. For an external
 * PostgreSQL, it derives Flyway's JDBC URL.
 */
@Slf4j
final class EmbeddedStores implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        Path path = Path.of(environment.getProperty("bandeng.data-dir", "./data"))
                .toAbsolutePath()
                .normalize();
        log.info(
                "Bandeng is starting with Java {}; its data are in {}",
                Runtime.version().feature(),
                path);
        OpenResources opened = new OpenResources();
        // The bean registered first is destroyed last.
        beans.registerDisposableBean("embeddedStores", opened::close);
        // An application stopped during startup does not close its context, so the stores would keep running.
        SpringApplication.getShutdownHandlers().add(opened::close);
        try {
            Map<String, Object> properties = new HashMap<>();
            Map<String, Integer> ports = new LinkedHashMap<>();
            environment.getPropertySources().addFirst(new MapPropertySource("embeddedStores", properties));
            StartupChecks.check(environment);
            open(context, path, opened, properties, ports);
            beans.registerSingleton("embedded", new EmbeddedStoreInfo(path, ports));
        } catch (IOException e) {
            opened.close();
            throw DataDirectory.unusable(path, e);
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private static void open(
            ConfigurableApplicationContext context,
            Path path,
            OpenResources opened,
            Map<String, Object> properties,
            Map<String, Integer> ports)
            throws IOException {
        ConfigurableEnvironment environment = context.getEnvironment();
        boolean ownPostgreSql = isUnset(environment, "spring.r2dbc.url");
        boolean ownRedis = isUnset(environment, "spring.data.redis.url")
                && isUnset(environment, "spring.data.redis.host")
                && !ConfiguredStores.hasRedisNodes(environment);
        if (ownPostgreSql) {
            checkLogin(
                    environment,
                    "spring.r2dbc.password",
                    "spring.r2dbc.url",
                    Files.notExists(path.resolve("postgresql")));
        }
        if (ownRedis) {
            checkLogin(environment, "spring.data.redis.password", "spring.data.redis.url", false);
        }
        ConfiguredStores configured = new ConfiguredStores(environment);
        if (!ownPostgreSql) {
            properties.putAll(FlywayAddress.from(environment));
            configured.awaitPostgreSql();
        }
        if (!ownRedis) {
            configured.awaitRedis();
        }
        if (!ownPostgreSql && !ownRedis) {
            return;
        }
        if (environment.containsProperty("bandeng.command") && DataDirectory.isLocked(path)) {
            useRunningStores(path, ownPostgreSql, ownRedis, properties);
            return;
        }
        DataDirectory.checkOwner(path);
        String command = environment.getProperty("bandeng.command", "");
        boolean needsData = !command.isEmpty() && !command.equals("restore");
        if (needsData && Files.notExists(path.resolve(ownPostgreSql ? "postgresql" : "redis"))) {
            throw new CannotStartException(
                    new BilingualText("There are no data in \"%s\".", "“%s”中没有数据。").formatted(path),
                    new BilingualText(
                            "Run the command with the settings of the program: --bandeng.data-dir=/its/folder",
                            "请使用与服务相同的设置运行这条命令：--bandeng.data-dir=/its/folder"));
        }
        DataDirectory directory = opened.add(DataDirectory.acquire(path));
        if (ownRedis) {
            EmbeddedRedis server = opened.add(EmbeddedRedis.start(directory.folder("redis")));
            properties.putAll(server.properties());
            ports.put("Redis", server.port());
        }
        if (ownPostgreSql) {
            Path binaries = Path.of(environment.getProperty(
                            "bandeng.embedded.binaries", path.resolve("bin").toString()))
                    .toAbsolutePath();
            EmbeddedPostgreSql server = EmbeddedPostgreSql.prepare(directory.folder("postgresql"), binaries);
            properties.putAll(server.properties());
            ports.put("PostgreSQL", server.port());
            startInBackground(server, context, opened);
        }
    }

    /** Starts PostgreSQL while the context reads its configuration. The context waits for it before creating the first bean. */
    private static void startInBackground(
            EmbeddedPostgreSql server, ConfigurableApplicationContext context, OpenResources opened) {
        FutureTask<Void> start = new FutureTask<>(() -> {
            server.start();
            return null;
        });
        opened.add(() -> {
            try {
                start.get();
            } catch (ExecutionException reported) {
                log.debug("PostgreSQL did not start", reported);
            } finally {
                server.close();
            }
        });
        new Thread(start, "postgresql-start").start();
        context.addBeanFactoryPostProcessor(beans -> awaitEnd(start));
    }

    private static void awaitEnd(Future<?> start) {
        try {
            start.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CannotStartException reason
                    ? reason
                    : new CannotStartException(
                            new BilingualText("The embedded PostgreSQL does not start: %s.", "内置 PostgreSQL 启动失败：%s。")
                                    .formatted(e.getCause()),
                            new BilingualText(
                                    "Choose another folder for it: --bandeng.data-dir=/another/folder",
                                    "请检查数据目录的属主和剩余空间；首次安装也可以换一个目录：--bandeng.data-dir=/another/folder"),
                            e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        }
    }

    /** Connects a command to the stores of the running instance. */
    private static void useRunningStores(
            Path path, boolean ownPostgreSql, boolean ownRedis, Map<String, Object> properties) throws IOException {
        if (ownPostgreSql) {
            properties.putAll(EmbeddedPostgreSql.propertiesOfRunning(path.resolve("postgresql")));
        }
        if (ownRedis) {
            properties.putAll(EmbeddedRedis.propertiesOfRunning(path.resolve("redis")));
        }
    }

    /**
     * A password without an address may show a misspelt or forgotten address, so it must not create a new embedded database.
     * The first release ignored it, and installations that ran with it go on.
     */
    private static void checkLogin(
            ConfigurableEnvironment environment, String password, String address, boolean createsDatabase) {
        if (isUnset(environment, password)) {
            return;
        }
        if (createsDatabase) {
            throw new CannotStartException(
                    new BilingualText("%s is set, but %s is not.", "设置了 %s，但没有设置 %s。").formatted(password, address),
                    new BilingualText(
                            "Set the address too, or remove the password to use the embedded store.",
                            "请补上地址；如果要用内置数据库，请去掉密码。"));
        }
        log.warn("{} is ignored, because {} is not set. The embedded store is used.", password, address);
    }

    private static boolean isUnset(ConfigurableEnvironment environment, String property) {
        return Binder.get(environment)
                .bind(property, Object.class)
                .map(Object::toString)
                .orElse("")
                .isBlank();
    }

    /** Resources to close in reverse order. */
    private static final class OpenResources {
        private final Deque<AutoCloseable> closeables = new ArrayDeque<>();

        <T extends AutoCloseable> T add(T closeable) {
            closeables.push(closeable);
            return closeable;
        }

        synchronized void close() {
            while (!closeables.isEmpty()) {
                try {
                    closeables.pop().close();
                } catch (Exception e) {
                    log.warn("An embedded store was not stopped in good order; its data are safe", e);
                }
            }
        }
    }
}
