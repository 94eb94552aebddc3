package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scene value in the QR code at a door. */
class PlaceIdTest {

    @ParameterizedTest
    @CsvSource({"7, place-7", "999999999999999999, place-999999999999999999"})
    void aPrintedCodeKeepsNamingItsPlace(long id, String scene) {
        assertThat(new PlaceId(id).scene()).isEqualTo(scene);
        assertThat(PlaceId.ofScene(scene)).contains(new PlaceId(id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "place-", "place--7", "place-7a", "workplace-7", "place-9999999999999999999"})
    void anyOtherSceneNamesNoPlace(String scene) {
        assertThat(PlaceId.ofScene(scene)).isEmpty();
    }
}
