package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the public title that is made of a resident's or a chair's words. */
class MeetingTitleTest {

    @ParameterizedTest
    @ValueSource(strings = {"东门加装车棚，电话13812345678", " 东门加装车棚 ", "我叫王建国，东门加装车棚", "电话13812345678，东门加装车棚"})
    void aTitleKeepsTheSubjectAndDropsThePerson(String words) {
        assertThat(MeetingLines.title(words)).isEqualTo("东门加装车棚");
    }

    @Test
    void onlyATitleOfMoreThanFortyCharactersIsShortened() {
        assertThat(MeetingLines.title("灯".repeat(40))).isEqualTo("灯".repeat(40));
        assertThat(MeetingLines.title("灯".repeat(41))).isEqualTo("灯".repeat(39) + "…");
    }

    @Test
    void shorteningLeavesNoPartOfAPhoneNumber() {
        assertThat(MeetingLines.title("灯".repeat(30) + "13812345678")).isEqualTo("灯".repeat(30));
    }
}
