package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SequencesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # sequence      | saved | replaced | lost  | highest
            ticket_serial   | 115   | 0        | P1D   | 1555
            ticket_serial   | 115   | 0        | PT25H | 1615
            ticket_serial   | 115   | 0        | P7D   | 10195
            ticket_serial   | 115   | 0        | P365D | 61747
            ticket_serial   | 115   | 9000     | P1D   | 9000
            ticket_serial   | 115   | 120      | PT0S  | 120
            topic_id_seq    | 11    | 0        | P1D   | 1451
            resident_id_seq | 21    | 30       | P1D   | 86421
            """)
    void skipsPastWhatMayHaveBeenGivenOut(String name, long saved, long replaced, Duration lost, long highest) {
        assertThat(new Sequences(Map.of(name, saved), Map.of(name, replaced), lost).highest(name))
                .isEqualTo(highest);
    }

    @Test
    void anUnusedSequenceEndsBeforeItsStart() {
        assertThat(Sequences.parse("select setval('ticket_serial', 101, 'f')\nselect setval('place_id_seq', 69, 't')"))
                .isEqualTo(Map.of("ticket_serial", 100L, "place_id_seq", 69L));
    }
}
