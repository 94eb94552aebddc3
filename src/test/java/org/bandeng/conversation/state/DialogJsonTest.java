package org.bandeng.conversation.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.dialog.Variables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DialogJsonTest {

    private static final Candidate GATE = new Candidate("7", "东门");

    private static final PlaceMatch AT_GATE = new PlaceMatch(List.of(GATE), true, true);

    static Stream<Input> inputs() {
        return Stream.of(
                new Input.Words(
                        "东门昨天灯坏了",
                        "1",
                        new MessageAnalysis(
                                AT_GATE,
                                new TimeMatch("2026-11-23", "昨天", true),
                                "lighting",
                                "",
                                List.of(Input.Words.of("垃圾也满了")))),
                new Input.Picture("12"),
                new Input.Position("东门", "112.9,28.2", AT_GATE),
                Input.Event.of("survey", Map.of("ticket.number", "1024")),
                new Input.Outcome(Map.of("ticket.number", "1024"), List.of(GATE)),
                new Input.Silence(true));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void everyKindOfInputCanBeReplayed(Input input) {
        var turn = new DialogJson.TurnInput(List.of(input), new Variables(Map.of("hour", "10"), GATE), "东门");
        assertThat(DialogJson.readTurnInput(DialogJson.write(turn))).isEqualTo(turn);
    }

    @Test
    void readsStatesStoredBeforeFurtherRequestsExisted() {
        assertThat(DialogJson.readState("""
    {"stack": [], "paused": [], "turns": 1, "queued": [{"kind": "words", "text": "灯坏了", "tapped": "", "analysis":
      {"place": {"places": [], "complete": false, "named": false, "wide": false}, "script": "", "alarm": ""}}]}
    """).queued()).containsExactly(Input.Words.of("灯坏了"));
    }
}
