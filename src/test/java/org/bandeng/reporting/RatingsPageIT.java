package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The head of the office reads what residents have said. */
@Tag(Tags.SLOW)
class RatingsPageIT extends FigureStories {

    private static final String RATINGS = "/inbox/figures/ratings";

    private final TestResident unhappy = livingAt("5号楼2单元201");
    private TicketNumber leak;
    private TicketNumber lamp;

    @BeforeEach
    void threeRepairsAreDone() {
        leak = repaired(unhappy, "5号楼2单元201厨房水龙头滴水");
        unhappy.says("1分，还在滴，打13812345678找我");
        TestResident content = TestResident.of(program);
        lamp = repaired(content, "7号楼1单元楼道灯坏了");
        content.says("4分，师傅很客气");
        repaired(TestResident.of(program), "8号楼1单元楼道灯坏了");
    }

    private static TicketNumber repaired(TestResident resident, String words) {
        TicketNumber number = resident.reports(words);
        accepts("赵师傅", number);
        resolves("赵师傅", number, "修好了" + number);
        hears(resident, "修好了" + number);
        aMomentPasses();
        return number;
    }

    @Test
    void aLowMarkShowsWhatCameOfIt() throws Exception {
        Document first = page(RATINGS);
        assertThat(List.of("满意率", "评价率", "其中低分或说没办好", "最后转为满意"))
                .map(name -> tile(first, name).text())
                .containsExactly("50% 1/2", "67% 2/3", "1", "0% 0/1");
        assertThat(first.select("#spread li").eachText()).containsExactly("5 分 0", "4 分 1", "3 分 0", "2 分 0", "1 分 1");
        assertThat(first.select("#trend li").text()).endsWith("50% 1/2");
        assertThat(first.select(".ratings .is-low").text())
                .contains("1 分", "还在滴", leak.toString(), "赵师傅办的", "重新打开", "现在：已派单");

        clock.goOn(Duration.ofMinutes(5));
        accepts("陈秀英", leak);
        resolves("陈秀英", leak, "换了龙头");
        hears(unhappy, "换了龙头");
        assertThat(page(RATINGS).select(".sequel").text()).contains("陈秀英再次办结", "没有再评");
        unhappy.says("5");

        Document later = page(RATINGS);
        assertThat(later.select(".sequel").text()).endsWith("后来评了 5 分");
        assertThat(tile(later, "最后转为满意").text()).isEqualTo("100% 1/1");
        assertThat(page("/inbox/figures/week?of=" + today()).text()).contains("居民有 1 人次，其中 1 人次");
    }

    @Test
    void aResidentWhoOnlySaysNotFixedIsHeard() throws Exception {
        TestResident angry = TestResident.of(program);
        repaired(angry, "9号楼1单元楼道灯坏了");

        assertThat(angry.says("没修好，师傅根本没来")).contains("重新打开");

        Document page = page(RATINGS + "?mark=unsatisfied");
        assertThat(page.selectFirst(".ratings li").text()).contains("说没办好", "师傅根本没来", "楼道灯坏了", "重新打开");
        assertThat(List.of("满意率", "评价率", "最后转为满意"))
                .map(name -> tile(page, name).text())
                .containsExactly("50% 1/2", "75% 3/4", "0% 0/2");
        assertThat(page(page.select("a:containsOwn(本月)").attr("href")).select(".ratings li"))
                .hasSize(2);
    }

    @Test
    void aLowMarkStaysWhenItsTicketIsWithdrawn() throws Exception {
        wangFang.does(TicketAction.WITHDRAW, leak, "居民自己换了");

        assertThat(tile(page("/inbox/figures"), "满意率").text()).isEqualTo("50% 1/2");
        assertThat(page(RATINGS).select(".sequel").text()).contains("已撤回");
    }

    @Test
    void theListAndItsExportFollowTheFilter() throws Exception {
        Map<String, List<TicketNumber>> filters = Map.of(
                "mark=4",
                List.of(lamp),
                "mark=low",
                List.of(leak),
                "mark=remarked&category=" + URLEncoder.encode("照明报修", StandardCharsets.UTF_8),
                List.of(lamp),
                "mark=rated&category=&person=" + staffId("赵师傅"),
                List.of(lamp, leak),
                "person=" + staffId("陈秀英"),
                List.of(),
                "until=" + today().minusDays(1),
                List.of());
        for (Map.Entry<String, List<TicketNumber>> filter : filters.entrySet()) {
            Document page = page(RATINGS + "?" + filter.getKey());
            List<String> expected =
                    filter.getValue().stream().map(TicketNumber::toString).toList();

            assertThat(page.select(".ratings a").eachText()).as(filter.getKey()).isEqualTo(expected);
            assertThat(clerk.get(page.select("a:containsOwn(CSV)").attr("href"))
                            .body()
                            .lines()
                            .skip(1))
                    .map(line -> line.substring(0, line.indexOf(',')))
                    .isEqualTo(expected);
        }
        try (ReadableWorkbook book =
                new ReadableWorkbook(new ByteArrayInputStream(clerk.download(RATINGS + ".xlsx?mark=4")))) {
            assertThat(book.getFirstSheet().read().get(1).stream().map(Cell::getText))
                    .contains("4", "师傅很客气", "赵师傅");
        }
        assertThat(page("/inbox/audit").text()).contains("导出 居民评价");
    }

    @Test
    void nobodyLearnsMoreThanTheTicketShowsThem() throws Exception {
        Clerk viewer = colleague(StaffMember.Role.VIEWER, "幸福里5号楼");

        for (String path : List.of(RATINGS, RATINGS + ".csv")) {
            assertThat(Jsoup.parse(viewer.get(path).body()).text())
                    .contains("还在滴", "幸福里5号楼2单元")
                    .doesNotContain("13812345678", "2单元201", "师傅很客气", "7号楼");
            assertThat(clerk.get(path).body()).doesNotContain("2单元201", "居民 " + idOf(unhappy));
        }
        assertThat(tile(shown(viewer, RATINGS), "满意率").text()).isEqualTo("0% 0/1");
    }

    @Test
    void aViewerReadsNoRemarkOnAConfidentialTicket() throws Exception {
        ConfidentialScript noise = new ConfidentialScript(program);
        try (noise) {
            TestResident resident = TestResident.of(program);
            repaired(resident, "9号楼1单元楼上半夜噪音太大");
            resident.says("5分，老孙家终于安静了");

            assertThat(page(RATINGS).text()).contains("老孙家");
            assertThat(colleague(StaffMember.Role.VIEWER).get(RATINGS + ".csv").body())
                    .contains("噪音")
                    .doesNotContain("老孙家");
        }
    }
}
