package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bare answer belongs to the last question that reached the resident, and a tap to what its id names. */
@Tag(Tags.SLOW)
class LastQuestionIT extends TownStories {

    @ParameterizedTest
    @CsvSource({"2, 1", "2。, 1", "两把, 1", "2把, 1", "没有, 1", "2, 600"})
    void theAnswerToAClerkIsNoRating(String answer, int minutes) throws Exception {
        TestResident li = TestResident.of(program);
        TicketNumber lock = resolved(li, "3号楼2单元的门锁坏了");
        clerkWrites(li, "请问师傅给您留了几把钥匙？");
        clock.goOn(Duration.ofMinutes(minutes));

        assertThat(li.says(answer)).contains("工作人员").doesNotContain("满意", "重新");
        assertThat(ticket(lock).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(scores(li)).isEmpty();
    }

    @Test
    void aRatingInSoManyWordsStillCounts() throws Exception {
        TestResident li = TestResident.of(program);
        resolved(li, "3号楼2单元的门锁坏了");
        clerkWrites(li, "请问师傅给您留了几把钥匙？");

        li.says("5分");

        assertThat(scores(li)).isEqualTo("5");
    }

    @Test
    void aTapOnAnEarlierSurveyRatesNoOtherTicket() {
        TestResident li = TestResident.of(program);
        TicketNumber lamp = resolved(li, "4号楼1单元楼道灯坏了");
        li.taps("rate:" + lamp + ":5", "非常满意");
        clock.goOn(Duration.ofDays(1));
        TicketNumber lock = resolved(li, "4号楼1单元的门锁坏了");

        assertThat(li.taps("rate:" + lamp + ":2", "不满意")).contains("什么也没改");
        assertThat(li.taps("activity-rating:999:2", "不满意")).contains("什么也没改");
        assertThat(scores(li)).isEqualTo("5");
        assertThat(ticket(lock).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    private TicketNumber resolved(TestResident resident, String report) {
        TicketNumber number = resident.reports(report);
        Staff wang = Staff.wangFang(program);
        wang.does(TicketAction.ACCEPT, number, "");
        wang.resolves(number, "修好了" + number);
        hears(resident, "修好了" + number);
        return number;
    }

    private void clerkWrites(TestResident resident, String words) throws Exception {
        clock.goOn(Duration.ofMinutes(1));
        String conversation = "/inbox/residents/" + idOf(resident);
        clerk.fillIn(page(conversation), conversation + "/messages", "text=" + words);
        hears(resident, words);
    }

    private String scores(TestResident resident) {
        return String.valueOf(program.value(
                "select coalesce(string_agg(score::text, ','), '') from survey where resident_id = " + idOf(resident)));
    }
}
