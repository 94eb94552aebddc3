package org.bandeng.topic.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.topic.TopicEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicCommandsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "反对",
                "不同意",
                "我不太赞成",
                "我不能同意",
                "我没法支持",
                "这个很难同意",
                "我不是很赞同",
                "我可没有同意",
                "不装",
                "别拆了",
                "不装，我支持保持原样",
                "支持装灯，反对收费"
            })
    void refusalsAndNegatedSupportAreOpposition(String words) {
        assertThat(TopicCommands.stance(words)).isEqualTo(TopicEntry.Kind.AGAINST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "同意",
                "我赞同",
                "不错，支持",
                "不反对",
                "不管怎样我都支持",
                "不论花多少钱都同意",
                "不过我还是赞成",
                "别人怎么想不知道，我支持",
                "我不会反对",
                "没人反对",
                "不得不同意",
                "没有理由不支持"
            })
    void agreementAndNegatedOppositionAreSupport(String words) {
        assertThat(TopicCommands.stance(words)).isEqualTo(TopicEntry.Kind.FOR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"装在东门吧", "不如装在东门", "不知道要花多少钱", "别忘了留通道", "一楼同不同意", "一楼同意不同意", "一楼的同意吗"})
    void suggestionsAndQuestionsTakeNoSide(String words) {
        assertThat(TopicCommands.stance(words)).isEqualTo(TopicEntry.Kind.COMMENT);
    }
}
