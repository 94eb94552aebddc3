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
import org.junit.jupiter.params.provider.ValueSource;

class ImageSlotTest {

    private static final SlotType IMAGE = new ImageSlot();

    @Test
    void onlyAPictureFillsARequiredSlot() {
        assertThat(answerOf(IMAGE.parse(new Input.Picture("17"), REQUIRED)).value())
                .isEqualTo("17");
        assertThat(parse(IMAGE, "没有", REQUIRED)).isEqualTo(SlotMatch.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"没拍", "不会拍啊", "拍不了"})
    void aRefusalSkipsAnOptionalPicture(String words) {
        assertThat(parse(IMAGE, words, OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
    }

    @Test
    void textInsteadOfAPictureBecomesANote() {
        assertThat(parse(IMAGE, "没有灯罩了", OPTIONAL)).isInstanceOfSatisfying(SlotMatch.Filled.class, filled -> {
            assertThat(filled.answer()).isEqualTo(Answer.NOTHING);
            assertThat(filled.note()).isEqualTo("没有灯罩了");
        });
    }

    @Test
    void keepsSeveralPicturesInOrder() {
        Answer first = ImageSlot.addPicture(Answer.NOTHING, "17");
        assertThat(ImageSlot.addPicture(first, "18").value()).isEqualTo("17,18");
    }
}
