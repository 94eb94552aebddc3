package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationTextsTest {

    private static final NotificationTexts TEXTS = new NotificationTexts(Map.of(
            "progress", new Template("进展：{note}。"), "visit", new Template("请去看看{name}{place}。\n电话：{phone}\n去过了告诉我。")));

    @ParameterizedTest
    @CsvSource({"配件到了, 进展：配件到了。", "配件到了。, 进展：配件到了。", "修好了！, 进展：修好了！", "您在家吗?, 进展：您在家吗?"})
    void aSentenceEndsWithOnePunctuationMark(String note, String text) {
        assertThat(TEXTS.render("progress", Map.of("note", note))).isEqualTo(text);
    }

    @Test
    void placeholdersInsideAValueAreNotExpanded() {
        assertThat(TEXTS.render("progress", Map.of("note", "{phone}", "phone", "13812345678")))
                .isEqualTo("进展：{phone}。");
    }

    @Test
    void omitsLinesWhosePlaceholdersAreAllEmpty() {
        assertThat(TEXTS.renderFilledLines("visit", Map.of("name", "王奶奶", "phone", "")))
                .isEqualTo("请去看看王奶奶。\n去过了告诉我。");
    }

    @Test
    void anUnknownNotificationFailsWithItsName() {
        assertThatThrownBy(() -> TEXTS.render("progres", Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"progres\"");
    }
}
