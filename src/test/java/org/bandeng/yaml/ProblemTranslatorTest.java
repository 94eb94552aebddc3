package org.bandeng.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemTranslatorTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "an answer has at most 600 characters; this one has 601|回答最多 600 个字，这一条有 601 个",
                "\"一半\" is no share; write 75%|“一半”不是比例，请照这样写：75%",
                "there is no dialog \"$1{2}\"; did you mean \"lamp\"?|没有叫“$1{2}”的脚本，是想写“lamp”吗？"
            })
    void argumentsAreCarriedOverLiterally(String english, String chinese) {
        assertThat(ProblemTranslator.translate(english, Locale.CHINA)).isEqualTo(chinese);
    }

    @Test
    void aMessageInsideAnotherIsTranslatedToo() {
        assertThat(ProblemTranslator.translate("3 mistakes. (for instance after 灯坏了)", Locale.CHINA))
                .isEqualTo("有 3 处错。（比如这样说的时候：灯坏了）");
    }

    @Test
    void englishReadersGetTheOriginal() {
        assertThat(ProblemTranslator.translate("3 mistakes.", Locale.UK)).isEqualTo("3 mistakes.");
    }

    @Test
    void anUnknownMessageIsShownUnchanged() {
        assertThat(ProblemTranslator.translate("disk full", Locale.CHINA)).isEqualTo("disk full");
    }
}
