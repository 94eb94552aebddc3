package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way from a ticket through a topic or a mediation to its rating. */
@Tag(Tags.SLOW)
class ComplaintToResultIT extends TownStories {

    private static final String TOPICS = "/inbox/topics";

    @Test
    void neighboursOnOneTicketProposeATopic() {
        TicketNumber lamp = TestResident.of(program).reports("3号楼2单元楼道灯坏了");
        joins(lamp);
        await().until(() ->
                program.rows("select 1 from ticket where issue_id is null").isEmpty());
        program.bean(TopicSuggestionJob.class).suggest().block();
        assertThat(program.rows("select 1 from topic")).isEmpty();

        joins(lamp);
        program.bean(TopicSuggestionJob.class).suggest().block();
        assertThat(program.value("select ticket_number from topic_report")).isEqualTo(lamp.value());
    }

    private static void joins(TicketNumber lamp) {
        TestResident neighbour = TestResident.of(program);
        neighbour.says("3号楼2单元楼道灯坏了");
        assertThat(neighbour.says("是")).contains(lamp.toString());
    }

    @Test
    void aTicketFillsInTheTopic() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports("3号楼2单元501门口楼道灯坏了，我叫王建国");
        assertThat(page("/inbox/tickets/" + lamp).select("a[href$=#mediate]")).isEmpty();

        String topic = sends(TOPICS + "?tickets=" + lamp, "");

        assertThat(publicText(topic))
                .contains("楼栋议事会 幸福里3号楼2单元 幸福里3号楼2单元照明报修", "反映的 1 件事")
                .doesNotContain("501", "王建国");
        assertThat(page(TOPICS + "?tickets=999999").select("[name=title]").val())
                .isEmpty();
    }

    @Test
    void aDisputeFillsInAMediation() throws Exception {
        TicketNumber noise = TestResident.of(program).reports("3号楼2单元楼上601天天半夜吵得睡不着");
        String form = page("/inbox/tickets/" + noise)
                .select("a[href$=#mediate]")
                .attr("href")
                .replace("#mediate", "");
        assertThat(page(form).select("#new input").eachAttr("value"))
                .contains("幸福里")
                .noneMatch(value -> value.contains("3号楼"));
        assertThat(tries(form, "/closed", "parties=楼上\n楼下", "tickets=999999")).contains("problem=tickets");
        assertThat(program.rows("select 1 from topic")).isEmpty();

        String topic = sends(form, "/closed", "parties=楼上\n楼下");

        assertThat(page(topic).select("#reports").text()).contains("睡不着");
        assertThat(shown(phoneOf(party(topic)), topic.replace("/inbox", "/r")).text())
                .doesNotContain("反映", "睡不着");
    }

    private TestResident party(String topic) throws Exception {
        TestResident party = TestResident.of(program);
        party.event(
                "SCAN",
                "negotiation:0:"
                        + page(topic).select("#parties code").eachText().get(0));
        return party;
    }

    @Test
    void aColleagueFollowsUpWhatOthersOwn() throws Exception {
        String topic = sends(TOPICS, "", "title=长椅换不换", "place=5号楼");
        sends(topic, "/decision", "actionItem0=挨家收钱", "owner0=王建国", "assignee0=" + staffId("赵师傅"));

        assertThat(convenor.says("交办 " + found(topic, "(\\d+)") + " 换木椅，业委会负责，陈秀英跟进"))
                .contains("换木椅（业委会负责，陈秀英跟进，");
        hears(fitterZhao, "王建国负责，请您跟进");
        for (String path : List.of(topic, topic + "/minutes")) {
            assertThat(page(path).text()).containsOnlyOnce("王建国负责，赵师傅跟进");
        }
        for (String path : List.of(topic, "/r/action-items")) {
            assertThat(publicText(path))
                    .containsOnlyOnce("王**")
                    .contains("赵师傅跟进")
                    .doesNotContain("建国");
        }
    }

    @Test
    void aColleagueWithoutALoginMediatesInWeChat() throws Exception {
        String topic = sends(TOPICS, "/closed", "title=空调滴水", "parties=楼上\n楼下");
        String page = topic.replace("/inbox", "/r");
        party(topic).says("跟你们交个底，4200以内都行");
        assertThat(clerk.offered(page(topic), "colleague", "").text()).contains("陈秀英");
        sends(topic, "/colleagues", "colleague=" + staffId("陈秀英"));
        hears(stewardChen, "请您指导一次调解");
        sends(topic, "/meeting", "meetingAt=" + today() + "T19:00", "venue=警务室");
        hears(stewardChen, "警务室");

        assertThat(stewardChen.says("协商")).contains("空调滴水");
        assertThat(program.bean(ParticipantRepository.class)
                        .isInClosedTopic(new ResidentId(Long.parseLong(idOf(stewardChen))))
                        .block())
                .isTrue();
        stewardChen.says("我建议两家各让一步");
        assertThat(page(topic).text()).contains("陈秀英 我建议两家各让一步");
        assertThat(shown(phoneOf(stewardChen), page).text()).doesNotContain("4200");
        assertThat(phoneOf(fitterZhao).get(page).statusCode()).isEqualTo(404);

        sends(topic, "/terms", "terms=楼上接一根排水管");
        sends(topic, "/terms/signed");
        sends(topic, "/terms/signed");
        hears(stewardChen, "各方都确认了");
        assertThat(page(topic).select("main section").eachAttr("id"))
                .startsWith("decision")
                .doesNotHaveDuplicates();
        program.bean(StaffRepository.class)
                .deactivate(new StaffId(Long.parseLong(staffId("陈秀英"))))
                .block();
        assertThat(phoneOf(stewardChen).get(page).statusCode()).isEqualTo(404);
    }

    @Test
    void aReporterRatesTheResultOnce() throws Exception {
        TestResident reporter = livingAt("3号楼2单元501");
        TestResident earlier = livingAt("3号楼1单元101");
        TicketNumber lamp = reporter.reports("3号楼2单元楼道灯坏了");
        TicketNumber patched = earlier.reports("3号楼1单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, patched, "");
        wangFang.does(TicketAction.RESOLVE, patched, "先换了灯泡");
        hears(earlier, "先换了灯泡");
        earlier.says("3");
        aMomentPasses();
        String topic = sends(TOPICS, "", "title=换不换声控灯", "place=3号楼", "tickets=" + lamp + " " + patched);
        String page = topic.replace("/inbox", "/r");
        sends(topic, "/decision", "rule=全换成声控灯");
        assertThat(page(topic).select("main section").eachAttr("id")).startsWith("decision", "result");
        assertThat(page(page).select("main").text()).startsWith("决定 全换成声控灯");
        hears(reporter, "议定了");

        sends(topic, "/result", "result=都换好了", "solved=" + lamp);

        assertThat(hears(earlier, "有结果了"))
                .as("she has rated only a repair before the decision")
                .contains("办得怎么样");
        hears(reporter, "有结果了");
        assertThat(program.rows(
                        "select 1 from message where notice = 'topic-carried-out' and resident_id = " + idOf(reporter)))
                .isEmpty();
        reporter.says("5");
        earlier.says("4");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.CLOSED);
        Document own = shown(phoneOf(reporter), page);
        assertThat(own.text()).contains("居民评分 4.5", "您评了 5 分").doesNotContain("办得怎么样");
        var phone = phoneOf(reporter);
        phone.fillIn(shown(phone, own.select("a:contains(改一下)").attr("href")), page, "score=4");
        assertThat(page(topic).text()).contains("居民评分 4.0");
    }
}
