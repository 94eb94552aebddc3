package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.ForcedReadings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingQuestionsTest {

    private static final ZoneId CHINA = ZoneId.of("Asia/Shanghai");

    private static final ConversationState ASKING = new ConversationState(
            List.of(new DialogFrame(
                    "lamp", "r1", false, 0, 0, 0, Input.Words.of("灯坏了"), Map.of(), List.of(), List.of(), 0)),
            List.of(),
            List.of(),
            1);

    private static final StoredConversation WAITING =
            StoredConversation.EMPTY.afterTurn(ASKING, 7, Instant.EPOCH, List.of(), "");

    private static final long TIMEOUT = 0;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-24T10:00 | 2026-11-24T10:30
            2026-11-24T20:30 | 2026-11-24T21:00
            2026-11-24T20:31 | 2026-11-25T08:30
            2026-11-24T23:45 | 2026-11-25T08:30
            2026-11-24T07:59 | 2026-11-24T08:30
            """)
    void remindersAreNeverDueAtNight(String asked, String due) {
        assertThat(change(asked, 7, StoredConversation.EMPTY, WAITING))
                .isEqualTo(new PendingQuestions.Change(7L, at(due), false, false));
    }

    @Test
    void afterTheOnlyReminderThePauseIsScheduled() {
        assertThat(change("2026-11-24T08:30", TIMEOUT, WAITING, WAITING))
                .isEqualTo(new PendingQuestions.Change(7L, at("2026-11-24T20:30"), true, false));
    }

    @Test
    void finishingTheDialogClearsItsQuestion() {
        assertThat(change("2026-11-24T10:00", 8, WAITING, StoredConversation.EMPTY))
                .isEqualTo(new PendingQuestions.Change(null, null, false, true));
    }

    @Test
    void aMessageOutsideDialogsChangesNothing() {
        assertThat(change("2026-11-24T10:00", 8, StoredConversation.EMPTY, StoredConversation.EMPTY))
                .isEqualTo(new PendingQuestions.Change(null, null, false, false));
    }

    private static PendingQuestions.Change change(
            String now, long message, StoredConversation before, StoredConversation after) {
        var properties = new ConversationProperties(
                Duration.ofDays(30),
                Duration.ofMinutes(30),
                Duration.ofHours(12),
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                20,
                LocalTime.MIN,
                LocalTime.MAX);
        return new PendingQuestions(null, properties, Clock.fixed(at(now), CHINA))
                .changeAfter(
                        new MessageContext(
                                null, before, null, message, null, null, ForcedReadings.RELEASE, null, null, null),
                        after);
    }

    private static Instant at(String local) {
        return LocalDateTime.parse(local).atZone(CHINA).toInstant();
    }
}
