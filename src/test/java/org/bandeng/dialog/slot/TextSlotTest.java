package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.ASKED_AGAIN;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.bandeng.dialog.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextSlotTest {

    private static final SlotType SENTENCE = SlotType.text(true);
    private static final SlotType ANY_TEXT = SlotType.text(false);

    @ParameterizedTest
    @ValueSource(strings = {"1", "１２", "？？", "👍"})
    void asksOnceMoreAfterANumberOrSymbol(String words) {
        assertThat(parse(SENTENCE, words, REQUIRED)).isEqualTo(SlotMatch.NONE);
        assertThat(answerOf(parse(SENTENCE, words, ASKED_AGAIN))).isEqualTo(Answer.of(words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"５０１", "没有水！", "不知道谁扔的"})
    void keepsTheResidentsTextVerbatim(String words) {
        assertThat(answerOf(parse(ANY_TEXT, words, OPTIONAL))).isEqualTo(Answer.of(words));
    }

    @Test
    void blankTextNeverFillsTheSlot() {
        assertThat(parse(ANY_TEXT, " ", ASKED_AGAIN)).isEqualTo(SlotMatch.NONE);
    }

    @Test
    void aRefusalSkipsOnlyAnOptionalText() {
        assertThat(parse(ANY_TEXT, "没有", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
        assertThat(answerOf(parse(ANY_TEXT, "没有", REQUIRED))).isEqualTo(Answer.of("没有"));
    }
}
