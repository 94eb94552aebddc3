package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.poll.Poll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the question with which a poll is put to residents in the chat. */
class PollQuestionTest {

    @ParameterizedTest
    @CsvSource({"false, SINGLE_CHOICE", "true, MULTIPLE_CHOICE"})
    void answersAreNumberedFromOneAsTheTallyCountsThem(boolean multiple, ChatQuestion.Type type) {
        List<String> options = List.of("车棚", "长椅");
        Poll poll = new Poll(
                7,
                3,
                null,
                List.of(),
                "先修什么",
                options,
                multiple,
                Poll.Audience.HOMES,
                false,
                0,
                0,
                51,
                Instant.EPOCH,
                false);

        ChatQuestion question = TopicNotifications.questionOf(poll);

        assertThat(question.type()).isEqualTo(type);
        assertThat(question.subject()).as("the poll, not its topic").isEqualTo(7);
        assertThat(question.options())
                .containsExactly(ChatQuestion.Option.of(1, "车棚"), ChatQuestion.Option.of(2, "长椅"));
    }
}
