package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.issue.TicketSubjects.Subject;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketTimes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which tickets a report may show as cases and as repeated problems. */
class ReportTicketsTest {

    @ParameterizedTest
    @CsvSource({
        "lighting, false,  , 2, 1",
        "lighting, false, 4, 2, 1",
        "lighting, false, 3, 0, 1",
        "lighting, true,   , 0, 1",
        "noise,    false, 5, 0, 1",
        "emergency, false, 5, 0, 1",
        "water-power-gas-heating, false, 5, 0, 1",
        "praise,   true,   , 0, 0",
        "secret,   false, 5, 0, 0"
    })
    void twoTicketsAtOneDoorAreShownOnlyWhereTheyFit(
            String category, boolean open, Integer mark, int cases, int repeated) {
        TicketTimes ticket = new TicketTimes(
                new TicketNumber(1029),
                category,
                category,
                SampleTown.placeId("2单元"),
                Instant.EPOCH,
                null,
                Instant.EPOCH,
                open,
                mark);
        List<TicketTimes> both = List.of(ticket, ticket);
        ReportTickets tickets =
                new ReportTickets(both, both, new Selection.Withheld(Set.of("secret"), Set.of()), SampleTown.DIRECTORY);

        assertThat(tickets.possibleCases()).hasSize(cases);
        assertThat(tickets.repeated(Map.of(ticket.number(), new Subject("", 1))))
                .hasSize(repeated);
    }
}
