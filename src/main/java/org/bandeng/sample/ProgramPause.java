package org.bandeng.sample;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.RewindableClock;
import org.bandeng.notification.OutboxRelay;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Holds requests, jobs and the outbox back while the clock is in the past. A request waits, and is then served as usual. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
@RequiredArgsConstructor
class ProgramPause implements WebFilter {
    /** The progress page, and what the program calls on itself. */
    private static final List<String> UNHELD_PATHS =
            List.of("/inbox/setup/sample", "/assets/", "/webjars/", "/actuator/", "/sandbox/", "/wechat");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration LONGEST_SETTLING = Duration.ofMinutes(1);

    private final ThreadPoolTaskScheduler jobs;
    private final OutboxRelay relay;
    private final RewindableClock clock;
    private final Set<ServerWebExchange> runningPosts = ConcurrentHashMap.newKeySet();
    private volatile boolean paused;

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        if (UNHELD_PATHS.stream().anyMatch(exchange.getRequest().getPath().value()::startsWith)) {
            return chain.filter(exchange);
        }
        Mono<Void> served = Mono.defer(() -> {
                    if (exchange.getRequest().getMethod().equals(HttpMethod.POST)) {
                        runningPosts.add(exchange);
                    }
                    return chain.filter(exchange);
                })
                .doFinally(end -> runningPosts.remove(exchange));
        return paused ? waitWhile(() -> paused).then(served) : served;
    }

    /** Does the work once everything else has come to rest. However it ends, the program goes on at the real time. */
    Mono<Void> during(Mono<Void> work) {
        return Mono.<Void>create(idle -> {
                    paused = true;
                    relay.stop();
                    jobs.stop(idle::success);
                })
                .then(waitWhile(() -> relay.isRunning() || !runningPosts.isEmpty()))
                .timeout(LONGEST_SETTLING)
                .then(work)
                .doOnTerminate(this::resume)
                // Only a shutdown cancels, and then the jobs stay stopped.
                .doOnCancel(this::release);
    }

    private void resume() {
        release();
        jobs.start();
        relay.start();
    }

    private void release() {
        clock.reset();
        paused = false;
    }

    private static Mono<Void> waitWhile(BooleanSupplier condition) {
        return Mono.delay(POLL_INTERVAL).repeat(condition).then();
    }
}
