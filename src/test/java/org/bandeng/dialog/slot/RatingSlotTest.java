package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.junit.jupiter.api.Test;

class RatingSlotTest {

    private static final SlotType RATING = new RatingSlot();

    @Test
    void offersTheBestScoreFirst() {
        assertThat(RATING.options(REQUIRED).keySet()).containsExactly("5", "4", "3", "2", "1");
    }

    @Test
    void typingACaptionGivesItsScore() {
        assertThat(RATING.options(REQUIRED))
                .allSatisfy((score, caption) -> assertThat(
                                answerOf(parse(RATING, caption, REQUIRED)).value())
                        .isEqualTo(score));
    }

    @Test
    void aRefusalSkipsOnlyAnOptionalRating() {
        assertThat(parse(RATING, "算了", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
        assertThat(parse(RATING, "算了", REQUIRED)).isEqualTo(SlotMatch.NONE);
    }
}
