package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.bandeng.notification.ChatQuestion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cues that tie a text to a poll or an invitation although it is no clear answer. */
class OptionCuesTest {

    private static final OptionReader POLL = question("小区东门是否加装路灯", "同意", "反对");
    private static final OptionReader SERVICES = question("周六便民服务", "理发", "磨刀", "量血压");

    @ParameterizedTest
    @CsvSource({"2, 2", "第三个, 3", "我想理发, 1", "量个血压, 3", "4, 0", "不理发, 0", "理发和磨刀, 0", "2号楼, 0"})
    void aTextSelectsAnOptionOnlyIfItNamesExactlyOne(String words, int option) {
        assertThat(SERVICES.optionOf(words)).isEqualTo(option);
    }

    @ParameterizedTest
    @CsvSource({"路灯太晃眼, true", "我是支持的, true", "我们小区垃圾没人收, false", "是否可以养狗, false", "楼道门坏了, false"})
    void everydayWordsDoNotReferToThePoll(String words, boolean refers) {
        assertThat(POLL.isMentionedIn(words)).isEqualTo(refers);
    }

    @ParameterizedTest
    @CsvSource({
        "１, true",
        "好的，我也同意，谢谢, true",
        "没意见, true",
        "不同意, false",
        "好的, false",
        "1号楼, false",
        "11, false",
        "同意吗, false"
    })
    void onlyPoliteWordsMaySurroundTheFirstOption(String words, boolean first) {
        assertThat(POLL.isExactly("1", words)).isEqualTo(first);
    }

    private static OptionReader question(String subject, String... captions) {
        ChatQuestion question = ChatQuestion.of(ChatQuestion.Type.SINGLE_CHOICE, "poll", 1)
                .withContext(subject)
                .withOptions(IntStream.range(0, captions.length)
                        .mapToObj(i -> ChatQuestion.Option.of(i + 1L, captions[i]))
                        .toList());
        return new OptionReader(question, OpenQuestion.Recency.ADJACENT);
    }
}
