package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {

    @ParameterizedTest
    @ValueSource(strings = {"113.0100 28.2000", "113.01,28.2", " 113.01， 28.2 "})
    void readsCoordinatesAsCopiedFromMaps(String text) {
        assertThat(Position.parse(text)).contains(new Position(113.01, 28.2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"28.2 113.01", "180.1 28.2", "113.01 90.1", "113.01", "东门"})
    void refusesSwappedOrImpossibleCoordinates(String text) {
        assertThat(Position.parse(text)).isEmpty();
    }

    @Test
    void meridiansAreHalfAsFarAtSixtyDegrees() {
        Position start = new Position(113, 60);

        assertThat(start.metresTo(new Position(113, 60.001))).isCloseTo(111.2, within(0.5));
        assertThat(start.metresTo(new Position(113.001, 60))).isCloseTo(55.6, within(0.5));
    }
}
