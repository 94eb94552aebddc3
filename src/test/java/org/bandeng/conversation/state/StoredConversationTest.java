package org.bandeng.conversation.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.junit.jupiter.api.Test;

class StoredConversationTest {

    private static final Instant NOW = Instant.parse("2026-11-24T02:00:00Z");

    private static final ConversationState ASKING = new ConversationState(
            List.of(new DialogFrame(
                    "lamp", "r1", false, 0, 0, 0, Input.Words.of("灯坏了"), Map.of(), List.of(), List.of(), 0)),
            List.of(),
            List.of(),
            1);

    private static final StoredConversation GAS_LEAK =
            StoredConversation.EMPTY.withEmergency(new StoredConversation.Emergency("1024", "gas", NOW, null));

    @Test
    void aPendingQuestionRemembersItsMessageAndTime() {
        assertThat(StoredConversation.EMPTY.afterTurn(ASKING, 7, NOW, List.of(), ""))
                .returns(7L, StoredConversation::pendingMessageId)
                .returns(NOW, StoredConversation::askedAt);
    }

    @Test
    void aFinishedDialogLeavesNothingToStore() {
        StoredConversation after = StoredConversation.EMPTY
                .afterTurn(ASKING, 7, NOW, List.of("1024"), "停水吗")
                .afterTurn(ConversationState.EMPTY, 8, NOW, List.of(), "");
        assertThat(after).isEqualTo(StoredConversation.EMPTY);
        assertThat(after.isEmpty()).isTrue();
    }

    @Test
    void contextIsStoredEvenWithoutADialog() {
        StoredConversation empty = StoredConversation.EMPTY;
        assertThat(List.of(
                        GAS_LEAK,
                        empty.withHoldingReplyAt(NOW),
                        empty.afterTurn(ConversationState.EMPTY, 7, NOW, List.of("1024"), ""),
                        empty.afterTurn(ConversationState.EMPTY, 7, NOW, List.of(), "停水吗")))
                .noneMatch(StoredConversation::isEmpty);
    }

    @Test
    void emergencyAndHoldingReplyOutlastTheTurn() {
        StoredConversation before = GAS_LEAK.withHoldingReplyAt(NOW);
        assertThat(before.afterTurn(ConversationState.EMPTY, 8, NOW.plusSeconds(60), List.of(), ""))
                .isEqualTo(before);
    }

    @Test
    void aRetractedEmergencyCanBeReinstated() {
        StoredConversation retracted = GAS_LEAK.withCalledOffAt(NOW.plusSeconds(60));
        assertThat(retracted.emergency().calledOffAt()).isEqualTo(NOW.plusSeconds(60));
        assertThat(retracted.withCalledOffAt(null)).isEqualTo(GAS_LEAK);
    }
}
