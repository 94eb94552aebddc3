package org.bandeng.account;

import io.netty.util.NetUtil;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.chinese.Excerpt;
import org.bandeng.data.RedisScripts;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Throttles password guessing without letting attackers lock users out.
 *
 * <p>A browser from which the account has logged in before has its own limit ("device cookies", OWASP). Other attempts are
 * counted per account and address pair, per account, and per address. This limits both one client attacking many accounts and
 * many clients attacking one. An attempt counts when it starts, so concurrent attempts cannot exceed the limit. A successful
 * attempt is subtracted again.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class LoginThrottle {

    /** The counting window, which starts at the first attempt. */
    static final Duration WINDOW = Duration.ofMinutes(15);

    private static final long MAX_PER_ACCOUNT_AND_CLIENT = 8;

    /** Above this count, each address gets only two attempts for the account; see {@code begin-try.lua}. */
    private static final long MAX_PER_ACCOUNT = 24;

    private static final long MAX_PER_ADDRESS = 60;

    /** The hash tag puts all counters on one Redis Cluster node. */
    private static final String PREFIX = "bandeng:{login}:";

    private static final int MAX_NAME_LENGTH = 40;

    private static final RedisScript<?> BEGIN = RedisScripts.read("begin-try");

    private final ReactiveStringRedisTemplate redis;
    private final RedisScripts scripts;

    /**
     * A login attempt.
     *
     * @param browser the browser's id if this account has logged in from it before; otherwise empty
     */
    public record Attempt(String account, String address, String browser) {
        public Attempt {
            account = name(account);
            address = network(address);
        }

        /** The address or browser id precedes the username and has no spaces, so a crafted name cannot match another counter. */
        private List<Counter> counters() {
            return browser.isEmpty()
                    ? List.of(
                            new Counter(PREFIX + "both:%s %s".formatted(address, account), MAX_PER_ACCOUNT_AND_CLIENT),
                            new Counter(PREFIX + "account:" + account, MAX_PER_ACCOUNT),
                            new Counter(PREFIX + "address:" + address, MAX_PER_ADDRESS))
                    : List.of(new Counter(
                            PREFIX + "browser:%s %s".formatted(browser, account), MAX_PER_ACCOUNT_AND_CLIENT));
        }
    }

    private record Counter(String key, long most) {}

    /** Converts a username to lower case and truncates it, because the input can be arbitrarily long. */
    private static String name(String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        return Excerpt.start(name, MAX_NAME_LENGTH);
    }

    /** Reduces an IPv6 address to its /64 network, because one client controls all addresses in it. */
    private static String network(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        if (bytes == null || bytes.length == 4) {
            return address;
        }
        String hex = HexFormat.of().formatHex(bytes);
        // A proxy on a dual-stack socket writes IPv4 clients as ::ffff:203.0.113.7.
        return hex.startsWith("00000000000000000000ffff")
                ? NetUtil.bytesToIpAddress(bytes, 12, 4)
                : hex.substring(0, 16);
    }

    /** Counts an attempt. Returns false if the limit is reached and the attempt must be rejected. */
    public Mono<Boolean> tryAcquire(Attempt wanted) {
        List<Counter> counters = wanted.counters();
        List<String> arguments = Stream.concat(
                        Stream.of(WINDOW.toMillis()), counters.stream().map(Counter::most))
                .map(String::valueOf)
                .toList();
        List<String> keys = Stream.concat(counters.stream().map(Counter::key), Stream.of(resetKey(wanted.account)))
                .toList();
        return scripts.runForBoolean(BEGIN, keys, arguments).publishOn(Schedulers.boundedElastic());
    }

    /** Resets the client's own counter after a success and subtracts the attempt from the shared counters. */
    Mono<Void> recordSuccess(Attempt right) {
        List<Counter> counters = right.counters();
        return redis.delete(counters.get(0).key)
                .thenMany(Flux.fromIterable(counters.subList(1, counters.size()))
                        .concatMap(counter -> redis.opsForValue().decrement(counter.key)))
                .then();
    }

    /**
     * Clears an account's counters, so that a user whom an administrator has identified need not wait. Its clients are not known
     * here, so it leaves a mark that voids their older counters. Never fails, because the counters also expire by themselves.
     */
    public Mono<Void> reset(String account) {
        String name = name(account);
        return redis.opsForValue()
                .set(resetKey(name), "", WINDOW)
                .then(redis.delete(PREFIX + "account:" + name))
                .doOnError(problem -> log.warn("The failed logins of an account could not be cleared", problem))
                .onErrorComplete()
                .then();
    }

    private static String resetKey(String account) {
        return PREFIX + "reset:" + account;
    }
}
