package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.bandeng.nlu.FollowUpIntent;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the wordings that ask for anonymity, put a question, announce help or name the ticket to withdraw. */
class ReplyWordingTest {

    private static final Prediction<FollowUpIntent> DETAIL = new Prediction<>(FollowUpIntent.DETAIL, 0.9);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "不能跟他说是我",
                "不能写我的名字",
                "你们不能向他透露我的信息",
                "别告诉他是谁投诉的",
                "不要说我说的",
                "别让他知道我投诉了",
                "不要公开我的信息",
                "别把我电话给他",
                "别说是我反映的",
                "我要匿名",
                "请替我保密",
                "不要提我的名字",
                "别把我家说出去",
                "不想让楼上知道是我",
                "能匿名吗？"
            })
    void aWishNotToBeNamedIsRecognised(String words) {
        assertThat(ReplyIntent.ofComment(words, DETAIL)).isEqualTo(ReplyIntent.ANONYMOUS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "别忘了我反映的事",
                "别人跟我说的",
                "不要不管我投诉的事",
                "无需匿名",
                "不要匿名",
                "门不能开是我家的",
                "不用匿名",
                "不需要保密",
                "是我反映的",
                "别敲门，是我妈在家"
            })
    void otherCommentsDoNotHideTheReporter(String words) {
        assertThat(ReplyIntent.ofComment(words, DETAIL)).isEqualTo(ReplyIntent.WORDS);
    }

    @ParameterizedTest
    @CsvSource({
        "这个收费吗, DETAIL, 0.9, QUESTION",
        "换一个多少钱, DETAIL, 0.9, QUESTION",
        "家里要不要留人, DETAIL, 0.9, QUESTION",
        "材料自己买？, DETAIL, 0.9, QUESTION",
        "？？, DETAIL, 0.9, WORDS",
        "费用怎么算, JOB_QUESTION, 0.75, QUESTION",
        "费用怎么算, JOB_QUESTION, 0.74, WORDS",
        "钥匙在门卫, DETAIL, 0.99, WORDS"
    })
    void aQuestionForTheAssigneeNeedsItsWordingOrAClearPrediction(
            String words, FollowUpIntent predicted, double probability, ReplyIntent intent) {
        assertThat(ReplyIntent.ofComment(words, new Prediction<>(predicted, probability)))
                .isEqualTo(intent);
    }

    @ParameterizedTest
    @CsvSource({"师傅到了, WORDS", "消防车已经来了！, WORDS", "120到了, WORDS", "师傅到了吗, URGE", "师傅来了没, URGE", "救护车还没到, URGE"})
    void helpThatHasArrivedIsNotUrged(String words, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words, new Prediction<>(Intent.PROGRESS, 0.9)))
                .isEqualTo(intent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"修好了 地上没水了", "不漏了 没有水了", "灯亮了", "来水了", "车挪走了", "已经恢复", "不漏了", "能用了", "是我看错了"})
    void goodNewsMeansSolved(String words) {
        assertThat(ReplyIntent.isSolved(words)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "没有水了", "没有电了", "不能开了", "不可以了", "修好了吗", "灯不亮了", "不能用了", "还没完全恢复", "不太正常", "解决不了", "地上有水了", "好了又坏了",
                "赶紧解决", "修好了？", "人没事", "电梯不行了"
            })
    void badNewsWithTheSameWordsDoesNotMeanSolved(String words) {
        assertThat(ReplyIntent.isSolved(words)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"修好了说一声", "修好了告诉我一声", "弄好以后给我打电话", "解决了，麻烦通知我", "修好了跟我说一下"})
    void aWishToHearOfTheRepairDoesNotConfirmIt(String words) {
        assertThat(ReplyIntent.of(words, new Prediction<>(Intent.DONE, 0.95))).isEqualTo(ReplyIntent.WORDS);
    }

    @ParameterizedTest
    @CsvSource({"灯又亮了, DONE", "现在又来水了。, DONE", "灯又不亮了, UNDONE", "又好了一会又坏了, UNDONE"})
    void workingAgainIsNoRelapse(String words, ReplyIntent intent) {
        assertThat(ReplyIntent.of(words, new Prediction<>(Intent.UNDONE, 0.9))).isEqualTo(intent);
    }

    @ParameterizedTest
    @CsvSource({
        "电梯那个取消, 电梯",
        "把路灯那单撤了吧, 路灯",
        "漏水的那件事帮我撤销, 漏水",
        "刚才那个取消,",
        "前面那个撤了,",
        "别把电梯那个取消,",
        "电梯那个别取消,",
        "电梯那个取消了吗,"
    })
    void aWithdrawalMayNameItsTicket(String words, @Nullable String name) {
        assertThat(ReplyIntent.withdrawnName(words)).isEqualTo(Optional.ofNullable(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"已经修好了，通知一声", "灯已经好了，说一声", "修好了 打电话跟你们说一声", "师傅修好了打电话告诉过了"})
    void tellingUsOfTheRepairConfirmsIt(String words) {
        assertThat(ReplyIntent.of(words, new Prediction<>(Intent.DONE, 0.95))).isEqualTo(ReplyIntent.DONE);
    }
}
