package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerPatternsTest {

    @ParameterizedTest
    @ValueSource(strings = {"是", "是的。", "对", "ＯＫ", "好的呀", "嗯嗯", "可以！"})
    void recognisesYes(String words) {
        assertThat(YesNo.isYes(words)).isTrue();
        assertThat(YesNo.isNo(words)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"不是", "不对", "错了", "不行啊"})
    void recognisesNo(String words) {
        assertThat(YesNo.isNo(words)).isTrue();
        assertThat(YesNo.isYes(words)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"没有", "没有。", "没有呢", "不方便拍", "没照片", "没有了"})
    void recognisesAnAnswerThatMeansNone(String words) {
        assertThat(AnswerPatterns.isNothing(words)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"没有灯", "没有人管", "灯坏了"})
    void aComplaintIsNotMistakenForNone(String words) {
        assertThat(AnswerPatterns.isNothing(words)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "２, 2", "二, 2", "两, 2", "第二个, 2", "选2, 2", "2号, 2", "2号楼, 0", "22, 0", "二楼, 0", "'', 0"})
    void parsesOrdinals(String words, int number) {
        assertThat(AnswerPatterns.ordinal(words)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "5, 5",
        "五星, 5",
        "5分！, 5",
        "非常满意, 5",
        "满意, 4",
        "一般般吧, 3",
        "一般, 3",
        "不满意, 2",
        "非常不满意, 1",
        "没修好, 0",
        "打1分, 1",
        "5️⃣, 5",
        "⭐⭐⭐⭐, 4",
        "👍🏻, 5",
        "[强][强], 5",
        "👎, 2",
        "给5分吧, 5",
        "5分 师傅辛苦了, 5",
        "不满意 还是漏水, 2",
        "5分钟了, 0",
        "6, 0",
        "第5个, 0",
        "5号楼, 0",
        "我很满意你们的工作但是灯没修, 0"
    })
    void parsesRatings(String words, int mark) {
        assertThat(RatingParser.parse(words)).isEqualTo(mark == 0 ? OptionalInt.empty() : OptionalInt.of(mark));
    }
}
