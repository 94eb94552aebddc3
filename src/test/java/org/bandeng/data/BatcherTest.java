package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bandeng.support.Patience;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class BatcherTest {

    private final List<List<Integer>> statements = new ArrayList<>();
    private final Sinks.Empty<Void> first = Sinks.empty();

    private final Batcher<Integer, Integer, String> batcher =
            new Batcher<>(Patience.LIMIT, Function.identity(), numbers -> {
                statements.add(numbers);
                Mono<Map<Integer, String>> squares = Mono.fromCallable(() -> numbers.stream()
                        .filter(number -> number != 13)
                        .collect(Collectors.toMap(Function.identity(), number -> "" + number * number)));
                return statements.size() == 1 ? first.asMono().then(squares) : squares;
            });

    @Test
    void itemsAddedDuringAStatementShareTheNextBatch() {
        Mono<String> one = batcher.add(1).cache();
        Mono<String> two = batcher.add(2).cache();
        Mono<String> unlucky = batcher.add(13).cache();
        List.of(one, two, unlucky).forEach(Mono::subscribe);

        first.tryEmitEmpty();

        assertThat(one.block()).isEqualTo("1");
        assertThat(two.block()).isEqualTo("4");
        assertThat(unlucky.blockOptional()).isEmpty();
        assertThat(statements).containsExactly(List.of(1), List.of(2, 13));
    }

    @Test
    void aCancelledItemIsLeftOutOfTheBatch() {
        batcher.add(1).subscribe();
        Disposable impatient = batcher.add(2).subscribe();
        Mono<String> three = batcher.add(3).cache();
        three.subscribe();

        impatient.dispose();
        first.tryEmitEmpty();

        assertThat(three.block()).isEqualTo("9");
        assertThat(statements).containsExactly(List.of(1), List.of(3));
    }

    @Test
    void aFailedStatementDoesNotBlockLaterItems() {
        List<Integer> seen = new ArrayList<>();
        Batcher<Integer, Integer, String> failing = new Batcher<>(Patience.LIMIT, Function.identity(), numbers -> {
            seen.addAll(numbers);
            if (seen.size() == 1) {
                throw new IllegalStateException("no connection");
            }
            return Mono.just(Map.of(numbers.get(0), "done"));
        });

        assertThatThrownBy(() -> failing.add(1).block()).hasMessage("no connection");
        assertThat(failing.add(2).block()).isEqualTo("done");
    }
}
