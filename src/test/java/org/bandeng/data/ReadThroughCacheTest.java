package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class ReadThroughCacheTest {

    private final AtomicInteger stored = new AtomicInteger(1);
    private final AtomicInteger loads = new AtomicInteger();

    private final ReadThroughCache<String, Integer> cache = new ReadThroughCache<>(
            Duration.ofMinutes(1),
            key -> Mono.fromCallable(() -> {
                loads.incrementAndGet();
                return stored.get();
            }));

    @Test
    void loadsOnceAndAgainAfterAChange() {
        assertThat(cache.get("all").block()).isEqualTo(1);
        assertThat(cache.get("all").block()).isEqualTo(1);
        assertThat(loads).hasValue(1);

        stored.set(2);
        cache.invalidate("all");

        assertThat(cache.get("all").block()).isEqualTo(2);
    }

    @Test
    void aLoadStartedBeforeInvalidationIsNotCached() {
        Sinks.One<Integer> slow = Sinks.one();
        ReadThroughCache<String, Integer> changing = new ReadThroughCache<>(
                Duration.ofMinutes(1), key -> loads.getAndIncrement() == 0 ? slow.asMono() : Mono.just(stored.get()));
        Mono<Integer> old = changing.get("all").cache();
        old.subscribe();

        stored.set(2);
        changing.invalidate("all");
        slow.tryEmitValue(1);

        assertThat(old.block()).isEqualTo(1);
        assertThat(changing.get("all").block()).isEqualTo(2);
    }

    @Test
    void aHangingLoadDoesNotBlockOtherCallers() {
        ReadThroughCache<String, Integer> hanging = new ReadThroughCache<>(
                Duration.ofMinutes(1), key -> loads.getAndIncrement() == 0 ? Mono.never() : Mono.just(1));
        hanging.get("all").subscribe();

        assertThat(hanging.get("all").block(Duration.ofSeconds(5))).isEqualTo(1);
    }

    @Test
    void unitsOfWorkShareOneLoad() {
        AtomicInteger started = new AtomicInteger();
        Sinks.One<Integer> answer = Sinks.one();
        ReadThroughCache<String, Integer> slow = new ReadThroughCache<>(
                Duration.ofMinutes(1), key -> answer.asMono().doOnSubscribe(any -> started.incrementAndGet()));
        CompletableFuture<List<Integer>> values = Flux.range(0, 3)
                .flatMap(i -> slow.get("places")
                        .contextWrite(context -> context.put(UnitOfWork.class, new UnitOfWork(unit -> Mono.empty()))))
                .collectList()
                .toFuture();

        answer.tryEmitValue(7);

        assertThat(values).isCompletedWithValue(List.of(7, 7, 7));
        assertThat(started).hasValue(1);
    }
}
