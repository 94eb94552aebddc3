package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows, tickets and job notices say what is wrong, and only what is true. */
@Tag(Tags.SLOW)
class TrueRowsIT extends TownStories {

    private static final String LETTER = "尊敬的领导：您好！我是3号楼2单元的业主。楼道灯已经坏了半个月。恳请各位领导百忙之中过问一下。";

    private final TestResident auntLi = TestResident.of(program);

    @Test
    void aRowLeadsWithTheGistWhichStaffCanEdit() throws Exception {
        TicketNumber number = auntLi.reports(LETTER);
        assertThat(row(number).select(".entry-title").text()).startsWith("楼道灯已经坏了半个月");

        sends(path(number), "/gist", "gist=整个单元没灯");
        assertThat(row(number).select(".entry-title").text()).startsWith("整个单元没灯");

        sends(path(number), "/gist", "gist=");
        assertThat(row(number).select(".entry-title").text()).startsWith("楼道灯已经坏了半个月");
    }

    @Test
    void theRepairersTemplateLeadsWithTheGist() {
        clock.goOn(Duration.ofDays(3));

        auntLi.reports(LETTER);

        await().untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", fitterZhao.openId()))
                .anyMatch(sent -> sent.toString().contains("派给您：楼道灯已经坏了半个月")));
    }

    @Test
    void aRowNamesTheAssigneeAndEveryReason() throws Exception {
        TicketNumber number = auntLi.reports("12号楼1单元下水道堵了");
        clerk.fillIn(page(path(number)), "/inbox/residents/" + idOf(auntLi) + "/messages", "text=收到");
        auntLi.says("到底几点来");

        assertThat(row(number).select(".reason").eachText()).containsExactly("当天办", "等待人工");
        assertThat(row(number).select(".entry-state").text()).contains("赵师傅").doesNotContain("管理员");
    }

    @Test
    void aClerkWhoResolvesHasNotAcceptedTheJob() throws Exception {
        String path = path(auntLi.reports("3号楼2单元楼道灯坏了"));

        sends(path, "/resolve", "outcome=fixed", "note=换了灯泡");

        assertThat(page(path).select(".history-what").eachText()).contains("办结").doesNotContain("接单");
    }

    @Test
    void aBuildingIsNotFoundInALongerNumber() throws Exception {
        TicketNumber second = auntLi.reports("2号楼1单元楼道灯坏了");
        TestResident.of(program).reports("12号楼1单元门口垃圾没人清");

        for (String text : List.of("2号楼", "2号楼1单元", "2栋")) {
            assertThat(page("/inbox?text=" + text).select(".entry").eachAttr("data-ticket"))
                    .as(text)
                    .containsExactly(second.toString());
            assertThat(page("/inbox?text=" + text).select(".entry")).as(text).hasSize(1);
        }
    }

    @Test
    void aPatrolsFindingHasItsPhotoAndNobodyToRing() throws Exception {
        program.bean(StaffRepository.class)
                .add("patrol", "巡查员", StaffMember.Role.DISPATCHER, "{noop}" + Staff.PASSWORD)
                .block();
        clerk.logIn("patrol", Staff.PASSWORD);
        String path = clerk.upload(
                        page("/inbox/report"),
                        "/inbox/report",
                        "picture",
                        Map.of("words", "路灯不亮", "category", "lighting", "place", "东门"),
                        Map.of("lamp.jpg", FakeWeChat.JPEG))
                .headers()
                .firstValue("location")
                .orElseThrow();

        assertThat(clerk.get(page(path).select(".pictures img").attr("src")).statusCode())
                .isEqualTo(200);
        sends(path, "/resolve", "outcome=fixed", "note=换了灯泡");
        assertThat(program.rows("select 1 from message where notice = 'resolved'"))
                .isEmpty();
    }

    @Test
    void aCorrectionOfThePlaceReplacesTheOneBefore() throws Exception {
        TicketNumber number = auntLi.reports("2号楼1单元楼道灯坏了");
        auntLi.says("说错了，是3号楼");
        assertThat(ticket(number).summary()).contains("更正：幸福里3号楼");

        sends(path(number), "/place", "place=幸福里5号楼");

        assertThat(ticket(number).summary()).endsWith("；更正：幸福里5号楼").doesNotContain("幸福里3号楼");
        assertThat(row(number).select(".entry-title").text())
                .startsWith("楼道灯坏了")
                .doesNotContain("更正");
    }

    @Test
    void aGistLosesTheFormerPlace() throws Exception {
        TicketNumber number = auntLi.reports("东门的路灯不亮了");

        sends(path(number), "/place", "place=幸福里5号楼");

        assertThat(row(number).select(".entry-title").text()).startsWith("路灯不亮了");
    }

    @Test
    void anAlarmsGistNamesTheDanger() throws Exception {
        auntLi.says("尊敬的物业领导你们好，我是住了十多年的老业主，现在3号楼楼道里有很浓的煤气味");

        assertThat(page("/inbox").select("[data-reason=URGENT] .entry-title").text())
                .contains("煤气味")
                .doesNotContain("领导");
    }

    @Test
    void aSplitKeepsThePhotoButNotTheAlarm() throws Exception {
        TicketNumber alarm = auntLi.reports("6号楼2单元电梯困人了");
        auntLi.sendsPicture("PHOTO");
        await().until(() -> !page(path(alarm)).select(".pictures img").isEmpty());

        String second = sends(path(alarm), "/split", "category=sanitation", "words=门口垃圾没人清");

        assertThat(page(second).select(".panel-title").text()).doesNotContain("紧急");
        assertThat(page(second).select(".pictures img")).hasSize(1);
        assertThat(page(second).select("#thread img")).hasSize(1);
        assertThat(page(path(alarm)).select(".pictures img")).hasSize(1);
    }

    @Test
    void anEnglishWriterIsOfferedEnglishReplies() throws Exception {
        auntLi.says("The light in building 3, unit 2 is broken");

        assertThat(page("/inbox/residents/" + idOf(auntLi))
                        .select("#quick button")
                        .eachAttr("value"))
                .hasSize(3)
                .noneMatch(text -> text.matches(".*\\p{IsHan}.*"));
    }

    @Test
    void routingNamesEveryCategoryInEnglish() throws Exception {
        clerk.get("/language?to=en");

        assertThat(page("/inbox/routing").select("#table-trades .table-cells .cell-kind"))
                .isNotEmpty()
                .noneMatch(cell -> cell.ownText().matches(".*\\p{IsHan}.*"));
    }

    private static String path(TicketNumber number) {
        return "/inbox/tickets/" + number;
    }

    private Element row(TicketNumber number) throws Exception {
        return page("/inbox").expectFirst("[data-ticket=%s]".formatted(number));
    }
}
