package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clerk adds a caller's report to the open ticket about the same problem. */
@Tag(Tags.SLOW)
class JoinedReportsIT extends CompanyStories {

    private static final String LAMP = "石油北苑3号楼2单元楼道灯坏了";

    @ParameterizedTest
    @CsvSource(textBlock = """
            石油北苑3号楼2单元楼道灯不亮了, '',                  true
            楼道里的灯坏了,                 石油北苑3号楼2单元,  true
            3号楼2单元楼道灯坏了,           '',                  true
            金水湾3号楼2单元楼道灯坏了,     '',                  false
            石油北苑3号楼1单元楼道灯坏了,   '',                  false
            石油北苑3号楼2单元电梯有异响,   '',                  false
            楼道灯坏了,                     '',                  false
            """)
    void onlyTheSameProblemAtTheSamePlaceIsOffered(String words, String place, boolean offered) throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);

        assertThat(offers(clerk, words, place)).isEqualTo(offered ? List.of(lamp.toString()) : List.of());
    }

    @Test
    void anEndedTicketIsNeitherOfferedNorJoined() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);
        wangFang.does(TicketAction.WITHDRAW, lamp, "不用办了");

        assertThat(offers(clerk, LAMP, "")).isEmpty();
        assertThat(joins(clerk, LAMP, lamp).body()).contains("那一单刚刚结束");
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
    }

    @Test
    void theRepairerHearsOfTheReportAndGetsNoSecondJob() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);
        hears(electricianZhu, "编号 " + lamp);

        assertThat(joins(company, "楼道灯不亮，老人不敢下楼", lamp).headers().firstValue("location"))
                .contains("/inbox/tickets/" + lamp);

        hears(electricianZhu, "老人不敢下楼");
        assertThat(heard(electricianZhu, "offered")).hasSize(1);
        assertThat(
                        program.rows(
                                "select notice, content from message where notice <> '' and ticket_id = (select id from ticket where status = 'merged') and resident_id in (select resident_id from staff)"))
                .isEmpty();
        assertThat(program.value("select name from resident r join ticket_follower f on f.resident_id = r.id"))
                .isEqualTo("吴奶奶");
        assertThat(shown(company, "/inbox/tickets/" + lamp).text()).contains("老人不敢下楼", "办结后请回个电话");
    }

    @Test
    void aDangerGetsATicketOfItsOwn() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);

        joins(clerk, "石油北苑3号楼2单元楼道着火了", lamp);

        assertThat(program.rows("select 1 from ticket where open and urgent and number <> " + lamp))
                .hasSize(1);
    }

    @Test
    void theCompanyNeitherSeesNorGetsAComplaint() throws Exception {
        String words = "我要投诉石油北苑的物业，保安态度太差了";
        TicketNumber complaint = TestResident.of(program).reports("石油北苑3号楼，" + words);
        TicketNumber lamp = TestResident.of(program).reports(LAMP);

        assertThat(offers(community, words, "石油北苑3号楼")).containsExactly(complaint.toString());
        assertThat(offers(company, words, "石油北苑3号楼")).isEmpty();
        assertThat(company.get("/inbox/tickets/" + lamp + "/others").body()).doesNotContain(complaint.toString());
        assertThat(company.get("/inbox/tickets/" + lamp + "/merge-preview?other=" + complaint)
                        .body())
                .doesNotContain("投诉");
        assertThat(joins(company, words, complaint).statusCode()).isEqualTo(200);
        assertThat(joins(community, words, lamp).statusCode()).isEqualTo(200);
        assertThat(program.rows("select 1 from ticket")).hasSize(2);
    }

    @Test
    void aReportThatIsKeptFromTheCompanyIsNotJoinedToItsTicket() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);
        Map<String, String> fields = Map.of("words", "灯坏了，我一个人住害怕", "category", "other", "join", lamp.toString());

        assertThat(community
                        .submit(shown(community, "/inbox/report"), "/inbox/report", fields)
                        .body())
                .contains("没有并进去");
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
    }

    @Test
    void aReportForTodayRaisesTheTicketAndCallsNobodyAboutItself() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports(LAMP);
        hears(electricianZhu, "编号 " + lamp);

        joins(clerk, "整个单元的楼道灯全不亮，漆黑一片", lamp);

        assertThat(ticket(lamp).isForToday()).isTrue();
        assertThat(shown(clerk, "/inbox/tickets/" + lamp).select(".history-who").eachText())
                .contains("自动")
                .doesNotContain("邻居");
        hears(electricianZhu, "当天");
        String duplicate = program.value("select number from ticket where status = 'merged'")
                .toString();
        await().until(() -> program.rows("select 1 from delivery where status in ('pending', 'sending')")
                .isEmpty());
        assertThat(List.of(managerHan, guardZhang, secretaryFeng, convenor))
                .flatMap(each -> heard(each, ""))
                .noneMatch(text -> text.contains("编号 " + duplicate));
    }

    private static List<String> offers(Clerk who, String words, String place) throws Exception {
        String token = shown(who, "/inbox/report").select("[name=_csrf]").val();
        return Jsoup.parse(who.post("/inbox/report-duplicates", Map.of("_csrf", token, "words", words, "place", place))
                        .body())
                .select("[name=join]")
                .eachAttr("value");
    }

    private static HttpResponse<String> joins(Clerk who, String words, TicketNumber ticket) throws Exception {
        return who.submit(
                shown(who, "/inbox/report"),
                "/inbox/report",
                Map.of("words", words, "name", "吴奶奶", "phone", "13900001111", "join", ticket.toString()));
    }
}
