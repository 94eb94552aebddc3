package org.bandeng.ticket.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TicketCursorTest {

    @Test
    void aCursorKeepsMicrosecondsThroughItsUrl() {
        TicketCursor cursor = new TicketCursor(true, at("11-23 09:00:00.123456"), new TicketId(42));

        assertThat(TicketCursor.parse(cursor.toString())).contains(cursor);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1-5", "2-5-7", "1--5-7", "1-5-7 or 1=1", "1-5-9999999999999999999"})
    void aMalformedCursorIsIgnored(String text) {
        assertThat(TicketCursor.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ACCEPTED | 11-23 12:00 | true  | true  | 11-23 12:00
            ACCEPTED | 11-23 12:00 | false | true  | 11-23 09:00
            CLOSED   |             | true  | false | 11-23 09:00
            """)
    void followsTheSortOrderOfTheList(TicketStatus status, String due, boolean byDeadline, boolean first, String time) {
        Ticket urgent =
                SampleTown.complaint(status, new Assignment(Level.COMPOUND, "物业", null, null, at(due), at(due)), true);

        assertThat(TicketCursor.after(urgent, byDeadline)).isEqualTo(new TicketCursor(first, at(time), urgent.id()));
    }
}
