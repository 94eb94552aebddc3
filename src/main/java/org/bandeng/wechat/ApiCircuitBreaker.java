package org.bandeng.wechat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.DueJob;
import org.bandeng.data.StoreTimeouts;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.DefaultRedisScript;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Counts API calls across instances. Blocks an API whose daily quota is used up or that needs a fix in the WeChat console.
 * While Redis is down, all calls pass uncounted. Urgent calls always pass, and lift a block if they succeed.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class ApiCircuitBreaker {

    /** Daily quotas reset at midnight in Beijing. */
    private static final ZoneId BEIJING = ZoneId.of("Asia/Shanghai");

    private static final Duration COUNTS_TTL = Duration.ofDays(3);
    private static final Duration CONFIG_ERROR_BLOCK = Duration.ofMinutes(5);
    private static final Duration A_MINUTE = Duration.ofMinutes(1);
    private static final Duration PROBLEMS_TTL = Duration.ofDays(1);

    /** Returns the reason if the call is blocked, or else counts it. KEYS: the counters, then the blocks of the account, the API and its part. */
    private static final RedisScript<String> CHECK_AND_COUNT = new DefaultRedisScript<>("""
            local closed = redis.call('GET', KEYS[2]) or redis.call('GET', KEYS[3]) or redis.call('GET', KEYS[4])
            if closed then return closed end
            redis.call('HINCRBY', KEYS[1], ARGV[1], 1)
            redis.call('EXPIRE', KEYS[1], ARGV[2])
            return ''""", String.class);

    private final ReactiveStringRedisTemplate redis;
    private final WeChatAccount account;
    private final AccountRefusal refusal;
    private final StoreTimeouts timeouts;
    private final Clock clock;

    /** The APIs that had no block at the last look. It spares a report for today a round trip before its reply. */
    private final Set<List<String>> open = ConcurrentHashMap.newKeySet();

    /** It outlasts a block, because only a message that goes through shows that the cause is over. */
    private final AtomicBoolean refusingMessages = new AtomicBoolean();

    /**
     * Makes a call unless the API is blocked.
     *
     * @param path the API path, such as {@code /cgi-bin/message/custom/send}
     * @param part a part that can be blocked separately, such as a template; empty for the whole API
     * @param urgent whether to make the call despite a block, whose cause may be over
     */
    <T> Mono<T> execute(String path, String part, boolean urgent, Mono<T> call) {
        return checkAndCount(path, part)
                .flatMap(closed -> {
                    if (closed.isEmpty()) {
                        return call;
                    }
                    refusingMessages.compareAndSet(false, path.equals(WeChatApi.CUSTOM_SEND));
                    refusal.refused(path, closed);
                    return urgent
                            ? call.delayUntil(answer -> unblock(path, part))
                            : Mono.error(new BlockedException(path, closed));
                })
                .doOnNext(answer -> refusingMessages.compareAndSet(true, !path.equals(WeChatApi.CUSTOM_SEND)))
                .doOnNext(answer -> refusal.accepted(path))
                .onErrorResume(problem -> Mono.justOrEmpty(weChatError(problem))
                        .flatMap(answer -> handleError(path, part, answer))
                        .then(Mono.error(problem)));
    }

    /** Returns whether an API or its part is blocked. An emergency's reply waits for this, so a slow Redis counts as no. */
    Mono<Boolean> isBlocked(String path, String part) {
        List<String> keys = List.of(blockKey("all"), blockKey(path), blockKey(path + part));
        return Mono.defer(() -> open.contains(keys) ? Mono.just(false) : lookUp(keys));
    }

    /** Returns whether the last customer-service message met a block. It answers from memory. */
    public boolean isRefusingMessages() {
        return refusingMessages.get();
    }

    /** Returns the error for which customer-service messages are blocked, or were when the last one was tried. */
    public Mono<String> lastRefusal() {
        return isBlocked(WeChatApi.CUSTOM_SEND, "")
                .filter(blocked -> blocked || refusingMessages.get())
                .flatMap(blocked -> redis.<String, String>opsForHash()
                        .multiGet(redisKey("problems"), List.of("all", WeChatApi.CUSTOM_SEND)))
                // Each begins with its time.
                .flatMap(lines ->
                        Mono.justOrEmpty(lines.stream().filter(Objects::nonNull).max(Comparator.naturalOrder())));
    }

    /** Learns of the blocks that other instances have set. */
    @DueJob
    Mono<Void> refresh() {
        return Flux.fromIterable(open).concatMap(this::lookUp).then();
    }

    private Mono<Boolean> lookUp(List<String> keys) {
        return redis.opsForValue()
                .multiGet(keys)
                .map(reasons -> reasons.stream().anyMatch(Objects::nonNull))
                .doOnNext(blocked -> {
                    if (blocked) {
                        open.remove(keys);
                    } else {
                        open.add(keys);
                    }
                })
                .timeout(timeouts.blockLookup())
                .onErrorReturn(false);
    }

    /** Extracts WeChat's error response to the call or to its token request. */
    private static Optional<WeChatException> weChatError(Throwable problem) {
        Throwable answer = problem instanceof WeChatApi.NoTokenException ? problem.getCause() : problem;
        return answer instanceof WeChatException known && known.errcode() != WeChatException.NO_ERRCODE
                ? Optional.of(known)
                : Optional.empty();
    }

    private Mono<String> checkAndCount(String path, String part) {
        return redis.execute(
                        CHECK_AND_COUNT,
                        List.of(
                                countsKey(LocalDate.now(clock.withZone(BEIJING))),
                                blockKey("all"),
                                blockKey(path),
                                blockKey(path + part)),
                        List.of(path, String.valueOf(COUNTS_TTL.toSeconds())))
                .next()
                .defaultIfEmpty("")
                .onErrorResume(away -> Mono.just(""));
    }

    /** Records the error for staff and blocks the affected API, depending on the error category. */
    private Mono<Void> handleError(String path, String part, WeChatException problem) {
        // For a token request, "invalid credential" means that the secret is wrong.
        boolean ofToken = problem.path().equals(AccessTokens.PATH);
        boolean wrongSecret = problem.path().equals(AccessTokens.PATH)
                && ErrorCategory.of(problem.errcode()) == ErrorCategory.REFRESH_TOKEN;
        ErrorCategory meaning = wrongSecret ? ErrorCategory.TELL_STAFF : ErrorCategory.of(problem.errcode());
        boolean ours = meaning == ErrorCategory.BAD_REQUEST || meaning == ErrorCategory.CONTENT_BLOCKED;
        Mono<Void> close = switch (meaning) {
            case TELL_STAFF ->
                block(
                        wrongSecret || affectsWholeAccount(problem.errcode()) ? "all" : path,
                        problem,
                        CONFIG_ERROR_BLOCK);
            case TEMPLATE_GONE -> block(path + part, problem, CONFIG_ERROR_BLOCK);
            case DAILY_QUOTA -> ofToken ? recordProblem(path, problem) : block(path, problem, untilMidnight());
            case SLOW_DOWN -> ofToken ? recordProblem(path, problem) : block(path, problem, A_MINUTE);
            default -> ours ? recordProblem(path, problem) : Mono.empty();
        };
        return close.onErrorResume(away -> Mono.empty());
    }

    /** Returns whether an error concerns the account, the secret or our IP address rather than one API. */
    static boolean affectsWholeAccount(int errcode) {
        return switch (errcode) {
            case 40013, 40125, 40164, 40243, 50004, 50007, 61004 -> true;
            default -> errcode >= 89501 && errcode <= 89507;
        };
    }

    private Mono<Void> block(String what, WeChatException problem, Duration how) {
        log.error("WeChat is closed for {} for {}", what, how, problem);
        refusingMessages.compareAndSet(
                false, !problem.lacksRight() && (what.equals("all") || what.equals(WeChatApi.CUSTOM_SEND)));
        refusal.refused(what, String.valueOf(problem.getMessage()));
        // Blocks are found through their problems, so none may be stored without one.
        return recordProblem(what, problem)
                .then(redis.opsForValue().set(blockKey(what), String.valueOf(problem.getMessage()), how))
                .doOnNext(stored -> open.clear())
                .then();
    }

    private Mono<Long> unblock(String path, String part) {
        return redis.delete(blockKey("all"), blockKey(path), blockKey(path + part))
                .onErrorComplete();
    }

    private Mono<Void> recordProblem(String what, WeChatException problem) {
        String line = Instant.now(clock).truncatedTo(ChronoUnit.SECONDS) + " " + problem.getMessage();
        return redis.opsForHash()
                .put(redisKey("problems"), what, line)
                .then(redis.expire(redisKey("problems"), PROBLEMS_TTL))
                .then();
    }

    private Duration untilMidnight() {
        Instant midnight = LocalDate.now(clock.withZone(BEIJING))
                .plusDays(1)
                .atStartOfDay(BEIJING)
                .toInstant();
        return Duration.between(Instant.now(clock), midnight).plusSeconds(5);
    }

    /** How often each API was called today, by path. */
    public Mono<Map<String, Long>> callsToday() {
        return redis.<String, String>opsForHash()
                .entries(countsKey(LocalDate.now(clock.withZone(BEIJING))))
                .collectMap(Map.Entry::getKey, entry -> Long.valueOf(entry.getValue()), TreeMap::new);
    }

    /** Returns the last day's errors that need attention, with their times, keyed by the affected API. */
    public Mono<Map<String, String>> problems() {
        return redis.<String, String>opsForHash()
                .entries(redisKey("problems"))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue, TreeMap::new);
    }

    /** Removes all blocks and recorded errors after the cause has been fixed. */
    public Mono<Void> reset() {
        return blockKeys()
                .concatWithValues(redisKey("problems"))
                .collectList()
                .flatMap(keys -> redis.delete(keys.toArray(String[]::new)))
                .doOnNext(deleted -> refusingMessages.set(false))
                .then();
    }

    /**
     * Returns whether any instance has blocked an API, or messages are still refused. An API that this kind of account may not use
     * does not count, because nobody can fix that.
     */
    public Mono<Boolean> isTripped() {
        return blockKeys()
                .concatMap(redis.opsForValue()::get)
                .concatWith(lastRefusal())
                .any(reason -> !WeChatException.reportsMissingRight(reason))
                .onErrorResume(away -> Mono.just(refusingMessages.get()));
    }

    /** Returns the keys that may hold a block. */
    private Flux<String> blockKeys() {
        return redis.<String, String>opsForHash()
                .keys(redisKey("problems"))
                .concatWithValues("all", WeChatApi.CUSTOM_SEND)
                .distinct()
                .map(this::blockKey);
    }

    private String countsKey(LocalDate day) {
        return redisKey("calls:" + day);
    }

    private String blockKey(String what) {
        return redisKey("closed:" + what);
    }

    private String redisKey(String what) {
        return "bandeng:{wechat:" + account.appId() + "}:" + what;
    }

    /** Signals that a call was not made because the API is blocked. */
    static final class BlockedException extends RuntimeException {
        BlockedException(String path, String reason) {
            super("%s is closed for now, because %s".formatted(path, reason));
        }
    }
}
