package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;
import org.bandeng.nlu.place.PlaceReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptSelectorTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));
    private static final ScriptSelector SELECTOR = new ScriptSelector(RELEASE, "");
    private static final Analysis UNCLEAR = analysis("lighting", 0.1);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "可能坏了",
                "不太亮了",
                "还没有恢复",
                "没人解决",
                "地上有水了",
                "散架了",
                "不通了",
                "不能用了",
                "不正常",
                "解决不了",
                "还没完全恢复",
                "没给解决",
                "什么时候恢复",
                "赶紧解决",
                "不是很正常",
                "楼道有水了",
                "修好了又坏了",
                "白天正常晚上不亮",
                "人没事"
            })
    void aFaultMistakenForGoodNewsNeverCancels(String words) {
        assertThat(SELECTOR.select(words, UNCLEAR, new Prediction<>(Intent.DONE, 0.99), true))
                .isNotEqualTo("cancel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"灯亮了", "来水了", "已经恢复了", "车开走了", "不漏了", "能用了", "我看错了"})
    void aSolvedProblemCancelsTheOpenReport(String words) {
        assertThat(SELECTOR.select(words, UNCLEAR, new Prediction<>(Intent.DONE, 0.9), true))
                .isEqualTo("cancel");
    }

    @Test
    void uncertainGoodNewsKeepsTheReportOpen() {
        assertThat(SELECTOR.select("灯亮了", UNCLEAR, new Prediction<>(Intent.DONE, 0.7), true))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "不想说, CANCEL",
        "问这个干嘛, QUESTION",
        "什么意思？, QUESTION",
        "就我们家上头, ADDRESS",
        "谢谢, THANKS",
        "先别取消, CANCEL",
        "再不修我不报了, CANCEL"
    })
    void repliesToOurQuestionStartNoScript(String words, Intent predicted) {
        assertThat(SELECTOR.select(words, UNCLEAR, new Prediction<>(predicted, 0.9), true))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "我要跟真人说, PERSON, human",
        "办得怎么样了, PROGRESS, progress",
        "我搬到5号楼了, ADDRESS, home",
        "谢谢你们, THANKS, thanks",
        "居住证怎么办理, QUESTION, policy-question"
    })
    void aProbableIntentStartsItsScript(String words, Intent predicted, String script) {
        assertThat(SELECTOR.select(words, UNCLEAR, new Prediction<>(predicted, 0.9), false))
                .isEqualTo(script);
    }

    @ParameterizedTest
    @CsvSource({"师傅辛苦 路灯不亮, THANKS", "楼道灯坏了 我住5号楼, ADDRESS", "楼道的灯坏了好几天了你找个师傅来, PERSON"})
    void aReportOutweighsWhatIsSaidInPassing(String words, Intent predicted) {
        assertThat(SELECTOR.select(words, analysis("lighting", 0.9), new Prediction<>(predicted, 0.7), false))
                .isEqualTo("lighting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"坏了好几天了也没人来", "想问下路灯的事"})
    void aMessageThatNamesNoProblemStartsNothing(String words) {
        assertThat(SELECTOR.select(words, analysis("lighting", 0.9), new Prediction<>(Intent.REPORT, 0.9), false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.3, '', lighting", "0.1, '', other", "0.3, facilities, facilities"})
    void anUncertainReportGetsTheBestAvailableScript(double probability, String opinion, String script) {
        ScriptSelector selector = new ScriptSelector(RELEASE, opinion);
        assertThat(selector.select(
                        "那根杆子歪得快要倒下来了", analysis("lighting", probability), new Prediction<>(Intent.REPORT, 0.9), false))
                .isEqualTo(script);
    }

    @ParameterizedTest
    @CsvSource({"我住5号楼2单元501, true", "帮我把地址改成八栋, true", "漏水 我住5号楼, false", "我家马桶堵了, false", "我住５号楼２单元５０１, true"})
    void tellsABareAddressFromAReport(String words, boolean bare) {
        assertThat(SELECTOR.isJustAddress(words)).isEqualTo(bare);
    }

    private static Analysis analysis(String category, double probability) {
        return new Analysis(
                List.of(new Analysis.Guess(category, probability)),
                Analysis.Stage.CHARACTERS,
                PlaceReading.NOWHERE,
                null,
                "",
                0,
                List.of());
    }
}
