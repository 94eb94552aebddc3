package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the bot cannot answer goes to the right office, and its answer serves the next resident. */
@Tag(Tags.SLOW)
class EnquiriesIT extends TownStories {

    private static final String LIST = "/inbox/faq/unanswered";

    @Test
    void thePropertysBusinessGoesToThePropertyOffice() {
        TestResident asker = TestResident.of(program);

        assertThat(asker.says("物业费发票怎么开")).contains("请物业核实");
        assertThat(new ResidentTickets(program, asker).each("place_id is not null"))
                .containsExactly(true);
        assertThat(TestResident.of(program).says("港澳通行证怎么签注")).contains("社区服务中心");
    }

    @ParameterizedTest
    @CsvSource({
        "充电扣了两次钱, ev-charging, false",
        "停车费重复扣费了, parking, false",
        "地下车库充电桩扣了两次钱还是充不上, ev-charging, true",
        "车库遥控器多少钱一个, policy-question, false",
        "地下车库的地锁坏了换一个多少钱, parking, true"
    })
    void moneyNeedsARepairerOnlyWithAFault(String words, String category, boolean repairer) {
        Ticket ticket = ticket(TestResident.of(program).reports(words));

        assertThat(ticket.category()).isEqualTo(category);
        assertThat(ticket.office()).isEqualTo("幸福里物业服务中心");
        assertThat(ticket.assignee() != null).isEqualTo(repairer);
    }

    @Test
    void theOfficesNoticeReplacesThePackagedEntry() throws Exception {
        String documents = "/inbox/documents";
        String added = clerk.fillIn(page(documents), documents, "title=居民医保缴费通知", "content=缴费方式：携带身份证到社区3号窗口办理。");
        try {
            assertThat(TestResident.of(program).says("新农合怎么交")).contains("3号窗口");
            assertThat(TestResident.of(program).says("今年合作医疗交多少钱")).contains("核实后答复");
        } finally {
            String document = added.replaceFirst("\\?.*", "");
            clerk.submit(page(document), document + "/delete", Map.of());
        }
    }

    @Test
    void oneClickTurnsAReplyIntoAnAnswer() throws Exception {
        TicketNumber first = TestResident.of(program).reports("热水卡怎么充值");
        TestResident.of(program).reports("热水卡在哪充值");
        TestResident.of(program).reports("请问热水卡怎么充值啊");
        TestResident.of(program).reports("公积金怎么提取");
        wangFang.does(TicketAction.ACCEPT, first, "");
        wangFang.does(TicketAction.RESOLVE, first, "到西门的自助机上充。");

        Document page = Jsoup.parse(clerk.get(LIST).body());
        List<String> questions = page.select(".unanswered > summary").eachText();
        assertThat(questions.get(0)).contains("热水卡", "3 人问过");
        assertThat(questions).anyMatch(question -> question.contains("公积金"));

        clerk.fillIn(page, "/inbox/faq/entry");

        assertThat(TestResident.of(program).says("热水卡去哪充")).startsWith("到西门的自助机上充。");
        assertThat(Jsoup.parse(clerk.get(LIST).body()).select("#unanswered").text())
                .doesNotContain("热水卡")
                .contains("公积金");
    }
}
