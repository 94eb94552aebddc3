package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.api.ApiClient;
import org.bandeng.community.StaffMember;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Notices, lists and exports tell what staff and residents have really done. */
@Tag(Tags.SLOW)
class TrueRecordsIT extends TownStories {

    private static final String LAMP = "3号楼2单元楼道灯坏了";

    private final TestResident auntLi = TestResident.of(program);

    @Test
    void theTemplateOfAnAdditionQuotesTheNewWords() throws Exception {
        clock.goOn(Duration.ofDays(3));
        auntLi.reports("3号楼2单元501我家马桶漏水");

        auntLi.says("不对，是洗手池漏水");

        await().untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", fitterZhao.openId()))
                .anyMatch(sent -> sent.toString().contains("居民补充：不对，是洗手池漏水")));
        assertThat(page("/inbox?view=all").select(".entry-title").text())
                .contains("洗手池漏水")
                .doesNotContain("马桶");
    }

    @ParameterizedTest
    @CsvSource({
        "3号楼楼顶有人违章搭建, 赵师傅, 幸福里物业服务中心",
        "5号楼1单元楼上半夜太吵, 赵师傅, 幸福里物业服务中心",
        "3号楼2单元楼道灯坏了,  小林,   社区服务中心",
        "3号楼楼顶有人违章搭建, 王芳,   社区服务中心"
    })
    void aTicketGoesToTheOfficeOfItsNewAssignee(String report, String assignee, String office) throws Exception {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("more.csv", "name,role,scope\n小林,社工,幸福里\n")))
                .block();
        linked("小林");
        TicketNumber number = auntLi.reports(report);
        Ticket before = ticket(number);

        sends(path(number), "/dispatch", "assignee=" + staffId(assignee));

        assertThat(hears(auntLi, assignee)).contains("已派给" + office);
        assertThat(ticket(number).assignment().resolveBy())
                .isEqualTo(before.assignment().resolveBy());
    }

    @ParameterizedTest
    @CsvSource({"楼道灯也不亮了, lighting", "门口的垃圾也没人收, sanitation", "楼道里还有很浓的煤气味, emergency"})
    void aSplitIsClassifiedByItsWords(String words, String category) throws Exception {
        TicketNumber first = auntLi.reports("3号楼2单元下水道堵了");

        sends(path(first), "/split", "words=" + words);

        assertThat(program.value("select category from ticket where number <> " + first))
                .isEqualTo(category);
    }

    @ParameterizedTest
    @ValueSource(strings = {"师傅什么时候来", "什么时候来修？要钱吗"})
    void aQuestionRestoresADiscardedTicketAndOpensNoOther(String question) throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        sends(path(number), "/discard");

        assertThat(auntLi.says(question)).containsOnlyOnce("接单");

        assertThat(ticket(number).status().isOpen()).isTrue();
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"查进度 %s", "查进度%s", "%s进度", "编号%s怎么样了？"})
    void aQuestionByNumberIsAnsweredAndNotAdded(String question) {
        TicketNumber number = auntLi.reports(LAMP);

        assertThat(auntLi.says(question.formatted(number))).contains("等待接单");

        assertThat(ticket(number).summary()).isEqualTo(LAMP);
    }

    @Test
    void theSearchFindsAGistThatStaffWrote() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);

        sends(path(number), "/gist", "gist=声控开关失灵");

        assertThat(page("/inbox?view=all&text=声控+3号楼").select(".entry-title").text())
                .startsWith("声控开关失灵");
    }

    @Test
    void aGistFollowsTheTextAfterACorrectedPlace() throws Exception {
        TicketNumber number = auntLi.reports("东门的路灯不亮了");
        sends(path(number), "/place", "place=幸福里5号楼");

        sends(path(number), "/summary", "words=灯杆歪了要倒");

        assertThat(page("/inbox").select(".entry-title").text()).startsWith("灯杆歪了");
    }

    @Test
    void resolvingInBulkEndsNoWait() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        clerk.fillIn(page(path(number)), "/inbox/residents/" + idOf(auntLi) + "/messages", "text=收到");
        aMomentPasses();
        auntLi.says("那我明天要不要在家等着");
        String csrf = page("/inbox").select("[name=_csrf]").val();

        Document preview = Jsoup.parse(clerk.post(
                        "/inbox/bulk/preview",
                        Map.of("_csrf", csrf, "command", "resolve", "words", "换了灯泡", "number", number.toString()))
                .body());
        clerk.submit(preview, "/inbox/bulk", Map.of());

        assertThat(ticket(number).status().isOpen()).isFalse();
        assertThat(page("/inbox").select("[data-reason=WAITING]").text()).contains("在家等着");
    }

    @Test
    void exportAndApiTellADiscardFromAWithdrawal() throws Exception {
        TicketNumber discarded = auntLi.reports(LAMP);
        sends(path(discarded), "/discard");
        TestResident uncleWang = TestResident.of(program);
        TicketNumber withdrawn = uncleWang.reports("6号楼1单元下水道堵了");
        uncleWang.says("撤回 " + withdrawn);
        ApiClient api = ApiClient.as(program, StaffMember.Role.VIEWER);

        List<String> lines =
                clerk.get("/inbox/tickets.csv?view=all").body().lines().toList();

        assertThat(lines.get(0)).endsWith(",评分对应的办理人,摘要,作废,报价（元）,报价内容,报价答复,收款（元）");
        assertThat(lines).anyMatch(line -> line.startsWith(discarded + ",已撤回,") && line.endsWith(",楼道灯坏了,作废,,,,"));
        assertThat(lines).anyMatch(line -> line.startsWith(withdrawn + ",已撤回,") && line.endsWith(",下水道堵了,,,,,"));
        assertThat(api.get("/tickets/" + discarded).body().toString())
                .contains("\"status\":\"withdrawn\"", "\"gist\":\"楼道灯坏了\"", "\"discarded\":true");
        assertThat(api.get("/tickets/" + withdrawn).body().toString())
                .contains("\"status\":\"withdrawn\"", "\"discarded\":false");
    }

    @Test
    void aColleagueAppearsByNameAndNotByTheirCode() throws Exception {
        fitterZhao.says("人工");
        wangFang.registersFor(stewardChen.openId(), "lighting", "3号楼2单元", "楼道灯坏了");

        assertThat(page("/inbox").select("#queue").text())
                .contains("赵师傅", "陈秀英")
                .doesNotContain("绑定");
        for (String path : List.of("/inbox", "/inbox/residents", "/inbox/residents/" + idOf(fitterZhao))) {
            assertThat(page(path).text()).doesNotContainPattern("居民 [1-9]");
        }
        assertThat(clerk.get("/inbox/tickets.csv").body()).contains("陈秀英").doesNotContainPattern("居民 [1-9]");
    }

    private static String path(TicketNumber number) {
        return "/inbox/tickets/" + number;
    }
}
