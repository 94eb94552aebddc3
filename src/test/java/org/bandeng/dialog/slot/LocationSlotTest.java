package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocationSlotTest {

    private static final SlotType LOCATION = new LocationSlot();

    @ParameterizedTest
    @CsvSource({"幸福里西门, 幸福里西门", "'', '112.9,28.2'"})
    void showsTheMapLabelOrElseTheCoordinates(String label, String text) {
        Input position = new Input.Position(label, "112.9,28.2", PlaceMatch.NOWHERE);
        assertThat(answerOf(LOCATION.parse(position, REQUIRED))).isEqualTo(new Answer("112.9,28.2", text));
    }

    @Test
    void keepsATypedPlaceWithoutCoordinates() {
        assertThat(answerOf(parse(LOCATION, "西门外面", REQUIRED))).isEqualTo(new Answer("", "西门外面"));
    }

    @Test
    void aRefusalSkipsAnOptionalLocation() {
        assertThat(parse(LOCATION, "不发了", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
    }
}
