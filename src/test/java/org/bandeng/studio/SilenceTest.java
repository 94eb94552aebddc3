package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.interpreter.ForcedReadings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SilenceTest {

    @ParameterizedTest
    @CsvSource({"楼道灯坏了, 1", "我刚吃完饭，一会儿再聊, 0"})
    void silenceRegistersOnlyASureReport(String words, int tickets) {
        ForcedConversation talk = new ForcedConversation(ForcedReadings.RELEASE, Map.of());
        Input.Words guess = new Input.Words(words, MessageAnalysis.NOTHING.withScript("lighting"));
        assertThat(talk.offline
                        .handle(new Input.Command(Input.Command.Type.START, guess), talk.nextTurn())
                        .reply())
                .contains("几号楼");

        talk.offline.handle(new Input.Silence(false), talk.nextTurn());

        assertThat(talk.opened()).hasSize(tickets);
    }
}
