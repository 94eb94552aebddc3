package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberSlotTest {

    private static final SlotType DAYS = SlotType.number(1, 30, "天");

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1天",
        "３０, 30, 30天",
        "两天, 2, 2天",
        "大概十五天左右吧, 15, 15天",
        "二十多天了, 20, 20天",
        "要三天, 3, 3天",
        "等3天, 3, 3天"
    })
    void readsDigitsNumeralsAndEstimates(String words, String value, String text) {
        assertThat(answerOf(parse(DAYS, words, REQUIRED))).isEqualTo(new Answer(value, text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0", "31", "99999999999999999999", "3号楼", "三个月", "不是3天", "好几天", "1.5天", "2-3天", "两三天", "-3"})
    void rejectsWhatIsNoWholeNumberInRange(String words) {
        assertThat(parse(DAYS, words, REQUIRED)).isEqualTo(SlotMatch.NONE);
    }

    @ParameterizedTest
    @CsvSource({"3号楼的灯坏了五天了, 5", "配件要１２天, 12", "等配件 1024 3天, 3"})
    void findsTheNumberBeforeTheUnit(String words, String value) {
        assertThat(DAYS.extractMentioned(Input.Words.of(words)).map(Answer::value))
                .contains(value);
    }

    @Test
    void withoutAUnitOnlyDirectAnswersCount() {
        SlotType people = SlotType.number(1, 9, "");
        assertThat(answerOf(parse(people, "我家三口人", REQUIRED)).value()).isEqualTo("3");
        assertThat(people.extractMentioned(Input.Words.of("我家三口人"))).isEmpty();
    }

    @Test
    void aRefusalSkipsOnlyAnOptionalNumber() {
        assertThat(parse(DAYS, "记不清了", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
        assertThat(parse(DAYS, "记不清了", REQUIRED)).isEqualTo(SlotMatch.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"配件要两三天", "得等2-3天", "还要1.5天", "坏了45天了", "3号楼坏了好几天"})
    void takesNoDaysFromASentenceWithoutAnExactNumberInRange(String words) {
        assertThat(DAYS.extractMentioned(Input.Words.of(words))).isEmpty();
    }
}
