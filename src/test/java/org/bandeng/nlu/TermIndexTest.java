package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TermIndexTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 1_000})
    void everyTermIsFoundAndNoOther(int size) {
        TermIndex index =
                new TermIndex(LongStream.range(0, size).map(i -> i << 33).toArray());

        for (int i = 0; i <= size; i++) {
            assertThat(index.positionOf((long) i << 33)).isEqualTo(i < size ? i : -1);
            assertThat(index.positionOf(((long) i << 33) + 1)).isEqualTo(-1);
        }
    }
}
