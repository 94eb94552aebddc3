package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.ASKED_AGAIN;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.TimeMatch;
import org.junit.jupiter.api.Test;

class TimeSlotTest {

    private static final SlotType VISIT = SlotType.time("future");
    private static final Input.Words YESTERDAY = words(new TimeMatch("2026-11-24", "昨天", true));
    private static final Input.Words TOMORROW = words(new TimeMatch("2026-11-26", "明天", false));

    @Test
    void aVisitMustLieInTheFuture() {
        assertThat(answerOf(VISIT.parse(TOMORROW, REQUIRED)).value()).isEqualTo("2026-11-26");
        assertThat(VISIT.parse(YESTERDAY, REQUIRED)).isEqualTo(SlotMatch.NONE);
    }

    @Test
    void aPastMentionFillsOnlyAPastSlot() {
        assertThat(SlotType.time("past").extractMentioned(YESTERDAY)).contains(new Answer("2026-11-24", "昨天"));
        assertThat(SlotType.time("any").extractMentioned(YESTERDAY)).isEmpty();
        assertThat(VISIT.extractMentioned(YESTERDAY)).isEmpty();
    }

    @Test
    void keepsAnUnrecognisedTimeAtTheSecondAttempt() {
        assertThat(parse(VISIT, "下班以后", REQUIRED)).isEqualTo(SlotMatch.NONE);
        assertThat(answerOf(parse(VISIT, "下班以后", ASKED_AGAIN))).isEqualTo(new Answer("", "下班以后"));
    }

    @Test
    void anOptionalTimeIsNeverAskedTwice() {
        assertThat(answerOf(parse(VISIT, "下班以后", OPTIONAL))).isEqualTo(new Answer("", "下班以后"));
        assertThat(parse(VISIT, "都行", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
    }

    private static Input.Words words(TimeMatch time) {
        return new Input.Words(time.text(), new MessageAnalysis(PlaceMatch.NOWHERE, time, "", ""));
    }
}
