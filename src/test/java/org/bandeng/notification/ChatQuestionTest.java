package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how long a question in the chat claims what a resident types. */
class ChatQuestionTest {

    @ParameterizedTest
    @EnumSource(ChatQuestion.Type.class)
    void aFollowUpDoesNotClaimTomorrowsMessage(ChatQuestion.Type type) {
        assertThat(question(type).asFollowUp().lifetime()).isPositive().isLessThan(Duration.ofDays(1));
    }

    @Test
    void freeTextIsAwaitedOnlyBrieflyBecauseAnyReportWouldPassForIt() {
        assertThat(question(ChatQuestion.Type.TEXT).followUp()).isTrue();
        assertThat(question(ChatQuestion.Type.TEXT).lifetime()).isLessThan(Duration.ofHours(1));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            SINGLE_CHOICE,   false
            MULTIPLE_CHOICE, false
            RATING,          false
            STATEMENTS,      true
            DICTATION,       true
            """)
    void otherQuestionsWaitForWeeksAndOnlyStatementsAndDictationOutliveAnAnswer(
            ChatQuestion.Type type, boolean continuous) {
        assertThat(question(type).lifetime()).isGreaterThan(Duration.ofDays(14));
        assertThat(question(type).continuous()).isEqualTo(continuous);
    }

    private static ChatQuestion question(ChatQuestion.Type type) {
        return ChatQuestion.of(type, "vote", 1);
    }
}
