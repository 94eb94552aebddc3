package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests replaying recorded conversations against a draft, and their anonymization. */
class ReplayTest {

    private static final DialogRelease PRESENT =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final Variables FACTS = PRESENT.variables("幸福里社区", null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private final List<DialogHistory.Turn> held = List.of(
            turn(true, Input.Words.of("灯不亮")), turn(false, Input.Words.of("3号楼2单元")), turn(true, Input.Words.of("谢谢")));

    @Test
    void anUnchangedReleaseShowsNoDifferences() {
        Replay.Outcome outcome = new Replay(PRESENT, PRESENT, FileDirectory.demo()).run(held);

        assertThat(outcome.conversations()).isEqualTo(2);
        assertThat(outcome.differences()).isEmpty();
    }

    @Test
    void aChangedReplyIsShownWithItsOldAndNewText() {
        DialogRelease draft = edited("lighting.yaml", "是几号楼几单元，还是小区哪个位置？", "在哪里？");

        Replay.Outcome outcome = new Replay(PRESENT, draft, FileDirectory.demo()).run(held);

        assertThat(outcome.differences()).singleElement().satisfies(difference -> {
            assertThat(difference.lines()).extracting(Replay.Line::differs).containsExactly(true, false);
            assertThat(difference.lines().get(0).now()).startsWith("是几号楼几单元");
            assertThat(difference.lines().get(0).then()).startsWith("在哪里？");
        });
    }

    @Test
    void aDifferenceInAMaskedNumberIsStillReported() {
        DialogRelease one = edited("thanks.yaml", "steps:", "steps:\n  - say: 电话 88881234");
        DialogRelease other = edited("thanks.yaml", "steps:", "steps:\n  - say: 电话 88885678");

        assertThat(new Replay(one, other, FileDirectory.demo()).run(held).differences())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"我电话13812345678", "138 1234 5678", "１３８１２３４５６７８", "3栋1502", "1502室", "我姓王", "我叫欧阳小明", "3-2-501"})
    void anonymizeMasksNamesPhoneNumbersAndRooms(String words) {
        assertThat(Replay.anonymize(words)).contains("***").doesNotContain("501", "502", "138", "１３８", "王", "小明");
    }

    private static DialogRelease edited(String file, String from, String to) {
        Map<String, String> texts = new HashMap<>(PRESENT.texts());
        assertThat(texts.get(file)).contains(from);
        texts.put(file, texts.get(file).replaceFirst(java.util.regex.Pattern.quote(from), to));
        return DialogRelease.of("dialogs", texts);
    }

    private static DialogHistory.Turn turn(boolean first, Input input) {
        return new DialogHistory.Turn(
                1,
                first,
                new DialogJson.TurnInput(List.of(input), FACTS, ""),
                List.of(),
                "lighting",
                "[]",
                ConversationState.EMPTY);
    }
}
