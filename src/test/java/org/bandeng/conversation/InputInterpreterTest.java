package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputInterpreterTest {

    private static final InputInterpreter WITHOUT_DIRECTORY = new InputInterpreter(
            DialogRelease.read(Path.of("dialogs")),
            new PlaceDirectory(List.of()),
            null,
            LocalDateTime.of(2026, 11, 24, 10, 0));

    @ParameterizedTest
    @CsvSource({"3号楼2单元电梯坏了, 3号楼2单元", "三栋楼道灯坏了, 三栋", "不是3号楼是5号楼, 5号楼"})
    void withoutADirectoryAnAddressIsKeptAsTyped(String words, String place) {
        assertThat(WITHOUT_DIRECTORY
                        .interpret(words, "", ConversationState.EMPTY)
                        .analysis()
                        .place()
                        .places())
                .containsExactly(new Candidate("", place));
    }
}
