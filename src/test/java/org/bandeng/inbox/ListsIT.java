package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.inbox.web.QueueController;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ticket lists: paging, search from one character up, export, and filtering by assignee. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class ListsIT {

    private static final int TICKETS = 230;

    private TestProgram program;
    private Clerk clerk;
    private Staff wangFang;
    private TicketNumber lift;

    @BeforeAll
    void thereAreManyTickets() throws Exception {
        TestEnvironment.weChat().works();
        program = TestEnvironment.program();
        TestResident auntLi = TestResident.of(program);
        auntLi.says("你好");
        wangFang = Staff.wangFang(program);
        lift = wangFang.registersFor(auntLi.openId(), "elevator", "2号楼3单元", "=HYPERLINK(\"http://evil\") 电梯停在7楼");
        for (int i = 1; i < TICKETS; i++) {
            wangFang.registersFor(auntLi.openId(), "lighting", "3号楼2单元", "楼道灯坏了");
        }
        clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
    }

    private Document list(String query) throws Exception {
        return Jsoup.parse(clerk.get("/inbox" + query).body());
    }

    @Test
    void pagingShowsEveryTicketExactlyOnce() throws Exception {
        List<String> numbers = new ArrayList<>();
        String query = "?view=all";
        int pages = 0;
        while (!query.isEmpty()) {
            Document page = list(query);
            pages++;
            numbers.addAll(page.select("li[data-ticket]").eachAttr("data-ticket"));
            Element next = page.selectFirst("#more");
            query = next == null ? "" : URI.create(next.attr("href")).toString().replace("/inbox", "");
        }

        assertThat(list(list("").select("#more").attr("href").replace("/inbox", ""))
                        .select(".entry"))
                .as("the queue grows")
                .hasSize(2 * QueueController.ROWS);
        assertThat(pages).isEqualTo(8);
        assertThat(numbers).hasSize(TICKETS).doesNotHaveDuplicates();
        assertThat(list(query = "?view=open").select(".list-end").text())
                .contains("Excel", "CSV")
                .doesNotContain("回到最前");
    }

    @ParameterizedTest
    @CsvSource({
        "梯, 1",
        "电梯, 1",
        "2号楼 电梯, 1",
        "停在7楼, 1",
        "灯, 30",
        "灯亮, 0",
        "'2号楼 灯', 0",
        "HYPERLINK(, 1",
        "'%', 0",
        "'''', 0"
    })
    void searchFindsSingleCharacters(String words, int found) throws Exception {
        Document page = list("?text=" + URLEncoder.encode(words, StandardCharsets.UTF_8));

        assertThat(page.select("li[data-ticket]")).hasSize(found);
    }

    @Test
    void aNumberIsFoundByItsDigits() throws Exception {
        assertThat(list("?text=" + lift).select("li[data-ticket]").eachAttr("data-ticket"))
                .contains(lift.toString());
    }

    @Test
    void aListIsExportedWithItsFilters() throws Exception {
        HttpResponse<String> csv = clerk.get("/inbox/tickets.csv?category=elevator");

        assertThat(csv.headers().firstValue("content-disposition")).contains("attachment; filename=\"tickets.csv\"");
        assertThat(csv.body().lines()).hasSize(2);
        assertThat(csv.body())
                .startsWith("\uFEFF编号,状态,结果,类别,地点")
                .contains(lift + ",已派单,,电梯故障,幸福里2号楼3单元")
                .as("nothing that somebody wrote is taken for a formula")
                .contains("'=HYPERLINK");
        assertThat(clerk.get("/inbox/tickets.csv").body().lines()).hasSize(TICKETS + 1);
    }

    @Test
    void aWorkbookHasTheSameRows() throws Exception {
        byte[] bytes = clerk.download("/inbox/tickets.xlsx?category=elevator");

        Path file = Files.write(TestEnvironment.temporary().resolve("tickets.xlsx"), bytes);
        StringBuilder texts = new StringBuilder();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                texts.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(Parser.unescapeEntities(texts.toString(), false))
                .contains("编号", lift.toString(), "电梯停在7楼")
                .doesNotContain("<f>", "楼道灯坏了");
    }

    @Test
    void openTicketsAreFilteredByAssignee() throws Exception {
        wangFang.does(TicketAction.ACCEPT, lift, "");

        assertThat(list("?view=open&order=due&person=" + wangFang.id().value())
                        .select(".entry")
                        .eachAttr("data-ticket"))
                .containsExactly(lift.toString());
    }
}
