package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YesNoTest {

    private static final NotificationTexts TEXTS =
            DialogRelease.read(Path.of("dialogs")).notices();

    @Test
    void whatConfirmsIsAYesToEveryQuestion() {

        assertThat(TEXTS.listed("yes"))
                .isNotEmpty()
                .allSatisfy(word -> assertThat(new YesNo[] {
                            YesNo.of(word), YesNo.inOwnWords(word), YesNo.toJoining(word), YesNo.toDanger(word, TEXTS)
                        })
                        .as(word)
                        .containsOnly(YesNo.YES));
    }

    @ParameterizedTest
    @CsvSource({"嗯，是的。, YES", "呃……对, YES", "啊，那个，是的，嗯。, YES", "嗯嗯，对，对, YES", "嗯，不是, NO", "嗯。没有。, NO", "哦，不是的, NO"})
    void fillersDoNotChangeAnAnswer(String text, YesNo expected) {
        assertThat(new YesNo[] {
                    YesNo.of(text),
                    YesNo.inOwnWords(text),
                    YesNo.toJoining(text),
                    YesNo.toDanger(text, TEXTS),
                    YesNo.toConfirmation(text, "withdraw", TEXTS)
                })
                .containsOnly(expected);
    }

    @ParameterizedTest
    @CsvSource({"嗯，没有人, NO", "嗯，不对，是西门, NO", "嗯，2, NO", "嗯，就那个灯, YES", "呃，就是那个灯, YES"})
    void wordsAfterAFillerDecide(String text, YesNo expected) {
        assertThat(YesNo.inOwnWords(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "行行行, YES",
        "可以可以, YES",
        "好滴, YES",
        "不用不用, NO",
        "没有没有, NO",
        "嗯不是, NO",
        "好不好, OTHER",
        "有没有, OTHER",
        "快快快, OTHER"
    })
    void aRepeatedWordCountsOnce(String text, YesNo expected) {
        assertThat(YesNo.of(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "。", "，，", "？"})
    void punctuationAloneAnswersNothing(String text) {
        assertThat(YesNo.toConfirmation(text, "withdraw", TEXTS)).isEqualTo(YesNo.OTHER);
        assertThat(YesNo.toDanger(text, TEXTS)).isEqualTo(YesNo.OTHER);
        assertThat(YesNo.hasDenialOfDanger(text, TEXTS)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "没…没法呼吸, false",
        "没，没气了, false",
        "不是 有人 在楼上, false",
        "没有，人不行了, false",
        "没有…还没敢进去看, false",
        "没有，是在烧烤, true",
        "没有 没有 是烧烤, true"
    })
    void aStammerOrAContradictionDeniesNoDanger(String text, boolean denies) {
        assertThat(YesNo.hasDenialOfDanger(text, TEXTS)).isEqualTo(denies);
    }

    @ParameterizedTest
    @ValueSource(strings = {"是、快来", "有、老人晕倒了", "是 3号楼2单元", "有~快来"})
    void aYesBeforeAnyPauseConfirmsDanger(String text) {
        assertThat(YesNo.toDanger(text, TEXTS)).isEqualTo(YesNo.YES);
    }
}
