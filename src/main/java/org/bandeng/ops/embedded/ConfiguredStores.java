package org.bandeng.ops.embedded;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;

/**
 * Checks the configured external stores at startup. It waits for a store that does not answer yet, for example after a power
 * cut. It reports a wrong password immediately.
 */
@Slf4j
public final class ConfiguredStores {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    /** SQL state classes ("PostgreSQL Error Codes", appendix A) that a retry does not fix. */
    private static final List<String> FATAL_SQL_STATES = List.of("28", "3D");

    private final Environment environment;
    private final Duration timeout;

    ConfiguredStores(Environment environment) {
        this.environment = environment;
        timeout = patience(environment);
    }

    /** Returns how long a start waits for a store. */
    public static Duration patience(Environment environment) {
        return Binder.get(environment)
                .bind("bandeng.wait-for-stores", Duration.class)
                .orElse(Duration.ofMinutes(2));
    }

    /** Whether the nodes of a cluster or its sentinels are set, separated by commas or as a list. */
    static boolean hasRedisNodes(Environment environment) {
        return Stream.of("spring.data.redis.cluster.nodes", "spring.data.redis.sentinel.nodes")
                .flatMap(name ->
                        Binder.get(environment).bind(name, Bindable.listOf(String.class)).orElse(List.of()).stream())
                .anyMatch(node -> !node.isBlank());
    }

    /** @throws CannotStartException if PostgreSQL refuses the user, or does not answer in time */
    void awaitPostgreSql() {
        String url = environment.getProperty("spring.flyway.url", "");
        if (!url.startsWith("jdbc:postgresql:")) {
            throw new CannotStartException(
                    new BilingualText(
                            "spring.r2dbc.url is no address of a PostgreSQL.", "spring.r2dbc.url 不是 PostgreSQL 的地址。"),
                    new BilingualText(
                            "Set it to r2dbc:postgresql://host:5432/database.",
                            "请按这个格式填写：r2dbc:postgresql://host:5432/database"));
        }
        String place = url.replaceFirst("jdbc:", "").replaceFirst("\\?.*", "");
        await("PostgreSQL", place, "spring.r2dbc.url", () -> {
            try (Connection connection = DriverManager.getConnection(
                    url,
                    environment.getProperty("spring.flyway.user"),
                    environment.getProperty("spring.flyway.password"))) {
                ConnectionPooler.warnIfPresent(connection);
                return connection.isValid(0) ? Optional.empty() : Optional.of("it does not answer");
            } catch (SQLException e) {
                ConnectionPooler.explain(e).ifPresent(refusal -> {
                    throw refusal;
                });
                if (e.getSQLState() != null
                        && FATAL_SQL_STATES.contains(e.getSQLState().substring(0, 2))) {
                    throw new CannotStartException(
                            new BilingualText("PostgreSQL at %s refuses the connection: %s.", "PostgreSQL（%s）拒绝连接：%s。")
                                    .formatted(place, e.getMessage()),
                            new BilingualText(
                                    "Correct spring.r2dbc.username, spring.r2dbc.password or the database in spring.r2dbc.url.",
                                    "请检查用户名 spring.r2dbc.username、密码 spring.r2dbc.password，以及 spring.r2dbc.url 中的数据库名。"),
                            e);
                }
                return Optional.of(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
            }
        });
    }

    /** @throws CannotStartException if Redis refuses the password, or does not answer in time */
    void awaitRedis() {
        if (hasRedisNodes(environment)) {
            // One unavailable node must not prevent startup.
            return;
        }
        RedisURI uri = redis();
        if (uri.isSsl() || environment.containsProperty("spring.data.redis.ssl.bundle")) {
            // Only Spring's own connections have the certificates.
            return;
        }
        String place = uri.getHost() + ":" + uri.getPort();
        RedisClient client = RedisClient.create(uri);
        try {
            await("Redis", place, "spring.data.redis.url", () -> {
                try (StatefulRedisConnection<String, String> connection = client.connect()) {
                    return connection.sync().ping().equals("PONG")
                            ? Optional.empty()
                            : Optional.of("it does not answer");
                } catch (RedisException e) {
                    Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
                    String message = Objects.requireNonNullElse(cause.getMessage(), "it closed the connection");
                    if (cause instanceof RedisCommandExecutionException
                            && (message.contains("WRONGPASS") || message.contains("AUTH"))) {
                        throw new CannotStartException(
                                new BilingualText("Redis at %s refuses the connection: %s.", "Redis（%s）拒绝连接：%s。")
                                        .formatted(place, message.replaceFirst("\\.$", "")),
                                new BilingualText(
                                        "Correct spring.data.redis.password, or the password in spring.data.redis.url.",
                                        "请检查密码 spring.data.redis.password，或 spring.data.redis.url 中的密码。"),
                                e);
                    }
                    return Optional.of(message);
                }
            });
        } finally {
            client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
        }
    }

    private RedisURI redis() {
        String url = environment.getProperty("spring.data.redis.url", "");
        if (!url.isBlank()) {
            return RedisURI.create(url);
        }
        RedisURI.Builder uri = RedisURI.builder()
                .withHost(environment.getProperty("spring.data.redis.host", "localhost"))
                .withPort(environment.getProperty("spring.data.redis.port", Integer.class, 6379))
                .withSsl(environment.getProperty("spring.data.redis.ssl.enabled", Boolean.class, false));
        String password = environment.getProperty("spring.data.redis.password", "");
        String username = environment.getProperty("spring.data.redis.username", "");
        if (!username.isBlank()) {
            uri.withAuthentication(username, password.toCharArray());
        } else if (!password.isBlank()) {
            uri.withPassword(password.toCharArray());
        }
        return uri.build();
    }

    /** @param attempt returns why the store is unavailable, or empty if it answers */
    private void await(String store, String place, String setting, Supplier<Optional<String>> attempt) {
        Instant end = Instant.now().plus(timeout);
        Instant report = Instant.now();
        Optional<String> problem = attempt.get();
        while (problem.isPresent()) {
            Instant now = Instant.now();
            if (now.isAfter(end)) {
                throw CannotStartException.temporary(
                        new BilingualText("%s at %s did not answer for %d seconds: %s.", "%s（%s）在 %d 秒内没有响应：%s。")
                                .formatted(store, place, timeout.toSeconds(), problem.get()),
                        new BilingualText("Start it, or correct %s.", "请先启动它，或检查 %s。").formatted(setting),
                        null);
            }
            if (!now.isBefore(report)) {
                log.info(
                        "{}",
                        new BilingualText("Waiting for %s at %s, which %s names: %s", "正在等待 %s（%s，来自 %s）：%s")
                                .formatted(store, place, setting, problem.get()));
                report = now.plus(LOG_INTERVAL);
            }
            pause();
            problem = attempt.get();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_DELAY.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        }
    }
}
