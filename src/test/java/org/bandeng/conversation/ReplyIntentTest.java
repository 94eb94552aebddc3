package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyIntentTest {

    @ParameterizedTest
    @CsvSource({
        "５, MARK",
        "第２个, CHOICE",
        "灯亮了！, DONE",
        "不漏了, DONE",
        "还是不亮, UNDONE",
        "根本没修, UNDONE",
        "还没来, URGE",
        "修好了吗？, URGE",
        "灯亮了吗, URGE",
        "好的，谢谢, THANKS",
        "钥匙在门卫, WORDS",
        "谢谢，但是还是不亮, UNDONE",
        "修好了？, URGE"
    })
    void patternsAloneRecogniseCommonReplies(String words, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words)).isEqualTo(intent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"还没解决", "又不亮了", "哪里修好了", "灯不亮了", "下水道不通了", "不能用了", "不好了"})
    void disputingARepairDoesNotMeanDone(String words) {
        assertThat(ReplyIntent.of(words)).isNotEqualTo(ReplyIntent.DONE);
    }

    @ParameterizedTest
    @CsvSource({
        "跟之前一个样, UNDONE, 0.5, UNDONE",
        "跟之前一个样, UNDONE, 0.49, WORDS",
        "还没来, THANKS, 0.3, URGE",
        "说错了 是西门, CORRECT, 0.8, CORRECT",
        "灯不亮了, REPORT, 0.9, WORDS"
    })
    void onlyAProbablePredictionOverridesThePatterns(
            String words, Intent predicted, double probability, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words, new Prediction<>(predicted, probability)))
                .isEqualTo(intent);
    }

    @ParameterizedTest
    @CsvSource({"满意, THANKS, MARK", "第二个, CANCEL, CHOICE", "灯又坏了, REPORT, UNDONE"})
    void ratingsChoicesAndRelapsesOutweighThePrediction(String words, Intent predicted, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words, new Prediction<>(predicted, 0.99))).isEqualTo(intent);
    }

    @ParameterizedTest
    @CsvSource({
        "按错了, CANCEL, 0.7, CANCEL",
        "按错了, CANCEL, 0.69, WORDS",
        "不用修了, CANCEL, 0.5, CANCEL",
        "当我没说, CANCEL, 0.3, CANCEL",
        "自己亮了 不用来了, DONE, 0.4, CANCEL",
        "修好了 不用再来了, DONE, 0.9, DONE",
        "我自己修好了 不用来了, DONE, 0.9, CANCEL",
        "自己亮了 不用来了。, DONE, 0.4, CANCEL"
    })
    void withdrawalNeedsClearWordsOrHighProbability(
            String words, Intent predicted, double probability, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words, new Prediction<>(predicted, probability)))
                .isEqualTo(intent);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "先别取消",
                "别来太早",
                "今天不用来，明天再来",
                "再不修我不报了",
                "我没说要取消",
                "不取消",
                "我不想取消",
                "谁让你取消的",
                "为什么取消了",
                "明天别来，家里没人",
                "来之前打电话，别白跑"
            })
    void workThatIsStillWantedIsNeverWithdrawn(String words) {
        assertThat(ReplyIntent.of(words, new Prediction<>(Intent.CANCEL, 0.95))).isEqualTo(ReplyIntent.WORDS);
    }

    @ParameterizedTest
    @CsvSource({"不满意 还是漏水, true", "1分 没修好, true", "不满意 来得太慢, false", "5分 没用半小时就修好了, false"})
    void findsAnUnfixedProblemBesideARating(String words, boolean undone) {
        assertThat(ReplyIntent.isUndone(words)).isEqualTo(undone);
    }
}
