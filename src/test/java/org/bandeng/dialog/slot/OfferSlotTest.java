package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import java.util.List;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.slot.SlotType.ParseContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OfferSlotTest {

    private static final SlotType TICKET = SlotType.plain("ticket");
    private static final ParseContext TWO_TICKETS = new ParseContext(
            0, List.of(new Candidate("1031", "道路排水"), new Candidate("1024", "楼道照明")), Answer.NOTHING, true);

    @Test
    void numbersReferToTheDisplayedOrder() {
        assertThat(TICKET.options(TWO_TICKETS).keySet()).containsExactly("1031", "1024");
        assertThat(answerOf(parse(TICKET, "2", TWO_TICKETS)).value()).isEqualTo("1024");
    }

    @ParameterizedTest
    @ValueSource(strings = {"都不是", "哪件都不是", "都不对啊", "两个都不是"})
    void rejectingEveryTicketSkipsTheQuestion(String words) {
        assertThat(parse(TICKET, words, TWO_TICKETS)).isEqualTo(SlotMatch.SKIPPED);
    }

    @Test
    void aTicketThatWasNotOfferedIsRejected() {
        assertThat(parse(TICKET, "1025", TWO_TICKETS)).isEqualTo(SlotMatch.NONE);
    }
}
