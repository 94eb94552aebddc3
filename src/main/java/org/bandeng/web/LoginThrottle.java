package org.bandeng.web;

import io.netty.util.NetUtil;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bandeng.data.RedisScripts;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Slows down who guesses passwords, without letting strangers shut anybody out.
 *
 * <p>A browser from which somebody has logged in before has tries of its own ("device cookies", OWASP). Other tries are counted by account
 * and address together, by account, and by address: neither one who tries many accounts nor many who try one get far. A try counts from its
 * beginning on, so that many at once do not slip through together, and is taken back when it was right.
 */
@Component
public class LoginThrottle {

    /** How long after the first try tries count. */
    static final Duration REMEMBERED = Duration.ofMinutes(15);

    private static final long MOST_TOGETHER = 8;

    /** After so many, each address has only two tries for the account; see {@code begin-try.lua}. */
    private static final long MOST_FOR_ACCOUNT = 24;

    private static final long MOST_FROM_ADDRESS = 60;

    /** All counters of a try are on one node of a cluster. */
    private static final String PREFIX = "bandeng:{login}:";

    private static final int LONGEST_NAME = 40;

    private static final RedisScript<?> BEGIN = RedisScripts.read("begin-try");

    private final ReactiveStringRedisTemplate redis;
    private final RedisScripts scripts;

    LoginThrottle(ReactiveStringRedisTemplate redis, RedisScripts scripts) {
        this.redis = redis;
        this.scripts = scripts;
    }

    /**
     * Where somebody tries to log in.
     *
     * @param browser the id of a browser from which this account has logged in before; empty: it has not
     */
    record Try(String account, String address, String browser) {
        Try {
            account = name(account);
            address = network(address);
        }

        /** Addresses and browsers stand before the name and have no blank in them, so that no name is taken for another counter. */
        private List<Counter> counters() {
            return browser.isEmpty()
                    ? List.of(
                            new Counter(PREFIX + "both:%s %s".formatted(address, account), MOST_TOGETHER),
                            new Counter(PREFIX + "account:" + account, MOST_FOR_ACCOUNT),
                            new Counter(PREFIX + "address:" + address, MOST_FROM_ADDRESS))
                    : List.of(new Counter(PREFIX + "browser:%s %s".formatted(browser, account), MOST_TOGETHER));
        }
    }

    private record Counter(String key, long most) {}

    /** What somebody types as a name may be as long as they like; what is kept of it may not. */
    private static String name(String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        return name.substring(0, Math.min(LONGEST_NAME, name.length()));
    }

    /** Whoever has one IPv6 address has the other 2^64 of its network, too. */
    private static String network(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        return bytes != null && bytes.length == 16 ? HexFormat.of().formatHex(bytes, 0, 8) : address;
    }

    /** Begins a try; false: there were too many, and this one must not go on. */
    Mono<Boolean> begin(Try wanted) {
        List<Counter> counters = wanted.counters();
        List<String> arguments = Stream.concat(
                        Stream.of(REMEMBERED.toMillis()), counters.stream().map(Counter::most))
                .map(String::valueOf)
                .toList();
        return scripts.succeeds(BEGIN, counters.stream().map(Counter::key).toList(), arguments)
                .publishOn(Schedulers.boundedElastic());
    }

    /** A try was right: whoever mistyped before begins anew, and it counts for nobody else. */
    Mono<Void> succeeded(Try right) {
        List<Counter> counters = right.counters();
        return redis.delete(counters.get(0).key)
                .thenMany(Flux.fromIterable(counters.subList(1, counters.size()))
                        .concatMap(counter -> redis.opsForValue().decrement(counter.key)))
                .then();
    }

    /** An administrator knows who it was: whoever mistyped too often need not wait. */
    public Mono<Void> forgive(String account) {
        String name = name(account);
        return redis.scan(ScanOptions.scanOptions()
                        .match(PREFIX.replace("{", "\\{").replace("}", "\\}") + "* " + name)
                        .count(1_000)
                        .build())
                .concatWithValues(PREFIX + "account:" + name)
                .flatMap(redis::delete)
                .then();
    }
}
