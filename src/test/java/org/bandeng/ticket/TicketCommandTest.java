package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.community.StaffId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketCommandTest {

    private static final Actor WANG = Actor.staff(new StaffId(5));

    @Test
    void aNoteCannotCarryALink() {
        assertThat(TicketCommand.fixed(WANG, "<a href=\"https://evil.example\">修好了</a>")
                        .note())
                .isEqualTo("修好了");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NOTE | @李师傅 请看 | false | true
            RESOLVE | ＠李师傅 修好了 | false | true
            NOTE | @李师傅 请看 | true | false
            DISPATCH | @李师傅 请看 | false | false
            NOTE | 请发到 wuye@example.org | false | false
            """)
    void detectsMentionsThatResidentsWouldRead(TicketAction action, String note, boolean isPrivate, boolean detected) {
        assertThat(TicketCommand.of(action, WANG, note).withPrivate(isPrivate).mentionsToResidents())
                .isEqualTo(detected);
    }

    @Test
    void residentsMayTypeAnAtSign() {
        assertThat(TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, "@物业 快来").mentionsToResidents())
                .isFalse();
    }
}
