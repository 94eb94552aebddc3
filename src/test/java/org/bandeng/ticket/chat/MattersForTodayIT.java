package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ticket gets more pressing, and stays one ticket. */
@Tag(Tags.SLOW)
class MattersForTodayIT extends TownStories {

    @Test
    void laterDetailAndThenADangerRaiseTheSameTicket() {
        TestResident resident = TestResident.of(program);
        TicketNumber number = numberIn(resident.says("6号楼3单元电梯里的风扇不转了"));
        assertThat(ticket(number).countsElapsedTime()).isFalse();

        resident.says("电梯这会儿干脆不走了");
        assertThat(ticket(number).isForToday()).isTrue();

        assertThat(numberIn(resident.says("里面有人被困住了"))).isEqualTo(number);
        assertThat(ticket(number).urgent()).isTrue();
        assertThat(ticket(number).summary()).contains("被困", "风扇");

        assertThat(resident.says("打什么110")).contains("有没有人有危险");
        assertThat(ticket(number).urgent()).isTrue();
        resident.says("没有危险");
        assertThat(ticket(number).isForToday()).isTrue();
    }

    @Test
    void protestRaisesTheTicketAfterAYes() {
        TestResident resident = TestResident.of(program);
        TicketNumber number = numberIn(resident.says("7号楼2单元楼上装修太吵了"));

        assertThat(resident.says("明天接单有什么用")).contains("今天就要人来吗");
        assertThat(ticket(number).isForToday()).isFalse();
        resident.says("要");

        assertThat(ticket(number).isForToday()).isTrue();
        assertThat(ticket(number).proposal()).isNull();
    }

    private static TicketNumber numberIn(String reply) {
        return TicketNumber.parse(found(reply, "编号 ([0-9]+)")).orElseThrow();
    }
}
