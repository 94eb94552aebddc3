package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.at;
import static org.bandeng.support.SampleTown.placeId;

import org.bandeng.community.ResidentId;
import org.bandeng.support.SampleTown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketTest {

    private static final Assignment DUE_AT_NOON =
            new Assignment(Level.COMPOUND, "幸福物业", null, null, at("11-23 12:00"), null);

    private final Ticket ticket = SampleTown.complaint(TicketStatus.DISPATCHED, DUE_AT_NOON, false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A座 | A座501 | 幸福里A座
            2单元 | 三栋二门五楼王家 | 幸福里3号楼2单元
                | 建设路8号501 | ''
            """)
    void onlyTheReporterSeesTheirDoorNumber(String where, String typed, String forNeighbours) {
        Ticket located = ticket.withPlace(placeId(where), typed);

        assertThat(located.asSeenBy(ticket.resident(), DIRECTORY).placeText()).isEqualTo(typed);
        assertThat(located.asSeenBy(new ResidentId(2), DIRECTORY).placeText()).isEqualTo(forNeighbours);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ACCEPTED | 11-23 12:00 | false
            ACCEPTED | 11-23 12:01 | true
            RESOLVED | 11-23 12:01 | false
            """)
    void onlyUnfinishedWorkBecomesOverdue(TicketStatus status, String now, boolean overdue) {
        assertThat(SampleTown.complaint(status, DUE_AT_NOON, false).isOverdue(at(now)))
                .isEqualTo(overdue);
    }

    @Test
    void theSummaryTakesOnlyAdditionsThatFit() {
        assertThat(ticket.appendToSummary(" 半夜也吵 ")
                        .appendToSummary(" ")
                        .appendToSummary("吵".repeat(Ticket.MAX_SUMMARY_LENGTH))
                        .summary())
                .isEqualTo("楼上太吵；半夜也吵");
    }
}
