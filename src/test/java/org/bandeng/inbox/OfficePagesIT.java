package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Finding one's way: tiles, tabs, counts and help. Also merging from the list and the domain file of 企业微信. */
@Tag(Tags.SLOW)
class OfficePagesIT {

    private final TestProgram program = TestEnvironment.program();
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void logIn() throws Exception {
        TestEnvironment.weChat().works();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    private Document page(String address) throws Exception {
        var answer = clerk.get(address);
        assertThat(answer.statusCode()).as(address).isEqualTo(200);
        return Jsoup.parse(answer.body());
    }

    private Elements chapters() throws Exception {
        Elements chapters = new Elements();
        for (String chapter : page("/inbox/manual").select("main h2 a").eachAttr("href")) {
            chapters.add(page(chapter));
        }
        return chapters;
    }

    private void assertLeadsSomewhere(String link) throws Exception {
        String[] parts = link.split("#", 2);
        Document target = page(parts[0]);
        if (parts.length > 1) {
            assertThat(target.getElementById(parts[1])).as(link).isNotNull();
        }
    }

    @Test
    void everyTileLeadsToItsHelpAndTheManualLeadsBack() throws Exception {
        for (String tile : page("/inbox/settings").select(".settings a").eachAttr("href")) {
            Document settings = page(tile);
            String help = settings.select("#help").attr("href");
            assertThat(settings.select(".sidebar [aria-current]").attr("href")).isEqualTo(tile);
            assertThat(help).as(tile).doesNotEndWith("#daily");
            assertLeadsSomewhere(help);
        }
        for (String link : Set.copyOf(chapters().select("main a").eachAttr("href"))) {
            assertLeadsSomewhere(link);
        }
        assertThat(page("/inbox/faq/unanswered").select("main h2").eachText()).startsWith("没答上的问题");
    }

    @Test
    void everyAnchorAndPictureOfTheManualExists() throws Exception {
        Document manual = page("/inbox/manual");
        List<String> ids = manual.select("[id]").eachAttr("id");

        assertThat(ids)
                .doesNotHaveDuplicates()
                .contains("daily", "phone-report", "merge", "leave", "move-car", "erase", "system")
                .contains("opening", "people", "routing", "register")
                .contains("notices", "topics", "figures", "answers", "scripts");
        assertThat(chapters().select("main").text()).doesNotContainPattern("\\.yaml|/inbox");
        assertThat(chapters().select("main img").eachAttr("src"))
                .isNotEmpty()
                .allSatisfy(picture -> assertThat(clerk.get(picture).headers().firstValue("content-type"))
                        .contains("image/png"));
    }

    @Test
    void tickedRowsAreMergedIntoTheMostPressing() throws Exception {
        TicketNumber first = TestResident.of(program).reports("9号楼1单元楼道灯坏了");
        TicketNumber second = TestResident.of(program).reports("9号楼2单元电梯总是抖");
        Document inbox = page("/inbox");
        assertThat(inbox.select("#views a[href$=open]").text()).containsPattern("待办 [1-9]");
        String form = "_csrf=%s&command=merge&words=&number=%s"
                .formatted(URLEncoder.encode(inbox.select("#bulk [name=_csrf]").val(), StandardCharsets.UTF_8), second);
        assertThat(clerk.postForm("/inbox/bulk/preview", form).body()).contains("至少要勾两张");
        Document preview = Jsoup.parse(
                clerk.postForm("/inbox/bulk/preview", form + "&number=" + first).body());
        assertThat(preview.text()).contains("→ " + second, "是不是同一件事");

        assertThat(clerk.submit(preview, "/inbox/bulk", Map.of()).body()).contains("办了 1 条");

        assertThat(program.value("select status from ticket where number = " + first))
                .isEqualTo("merged");
    }

    @Test
    void anOpenTopicIsCounted() throws Exception {
        int before = Integer.parseInt("0" + page("/inbox/topics/count").text());
        clerk.fillIn(page("/inbox/topics"), "/inbox/topics/closed", "title=空调滴水", "parties=楼上\n楼下");
        assertThat(page("/inbox/topics/count").text()).isEqualTo(String.valueOf(before + 1));
    }

    @Test
    void theFileOfWeComIsServedWithoutALogin() throws Exception {
        String step = "/inbox/setup/wecom";
        clerk.upload(page(step), step + "/verification", "file", Map.of("WW_verify_Zx81 (1).txt", "Zx81"));

        Clerk anybody = new Clerk(program);
        assertThat(anybody.get(page(step).select("#served").attr("href")).body())
                .isEqualTo("Zx81");
        assertThat(anybody.get("/MP_verify_Zx81.txt").statusCode()).isEqualTo(404);
    }
}
