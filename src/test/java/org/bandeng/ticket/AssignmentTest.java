package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.support.SampleTown.at;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentTest {

    @Test
    void anAssignmentNeedsAResponsibleOffice() {
        assertThatThrownBy(() -> assignment(" ", "11-23 10:00")).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 10:25 | 11-23 10:15
            11-23 10:05 | 11-23 10:05
            """)
    void theNewOfficeGetsTheEarlierDeadline(String fresh, String due) {
        assertThat(assignment("居委会", fresh).noLaterThan(assignment("物业", "11-23 10:15")))
                .isEqualTo(assignment("居委会", due));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-12 18:00 | 11-07 18:00
            11-05 18:00 | 11-04 18:00
            11-03 18:00 |
            """)
    void plannedWorkIsRemindedAboutHalfway(String due, String remind) {
        assertThat(assignment("物业", "11-02 12:00").plannedFor(at(due), at("11-02 10:00")))
                .extracting(Assignment::remindAt, Assignment::dueAt, Assignment::resolveBy)
                .containsExactly(at(remind), at(due), at(due));
    }

    private static Assignment assignment(String office, String due) {
        return new Assignment(Level.COMPOUND, office, null, null, at(due), at(due));
    }
}
