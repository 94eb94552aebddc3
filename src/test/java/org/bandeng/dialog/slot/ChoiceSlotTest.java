package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChoiceSlotTest {

    private static final ChoiceSlot LAMP = lamps();

    @ParameterizedTest
    @CsvSource({
        "２, street",
        "第三个, garage",
        "楼道灯。, corridor",
        "走廊那盏, corridor",
        "地下, garage",
        "楼到灯, corridor",
        "不在走廊，在地库, garage",
        "2吧, street",
        "我选2, street"
    })
    void selectsByNumberLabelSynonymOrSound(String words, String key) {
        assertThat(LAMP.chosenBy(words)).contains(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "0", "？", "灯", "走廊和地库都有", "不是走廊也不是地库", "不是路灯", "不在地库"})
    void anUnclearAnswerSelectsNoOption(String words) {
        assertThat(LAMP.chosenBy(words)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"不知道", "说不清啊", "都不是"})
    void aRefusalSelectsTheCatchAllOption(String words) {
        assertThat(answerOf(parse(LAMP, words, REQUIRED))).isEqualTo(new Answer("other", "其他"));
    }

    @Test
    void aRefusalSkipsAnOptionalChoice() {
        assertThat(parse(LAMP, "不知道", OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
    }

    @Test
    void findsASynonymInTheOpeningMessage() {
        assertThat(LAMP.extractMentioned(Input.Words.of("走廊黑了三天了"))).contains(new Answer("corridor", "楼道灯"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "楼到灯坏了", "其他人也看见了", "不是路灯"})
    void guessesNothingFromTheOpeningMessage(String words) {
        assertThat(LAMP.extractMentioned(Input.Words.of(words))).isEmpty();
    }

    private static ChoiceSlot lamps() {
        Map<String, ChoiceSlot.Option> options = new LinkedHashMap<>();
        options.put("corridor", new ChoiceSlot.Option("楼道灯", List.of("走廊")));
        options.put("street", new ChoiceSlot.Option("路灯", List.of()));
        options.put("garage", new ChoiceSlot.Option("地下车库灯", List.of("地库")));
        options.put("other", new ChoiceSlot.Option("其他", List.of()));
        return new ChoiceSlot(options);
    }
}
