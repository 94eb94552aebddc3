package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateTest {

    @ParameterizedTest
    @CsvSource({"2, 1, 67% (2/3)", "45, 7, 87% (45/52)", "0, 2, 0% (0/2)", "0, 0, —"})
    void aRateComesWithItsCounts(double onTime, double late, String shown) {
        FigureQuery query = FigureQuery.ofReport(new DateRange(LocalDate.EPOCH, LocalDate.EPOCH));
        Group group = new Group("", query, new Totals(Map.of(Figure.ON_TIME, onTime, Figure.LATE, late)));

        assertThat(group.cell(Rate.ON_TIME).plain()).isEqualTo(shown);
    }
}
