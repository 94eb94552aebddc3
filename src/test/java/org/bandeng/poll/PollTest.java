package org.bandeng.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollTest {

    @Test
    void aSingleChoiceReplacesTheEarlierVote() {
        assertThat(poll(false, false).apply(List.of(3), List.of(1))).containsExactly(3);
    }

    @Test
    void aMultipleChoiceKeepsUnmentionedOptions() {
        assertThat(poll(true, false).apply(List.of(2, -3), List.of(1, 3))).containsExactly(1, 2);
    }

    @Test
    void repeatedAndUnknownOptionsAddNoVotes() {
        assertThat(poll(true, false).apply(List.of(0, 2, 2, 4), List.of(2))).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 11-23 17:59 | true
            false | 11-23 18:00 | false
            true  | 11-23 17:59 | false
            """)
    void votingEndsAtTheDeadlineOrOnClosing(boolean closed, String now, boolean open) {
        assertThat(poll(false, closed).isOpen(at(now))).isEqualTo(open);
    }

    private static Poll poll(boolean multiple, boolean closed) {
        return new Poll(
                1,
                1,
                null,
                List.of(),
                "空地做什么？",
                List.of("花园", "车棚", "球场"),
                multiple,
                Poll.Audience.HOMES,
                false,
                30,
                50,
                50,
                at("11-23 18:00"),
                closed);
    }
}
