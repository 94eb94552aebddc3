package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisitTest {

    @ParameterizedTest
    @CsvSource({
        "ASKED,NO_ANSWER,0,WAITING",
        "WAITING,NO_ANSWER,5,WAITING",
        "WAITING,NO_ANSWER,30,CALL",
        "AGAIN,NO_ANSWER,0,CALL",
        "ASKED,NEITHER,0,ALARM",
        "ASKED,NOT_REACHED,0,ALARM",
        "WAITING,NOT_REACHED,0,ALARM",
        "REACHED,NOT_REACHED,5,ALARM",
        "SEEN,NO_ANSWER,5,CALL",
        "SEEN,NOT_REACHED,30,SEEN",
        "CALL,NOT_REACHED,0,ALARM",
        "ALARM,NO_ANSWER,0,ALARM",
        "ALARM,SEEN,0,SEEN"
    })
    void aFindingDeterminesTheNextVisitStatus(
            Visit.Status before, Visit.Finding finding, int minutes, Visit.Status after) {
        assertThat(new Visit(1, 1, LocalDate.EPOCH, before, Instant.EPOCH)
                        .after(finding, Instant.EPOCH.plus(Duration.ofMinutes(minutes))))
                .isEqualTo(after);
    }
}
