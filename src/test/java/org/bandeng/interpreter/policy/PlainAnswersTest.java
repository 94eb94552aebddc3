package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.notification.ChatQuestion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainAnswersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            poll              | 换成木椅 修铁椅 不换 | 木头的好，铁的冬天没法坐
            poll              | 换成木椅 修铁椅 不换 | 铁椅，冬天没法坐
            poll              | 换成木椅 修铁椅 不换 | 我老伴说，换成木椅
            poll              | 换成木椅 修铁椅 不换 | 换成木椅，那得多少钱
            poll              | 同意装 不装         | 不参加
            poll              | 同意装 不装         | 我要参加
            negotiation-terms | 同意 不同意         | 我一个人住，有点怕他
            negotiation-terms | 同意 不同意         | 行吧，就这么着
            negotiation-terms | 同意 不同意         | 不方便
            negotiation-terms | 同意 不同意         | 他老是一句话，不同意
            negotiation-share | 给对方看 不给       | 等我想好了，给对方看
            topic-attendance  | 我来开会 不来开会    | 我老伴有事，不来开会
            topic-attendance  | 来 不来             | 来，不过不一定
            poll              | 换成木椅 修铁椅 不换 | 换成木椅，那是浪费钱
            poll              | 换成木椅 修铁椅 不换 | 换成木椅，我不同意
            poll              | 同意装 不装         | 楼上的说，同意装
            topic-comment     | ''                 | 椅子早该换了
            """)
    void noReadingAnswersForTheSender(String command, String captions, String text) {
        assertThat(answers(question(command, captions), text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            poll              | 换成木椅 修铁椅 不换 | 我选第二个       | 2
            poll              | 换成木椅 修铁椅 不换 | 木椅吧          | 1
            poll              | 换成木椅 修铁椅 不换 | 3，还很结实      | 3
            poll              | 同意装 不装         | 同意装，太黑了   | 1
            negotiation-terms | 同意 不同意         | 我不同意，太少了 | 2
            """)
    void plainWordsAnswer(String command, String captions, String text, String value) {
        assertThat(answers(question(command, captions), text)).containsOnly(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            换成木椅 修铁椅 不换 | 木头的好，铁的冬天没法坐 | 换成木椅
            换成木椅 修铁椅 不换 | 铁的冬天没法坐，木头的好 | 换成木椅
            换成木椅 修铁椅 不换 | 木头的太贵              | ''
            换成木椅 修铁椅 不换 | 木头的结实吗            | ''
            换成木椅 修铁椅 不换 | 不换，还能坐几年         | 不换
            同意 不同意         | 木头的好                | 同意
            种花草 建车棚       | 有个棚子就淋不着了       | ''
            种花草 建车棚       | 千万别建车棚，我天天推车 | ''
            种花草 建车棚       | 我也想投一票，不会弄     | ''
            种花草 建车棚       | 我喜欢花                | 种花草
            """)
    void theFavouredOptionIsSuggested(String captions, String text, String caption) {
        assertThat(new TopicAnswer(question("poll", captions), text)
                        .likely()
                        .map(ChatQuestion.Option::caption)
                        .orElse(""))
                .isEqualTo(caption);
    }

    private static ChatQuestion question(String command, String captions) {
        List<String> all = List.of(captions.split(" "));
        return captions.isEmpty()
                ? ChatQuestion.opinion(command, 1, "换成木椅")
                : ChatQuestion.choice(command, 1)
                        .withContext(command.equals("poll") ? "换成木椅" : "")
                        .withOptions(IntStream.range(0, all.size())
                                .mapToObj(i -> ChatQuestion.Option.of(i + 1L, all.get(i)))
                                .toList());
    }

    /** Returns what would be answered in any reading: an exact one, a guess or a language model's choice. */
    private static List<String> answers(ChatQuestion question, String text) {
        ForcedReadings bare = ForcedReadings.of("", text);
        Situation situation = bare.situation()
                .withQuestions(
                        List.of(new OpenQuestion.OfFeature(question, OpenQuestion.Recency.ADJACENT, Duration.ZERO)))
                .withLatest(new Situation.Latest("", question, true, Duration.ZERO, "", List.of()));
        return Stream.concat(
                        Recognizer.read(situation, bare.message(), List.of()).stream()
                                .filter(Interpretation::isExact),
                        new ForcedReadings(situation, bare.message())
                                .readings().stream().flatMap(guess -> Stream.of(guess, guess.withChosen(true))))
                .flatMap(reading ->
                        new CommandPolicy(situation, bare.message(), List.of(reading)).decideInOrder().stream())
                .flatMap(result -> result.decision().each(GeneralCommand.AnswerFeature.class))
                .map(GeneralCommand.AnswerFeature::value)
                .toList();
    }
}
