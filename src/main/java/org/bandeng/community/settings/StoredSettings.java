package org.bandeng.community.settings;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.DueJob;
import org.bandeng.data.Settings;
import org.bandeng.data.Sql;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores settings in the database, all of them encrypted. A value in the environment (a variable, an argument or
 * {@code application.yaml}) wins unless it is blank. A change applies here at once, and on other instances after
 * {@code bandeng.job-interval}.
 */
@Repository
@DependsOnDatabaseInitialization
public class StoredSettings implements Settings, InitializingBean {

    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final Environment environment;
    private final Sql sql;
    private final Encryption encryption;
    private final TransactionalOperator transaction;

    /** The environment does not change, and searching it for each message would take time. */
    private final Map<String, String> configured = new ConcurrentHashMap<>();

    private final AtomicLong loads = new AtomicLong();
    private volatile Snapshot stored = new Snapshot(0, Map.of());

    StoredSettings(Environment environment, Sql sql, Secrets secrets, TransactionalOperator transaction) {
        this.environment = environment;
        this.sql = sql;
        this.encryption = new Encryption(secrets, "settings");
        this.transaction = transaction;
    }

    private record Snapshot(long load, Map<String, String> values) {}

    private record Row(String name, ByteBuffer value) {}

    /** Blocks the startup thread, so that no other bean takes a real installation for a sandbox. */
    @Override
    public void afterPropertiesSet() {
        encryption.initialize().then(load()).block(STARTUP_TIMEOUT);
    }

    @Override
    public String get(String name) {
        return isFromEnvironment(name) ? configured(name) : stored.values.getOrDefault(name, "");
    }

    /** Returns whether the environment sets the value, so that a page cannot change it. */
    public boolean isFromEnvironment(String name) {
        return !configured(name).isEmpty();
    }

    private String configured(String name) {
        return configured.computeIfAbsent(
                name, key -> environment.getProperty(key, "").strip());
    }

    /** Stores values by name; an empty one removes the setting. Call it outside a transaction. */
    public Mono<Void> save(Map<String, String> values) {
        return save(values, Mono.empty());
    }

    /** Does some work and stores the values in one transaction. */
    public Mono<Void> save(Map<String, String> values, Mono<Void> work) {
        Flux<Void> writes =
                Flux.fromIterable(values.entrySet()).concatMap(each -> write(each.getKey(), each.getValue()));
        return transaction.transactional(work.thenMany(writes).then()).then(load());
    }

    private Mono<Void> write(String name, String value) {
        return value.isEmpty()
                ? sql.execute("delete from setting where name = $1", name)
                : sql.execute("""
                        insert into setting (name, value) values ($1, $2)
                        on conflict (name) do update set value = excluded.value""", name, encryption.encrypt(value));
    }

    /** While the database is away, the last values stay in use. */
    @DueJob
    Mono<Void> load() {
        return Mono.fromSupplier(loads::incrementAndGet)
                .flatMap(load -> sql.query(Row.class, "select name, value from setting")
                        .collectMap(Row::name, row -> encryption.decrypt(row.value))
                        .map(values -> new Snapshot(load, Map.copyOf(values))))
                .doOnNext(this::keepIfNewer)
                .then();
    }

    /** A slow poll must not bring back the values from before a save. */
    private synchronized void keepIfNewer(Snapshot loaded) {
        if (loaded.load > stored.load) {
            stored = loaded;
        }
    }
}
