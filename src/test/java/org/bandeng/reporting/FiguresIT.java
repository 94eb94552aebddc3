package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.community.StaffMember;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ui.Times;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The head of the office asks what is overdue and who is slow. */
@Tag(Tags.SLOW)
class FiguresIT extends FigureStories {

    private static final String FIGURES = "/inbox/figures";

    @Test
    void aMissedDeadlineCountsForWhoeverHeldTheTicket() throws Exception {
        TicketNumber slow = TestResident.of(program).reports("1号楼2单元楼道灯坏了");
        accepts("赵师傅", slow);
        passesItsDeadline(slow);
        accepts("管理员", slow);
        Instant second = ticket(slow).dueAt();
        passesItsDeadline(slow);
        accepts("陈秀英", slow);
        TicketNumber quick = TestResident.of(program).reports("4号楼1单元楼道灯坏了");
        accepts("陈秀英", quick);
        assertThat(behind(tile(page(FIGURES), "现在已超时"))).containsExactly(slow.toString());

        clock.goOn(Duration.ofMinutes(20));
        resolves("陈秀英", slow, "换了灯泡");
        resolves("陈秀英", quick, "换了灯泡");

        Document figures = page(FIGURES);
        for (String late : List.of("赵师傅", "管理员")) {
            assertThat(cell(figures, late, "按时率").text()).isEqualTo("0% 0/1");
            assertThat(behind(cell(figures, late, "在手里超时"))).containsExactly(slow.toString());
        }
        assertThat(page(cell(figures, "管理员", "在手里超时").select("a").attr("href"))
                        .select("[data-label=在本人手里超时]")
                        .text())
                .isEqualTo(program.bean(Times.class).show(second));
        assertThat(cell(figures, "陈秀英", "按时率").text()).isEqualTo("100% 2/2");
        assertThat(cell(figures, "陈秀英", "办结用时").text()).isEqualTo("20 分钟");
        assertThat(figures.select("#people tbody th").eachText()).endsWith("陈秀英");
        assertThat(tile(figures, "按时率").text()).isEqualTo("50% 1/2");
        assertThat(tile(figures, "现在已超时").text()).isEqualTo("0");
    }

    @Test
    void theTimeInWhichATicketWasFinishedIsNobodysOwn() throws Exception {
        TicketNumber number = TestResident.of(program).reports("1号楼2单元楼道灯坏了");
        accepts("赵师傅", number);
        resolves("赵师傅", number, "换了灯泡");
        clock.goOn(Duration.ofHours(5));
        wangFang.does(TicketAction.REOPEN, number, "又坏了");
        accepts("赵师傅", number);
        clock.goOn(Duration.ofMinutes(10));
        resolves("赵师傅", number, "换了开关");

        assertThat(cell(page(FIGURES), "赵师傅", "办结用时").text()).isEqualTo("10 分钟");
    }

    @Test
    void workCountsOnTheDayOnWhichItWasDone() throws Exception {
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports("1号楼2单元楼道灯坏了");
        accepts("赵师傅", number);
        String first = FIGURES + "?from=%1$s&until=%1$s".formatted(today());
        clock.goOn(Duration.ofHours(23));
        resolves("赵师傅", number, "换了灯泡");
        hears(resident, "换了灯泡");
        resident.says("5");

        Document cameIn = page(first);
        Document done = page(FIGURES + "?from=" + today());
        assertThat(List.of("新登记", "期内办结", "按时率", "满意率"))
                .map(name -> tile(cameIn, name).text())
                .containsExactly("1", "0", "—", "—");
        assertThat(List.of("新登记", "期内办结", "按时率", "满意率"))
                .map(name -> tile(done, name).text())
                .containsExactly("0", "1", "100% 1/1", "100% 1/1");
        assertThat(behind(tile(done, "期内办结"))).containsExactly(number.toString());
    }

    @Test
    void aPeriodWithoutTicketsHasNoRatesAndNoTimes() throws Exception {
        Document figures = page(FIGURES + "?from=2020-01-01&until=2020-01-31");

        assertThat(List.of("新登记", "期内办结"))
                .map(name -> tile(figures, name).text())
                .containsOnly("0");
        assertThat(List.of("办结率", "按时率", "满意率", "接单用时", "办结用时"))
                .map(name -> tile(figures, name).text())
                .containsOnly("—");
    }

    @Test
    void aRenamedScriptHasOneRow() throws Exception {
        TicketNumber before = TestResident.of(program).reports("1号楼2单元楼道灯坏了");
        retitles("照明报修", "楼道照明");
        try {
            TicketNumber after = TestResident.of(program).reports("4号楼1单元楼道灯坏了");
            for (String path : List.of(FIGURES, FIGURES + "/week?of=" + today())) {
                Document page = page(path);
                assertThat(page.text()).doesNotContain("照明报修");
                assertThat(behind(page.selectFirst("tr:has(th:containsOwn(楼道照明)) td")))
                        .containsExactlyInAnyOrder(before.toString(), after.toString());
            }
        } finally {
            retitles("楼道照明", "照明报修");
        }
    }

    private static void retitles(String old, String title) {
        program.bean(DialogPublisher.class)
                .publish(
                        "lighting.yaml",
                        script -> script.replace("title: " + old, "title: " + title),
                        wangFang.id(),
                        "")
                .block();
    }

    @Test
    void theRepeatedProblemsOfOneBuildingCanBeToldApart() throws Exception {
        TestResident caller = TestResident.of(program);
        caller.says("你好");
        for (String words : List.of("门口的台阶裂了一块", "门禁刷不开了", "信箱的门掉了", "王建国家门口的消音棉脱落了")) {
            wangFang.registersFor(caller.openId(), "facilities", "9号楼1单元", words);
            wangFang.registersFor(caller.openId(), "facilities", "9号楼1单元", words + "，请来看看");
        }
        await("the issues")
                .until(() -> program.rows("select 1 from ticket where issue_id is null and not words_forgotten")
                        .isEmpty());

        Document report = page(FIGURES + "/week?of=" + today());

        assertThat(report.select("tr:contains(件在办) th").eachText())
                .containsExactlyInAnyOrder("公共设施（台阶）", "公共设施（门禁）", "公共设施（信箱）", "公共设施");
        for (Element row : report.select("tr:contains(件在办)")) {
            assertThat(behind(row))
                    .containsExactlyInAnyOrder(
                            row.select("[data-label=工单编号]").text().split(", "));
        }
        assertThat(report.text()).doesNotContain("王建国");
    }

    @Test
    void aListKeepsToItsReadersAreaAndRole() throws Exception {
        TicketNumber own = TestResident.of(program).reports("4号楼1单元楼道灯坏了，电话13812345678");
        TicketNumber other = TestResident.of(program).reports("7号楼1单元楼道灯坏了");

        Document list = shown(colleague(StaffMember.Role.VIEWER, "幸福里4号楼"), FIGURES + "/tickets?figure=opened");

        assertThat(list.select("#tickets").text())
                .contains(own.toString(), "楼道灯坏了")
                .doesNotContain(other.toString(), "13812345678");
        assertThat(list.select("#total").text()).isEqualTo("共 1 件");
    }

    @Test
    void oneEstateHasNothingToCompare() throws Exception {
        TestResident.of(program).reports("4号楼1单元楼道灯坏了");

        for (String path : List.of(FIGURES, FIGURES + "/ratings", FIGURES + "/month?of=" + today())) {
            Document page = page(path);
            assertThat(page.select("#compare, select[name^=com], .picker [name=estate]"))
                    .isEmpty();
            assertThat(page.select("main").text()).doesNotContain("每百户", "排名");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/tickets, 看不懂要列出哪个数字",
        "/tickets?figure=until-accepted, 看不懂要列出哪个数字",
        "/tickets?figure=rated, 看不懂要列出哪个数字",
        "/tickets?figure=opened&from=2026-02-30, 看不懂",
        "/tickets?figure=opened&person=x%00&building=%27&page=-1, 没有符合条件的",
        "?estate=x, 没有这个社区、物业公司或小区",
        "/ratings?company=-, 没有这个社区、物业公司或小区",
        "/week?community=99999999999999999999, 没有这个社区、物业公司或小区",
        "/comparison.xlsx?from=2026-02-30, 看不懂",
        "/ratings?mark=6, 看不懂要列出哪个数字",
        "/ratings?from=2026-02-01&until=2026-01-01, 比结束日期晚",
        "/ratings.csv?from=2001-01-01, 最多统计 10 年"
    })
    void aBadAddressIsExplained(String path, String answer) throws Exception {
        assertThat(clerk.get(FIGURES + path).body()).contains(answer);
    }
}
