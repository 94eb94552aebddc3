package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which texts replace a rating that the resident has already given. */
class RatingCorrectionTest {

    @ParameterizedTest
    @CsvSource({
        "按错了 是5分, 5",
        "改成满意, 4",
        "改成不满意, 2",
        "刚才点错了，应该是非常满意, 5",
        "手滑，想打五星, 5",
        "不是1分，是5分, 5",
        "看反了，应该给1分, 1",
        "不对，是非常不满意, 1",
        "5分改成3分吧, 3"
    })
    void theNewScoreReplacesTheOldOne(String words, int score) {
        assertThat(RatingParser.parse(RatingParser.correction(words, false).orElseThrow()))
                .hasValue(score);
    }

    @ParameterizedTest
    @ValueSource(strings = {"错了 是3", "改成3"})
    void aBareDigitIsAScoreOnlyRightAfterARating(String words) {
        assertThat(RatingParser.correction(words, true)).contains("3");
        assertThat(RatingParser.correction(words, false)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "点错了，不是5分",
                "不要改成1分",
                "别改成1分",
                "按错了",
                "5分",
                "错了 是3号楼",
                "改成3点",
                "改成6分",
                "改成5分钟",
                "按错了 不是满意",
                "错了 是13",
                "改成15分"
            })
    void otherCorrectionsLeaveTheRatingAlone(String words) {
        assertThat(RatingParser.correction(words, true)).isEmpty();
    }
}
