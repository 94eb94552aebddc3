package org.bandeng.data;

import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.core.io.ClassPathResource;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Runs the Lua scripts in the resource folder {@code redis}. It calls Lettuce directly: every message runs two scripts, and Spring's
 * template costs more than the scripts do.
 */
@Component
public class RedisScripts {

    /** Reactor sets no timer for this value. */
    private static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

    private final Mono<RedisClusterAsyncCommands<byte[], byte[]>> commands;

    RedisScripts(RedisConnectionFactory connections) {
        this.commands = Mono.fromCallable(() -> sharedConnection(connections))
                .subscribeOn(Schedulers.boundedElastic())
                // Lettuce reconnects by itself. Only a first attempt that failed is repeated here.
                .cache(connected -> FOR_EVER, failed -> Duration.ZERO, () -> Duration.ZERO);
    }

    /**
     * Reads a script once.
     *
     * @param name without {@code .lua}
     */
    public static RedisScript<?> read(String name) {
        try {
            return RedisScript.of(
                    new ClassPathResource("redis/" + name + ".lua").getContentAsString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged Redis script " + name + " cannot be read", e);
        }
    }

    /**
     * Runs a script that returns a list of strings. The result arrives on the thread that reads from Redis, so the caller must move
     * long work to another thread. Fails with a {@link RedisSystemException} if Redis does not answer or refuses the script.
     *
     * @param keys in a cluster they must have the same hash tag
     */
    public Mono<List<String>> runForStrings(RedisScript<?> script, List<String> keys, List<String> arguments) {
        return this.<List<byte[]>>run(script, ScriptOutputType.MULTI, keys, arguments)
                .map(values -> values.stream()
                        .map(value -> new String(value, StandardCharsets.UTF_8))
                        .toList());
    }

    /** Like {@link #runForStrings}, for a script that returns 1 or 0. */
    public Mono<Boolean> runForBoolean(RedisScript<?> script, List<String> keys, List<String> arguments) {
        return run(script, ScriptOutputType.BOOLEAN, keys, arguments);
    }

    /** Stores a value unless the key has one. Returns whether the key now holds this value. */
    public Mono<Boolean> claim(String key, byte[] value, Duration timeToLive) {
        byte[] name = bytes(key);
        return commands.flatMap(redis -> Mono.fromCompletionStage(redis.set(
                        name, value, SetArgs.Builder.nx().px(timeToLive))
                .thenCompose(stored -> stored != null
                        ? CompletableFuture.completedStage(true)
                        : redis.get(name).thenApply(earlier -> Arrays.equals(earlier, value)))));
    }

    private <T> Mono<T> run(RedisScript<?> script, ScriptOutputType type, List<String> keys, List<String> arguments) {
        return commands.flatMap(redis ->
                        Mono.<T>fromCompletionStage(evaluate(redis, script, type, bytes(keys), bytes(arguments))))
                .onErrorMap(problem -> new RedisSystemException("Redis did not run a script", problem));
    }

    /** Redis forgets its scripts at a restart. */
    private static <T> CompletionStage<T> evaluate(
            RedisClusterAsyncCommands<byte[], byte[]> redis,
            RedisScript<?> script,
            ScriptOutputType type,
            byte[][] keys,
            byte[][] arguments) {
        return redis.<T>evalsha(script.getSha1(), type, keys, arguments)
                .exceptionallyCompose(problem -> problem instanceof RedisNoScriptException
                        ? redis.<T>eval(script.getScriptAsString(), type, keys, arguments)
                        : CompletableFuture.failedStage(problem));
    }

    private static byte[][] bytes(List<String> values) {
        return values.stream().map(RedisScripts::bytes).toArray(byte[][]::new);
    }

    private static byte[] bytes(String value) {
        return WellFormedText.of(value).getBytes(StandardCharsets.UTF_8);
    }

    /** The factory owns the native connection and keeps it open. */
    @SuppressWarnings("unchecked")
    private static RedisClusterAsyncCommands<byte[], byte[]> sharedConnection(RedisConnectionFactory connections) {
        try (RedisConnection connection = connections.getConnection()) {
            return (RedisClusterAsyncCommands<byte[], byte[]>) connection.getNativeConnection();
        }
    }
}
