package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SimHashTest {

    @Test
    void distanceCountsEveryDifferingBit() {
        BitSet bits = new BitSet();
        new Random(1).ints(0, SimHash.BITS).distinct().limit(SimHash.BITS).forEach(bit -> {
            bits.set(bit);
            long[] hash = Arrays.copyOf(bits.toLongArray(), SimHash.WORDS);

            assertThat(SimHash.distance(hash, new long[SimHash.WORDS], 0)).isEqualTo(bits.cardinality());
        });
    }
}
