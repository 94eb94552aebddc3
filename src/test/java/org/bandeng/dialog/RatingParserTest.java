package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RatingParserTest {

    @ParameterizedTest
    @CsvSource({
        "４分, 4",
        "两颗星, 2",
        "★★★, 3",
        "[弱], 2",
        "十分满意, 5",
        "挺满意的, 4",
        "还行吧, 3",
        "不怎么满意, 2",
        "太差了, 1",
        "满分, 5",
        "五星好评, 5",
        "我给5分, 5",
        "不是很满意, 2",
        "5分谢谢, 5",
        "差评, 1"
    })
    void readsAScoreInTheResidentsOwnWords(String words, int score) {
        assertThat(RatingParser.parse(words)).hasValue(score);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0分", "3天了", "501", "满意吗", "谈不上满意", "3号", "一般 晚上十点以后楼上就很吵", "3号楼电梯又坏了，一星", "两个"})
    void otherNumbersAndQuestionsAreNoRating(String words) {
        assertThat(RatingParser.parse(words)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "５分，来得很快, 5, 来得很快",
        "给三星 等了2天, 3, 等了2天",
        "不太满意。地没扫, 2, 地没扫",
        "满意！, 4, ''",
        "满意！！, 4, ''",
        "非常不满意，还是漏水, 1, 还是漏水",
        "很不满意 没人来, 1, 没人来",
        "一般，来得太慢, 3, 来得太慢",
        "两分 太慢, 2, 太慢"
    })
    void separatesTheScoreFromTheComment(String words, int score, String comment) {
        assertThat(RatingParser.parse(words)).hasValue(score);
        assertThat(RatingParser.remark(words)).isEqualTo(comment);
    }

    @ParameterizedTest
    @CsvSource({
        "麻烦您打个分。, true",
        "修好了，请评价一下，谢谢, true",
        "Please rate the work, true",
        "请问师傅给您留了几把钥匙？, false",
        "先别打分，师傅留了几把钥匙？, false"
    })
    void aClerkMayAskForTheRating(String words, boolean asks) {
        assertThat(RatingParser.asksForOne(words)).isEqualTo(asks);
    }
}
