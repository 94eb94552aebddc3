package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The number beside a view is that of its rows. */
@Tag(Tags.SLOW)
class QueueCountIT extends TownStories {

    @ParameterizedTest
    @ValueSource(strings = {"open", "mine", "unassigned"})
    void anEndedTicketCountsWhileItHasARow(String view) throws Exception {
        TestResident.of(program).reports("12号楼1单元下水道堵了");
        TestResident.of(program).says("人工");
        TicketNumber ended = TestResident.of(program).reports("5号楼2单元楼道灯不亮");
        sends("/inbox/tickets/" + ended, "/resolve", "note=换了灯泡");
        program.rows("update ticket set complained_at = now() where number = " + ended);

        Document queue = page("/inbox?view=" + view);

        assertThat(page("/inbox").select("[data-ticket=" + ended + "]")).hasSize(1);
        assertThat(Integer.parseInt(
                        "0" + queue.select("#views [aria-current] small").text()))
                .isEqualTo(queue.select(".entry").size());
    }

    @Test
    void aNotificationLeavesPrivateWordsOut() throws Exception {
        TicketNumber noise = TestResident.of(program).reports("5号楼3单元楼上半夜拖椅子，吵得睡不着");

        assertThat(clerk.get("/inbox/tickets/" + noise + "/headline").body())
                .contains("噪音", "5号楼3单元")
                .doesNotContain("椅子");
    }

    @Test
    void aWaitingResidentsNotificationSaysWhatAndWhere() throws Exception {
        TestResident waiting = livingAt("5号楼2单元301");
        waiting.says("人工");
        waiting.says("有件事想当面跟你们说说");

        assertThat(clerk.get("/inbox/residents/" + idOf(waiting) + "/headline").body())
                .contains("what", "5号楼2单元")
                .doesNotContain("\"what\":\"\"");
    }
}
