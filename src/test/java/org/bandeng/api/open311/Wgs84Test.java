package org.bandeng.api.open311;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.community.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Wgs84Test {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # WGS84,         GCJ-02
            116.404, 39.915, 116.410244, 39.916404
            # Outside China the two are the same.
            13.405,  52.52,  13.405,     52.52
            139.767, 35.681, 139.767,    35.681
            """)
    void convertsInBothDirections(double longitude, double latitude, double shiftedLongitude, double shiftedLatitude) {
        Position wgs84 = new Position(longitude, latitude);
        Position gcj02 = new Position(shiftedLongitude, shiftedLatitude);

        assertThat(Wgs84.toGcj02(wgs84).metresTo(gcj02)).isLessThan(0.2);
        assertThat(Wgs84.fromGcj02(gcj02).metresTo(wgs84)).isLessThan(0.2);
    }
}
