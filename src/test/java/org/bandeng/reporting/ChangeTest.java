package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            SATISFIED, 18, 20, 16, 20, BETTER
            SATISFIED, 16, 20, 17, 20, WORSE
            SATISFIED, 84, 100, 80, 100, NONE
            SATISFIED, 9,  9,  5,  20, NONE
            SATISFIED, 10, 20, 0,  0,  NONE
            DONE,      10, 20, 20, 20, NONE
            """)
    void aRateNeedsEnoughCasesAndFivePoints(
            Rate rate, double part, double whole, double partBefore, double wholeBefore, Change change) {
        Totals now = new Totals(Map.of(rate.part(), part, rate.whole()[0], whole));
        Totals before = new Totals(Map.of(rate.part(), partBefore, rate.whole()[0], wholeBefore));

        assertThat(Change.of(rate, now, before)).isEqualTo(change);
    }

    @ParameterizedTest
    @CsvSource({"60, 90, 10, BETTER", "90, 60, 10, WORSE", "70, 60, 10, NONE", "90, 60, 9, NONE"})
    void aShorterTimeIsBetter(double minutes, double minutesBefore, double cases, Change change) {
        Totals now = new Totals(Map.of(Figure.UNTIL_RESOLVED, minutes * 60, Figure.FINISHED, cases));
        Totals before = new Totals(Map.of(Figure.UNTIL_RESOLVED, minutesBefore * 60, Figure.FINISHED, cases));

        assertThat(Change.of(Figure.UNTIL_RESOLVED, now, before)).isEqualTo(change);
    }
}
