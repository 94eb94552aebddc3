package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.ReplyPart;
import org.junit.jupiter.api.Test;

class TurnResultTest {

    @Test
    void aPrefaceKeepsTheQuestionAndItsChoices() {
        TurnResult result = new TurnResult(
                        List.of(ReplyPart.Kind.QUESTION.of("哪盏灯？")), Map.of("1", "路灯"), StoredConversation.EMPTY, null)
                .precededBy("照片收到。");
        assertThat(result.reply()).isEqualTo("照片收到。\n哪盏灯？");
        assertThat(result.choices()).containsEntry("1", "路灯");
    }

    @Test
    void blankRepliesMakeNoMessage() {
        assertThat(TurnResult.of(" ", StoredConversation.EMPTY).precededBy("").reply())
                .isEmpty();
    }
}
