package org.bandeng.conversation.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

class ChatCommandTest {

    private static final ChatCommand.Action NOTHING = (given, context) -> Mono.empty();
    private static final ChatCommand PROPOSE = ChatCommand.typed("我要提议|提议：(?<words>.+)", NOTHING);

    @ParameterizedTest
    @ValueSource(strings = {"我要提议", "我要提议。", "我要提议！！ ", "我要提议~"})
    void ignoresPunctuationAfterTheCommand(String line) {
        assertThat(PROPOSE.parseArguments(line)).contains(new ChatCommand.Arguments(0, "", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"不是我要提议", "我要提议的事呢", "他的提议：装长椅"})
    void theCommandMustFillTheWholeLine(String line) {
        assertThat(PROPOSE.parseArguments(line)).isEmpty();
    }

    @Test
    void theArgumentMaySpanSeveralLines() {
        assertThat(PROPOSE.parseArguments("提议： 装长椅\n在西门 ")).contains(new ChatCommand.Arguments(0, "装长椅\n在西门", ""));
    }

    @Test
    void typingANameRunsNoCommand() {
        assertThat(ChatCommand.of("vote", NOTHING).parseArguments("vote")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"12, 12", "同意, 0", "-2, 0", "'1,2', 0", "99999999999, 0", "'', 0"})
    void onlyASinglePositiveNumberIsAnOption(String words, int option) {
        assertThat(new ChatCommand.Arguments(7, words, "").option()).isEqualTo(option);
    }
}
