package org.bandeng.activity;

import java.util.List;
import java.util.function.Supplier;
import org.bandeng.conversation.Arrival;
import org.bandeng.data.UnitOfWork;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps the result of a query on the open activities in memory. Each turn learns with its {@link Arrival} whether they have changed, on
 * whichever instance. Any other caller runs the query.
 */
public final class OpenActivities<T> {

    private final Supplier<Flux<T>> query;
    private volatile Copy<T> copy = new Copy<>("", List.of());

    private record Copy<T>(String revision, List<T> rows) {}

    public OpenActivities(Supplier<Flux<T>> query) {
        this.query = query;
    }

    public Flux<T> get() {
        Mono<List<T>> load = Flux.defer(query).collectList();
        return Arrival.current()
                .map(Arrival::activities)
                .flatMap(revision -> Mono.just(copy)
                        .filter(known -> known.revision.equals(revision))
                        .map(Copy::rows)
                        .switchIfEmpty(
                                UnitOfWork.withoutFlush(load).doOnNext(rows -> copy = new Copy<>(revision, rows))))
                .switchIfEmpty(load)
                .flatMapIterable(rows -> rows);
    }
}
