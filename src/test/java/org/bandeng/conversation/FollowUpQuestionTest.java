package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resident has just been told how to get a residence permit, and writes again. */
class FollowUpQuestionTest {

    private static final String BEFORE = "居住证怎么办";

    @ParameterizedTest
    @ValueSource(strings = {"要带啥材料", "多少钱", "那要多久能办好啊", "周末可以去吗", "在哪里办？", "能不能网上办", "需要本人去吗"})
    void aQuestionWithoutASubjectIsAppendedToThePreviousQuestion(String words) {
        assertThat(FollowUpQuestion.complete(words, BEFORE)).isEqualTo(BEFORE + " " + words);
        assertThat(FollowUpQuestion.complete(words, "")).isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"狗证在哪里办", "好的谢谢", "3号楼2单元灯坏了", "老年证呢要什么材料", "停车多少钱", "人工", "5"})
    void aSelfContainedMessageIsUnchanged(String words) {
        assertThat(FollowUpQuestion.complete(words, BEFORE)).isEqualTo(words);
    }
}
