package org.bandeng.ticket.issue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingIssuesTest {

    private final PendingIssues pending = new PendingIssues();

    @BeforeEach
    void mergeTwice() {
        pending.add(1, List.of(10L));
        pending.add(2, List.of(20L, 10L));
        pending.add(3, List.of(30L, 20L));
        pending.add(4, List.of(40L));
    }

    @ParameterizedTest
    @CsvSource({"1, , 30", "2, , 30", "4, , 40", "9, 20, 30", "9, 50, 50", "1, 50, 50"})
    void aTicketFollowsEveryMerge(long ticket, Long stored, long issue) {
        assertThat(pending.currentIssue(ticket, stored)).isEqualTo(issue);
    }

    @Test
    void onlyAStoredTicketMergesIssues() {
        assertThat(pending.mergesBy(List.of(3L, 2L, 1L))).containsExactly(List.of(20L, 10L), List.of(30L, 20L));
        assertThat(pending.mergesBy(List.of(1L, 3L))).containsExactly(List.of(30L, 20L));
        assertThat(pending.chosenFor(1)).isEqualTo(10);
    }
}
