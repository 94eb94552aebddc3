package org.bandeng.knowledge.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.knowledge.reader.PdfSamples;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.spreadsheet.Workbooks;
import org.bandeng.support.Browser;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;

/** An office without a language model keeps documents and adds to its FAQ. */
@Tag(Tags.SLOW)
class DocumentsIT {

    private static final String LIST = "/inbox/documents";
    private static final String FEES = "项目\t人工费\n更换水龙头\t20元\n疏通马桶\t50元";

    private final TestProgram program = TestEnvironment.program();
    private final String faqBefore = faq();
    private final TestResident auntLi = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void aClerkIsAtHerDesk() throws Exception {
        TestEnvironment.weChat().works();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @AfterEach
    void nothingIsKept() {
        DocumentService documents = program.bean(DocumentService.class);
        documents.all().concatMap(each -> documents.delete(each.id())).blockLast();
        if (!faq().equals(faqBefore)) {
            restoreFaq();
        }
    }

    @Test
    void reviewedTextIsStoredAsItIs() throws Exception {
        String text = "王**的电话是138****5678。\n周一|周三 上午办理\n周二|周四 下午办理";
        byte[] file = ("<p style='color:red'>" + text.replace("\n", "<p>")).getBytes(UTF_8);
        Document review = Jsoup.parse(clerk.upload(page(LIST), LIST + "/file", "file", Map.of(), Map.of("a.html", file))
                .body());

        String path = target(clerk.submit(review, LIST, Map.of("title", "通知", "content", text)));

        assertThat(page(path).expectFirst("[name=content]").wholeText()).isEqualTo(text);
    }

    @Test
    void aPastedNumberStaysMasked() throws Exception {
        assertThat(page(paste("通知", "**电话**是138****5678。")).text()).contains("电话是138****5678。");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void quotesAPastedTableAndNamesIt() throws Exception {
        paste("户内维修收费表", FEES);

        assertThat(auntLi.says("请问通马桶怎么收费")).contains("疏通马桶人工费50元。", "依据：户内维修收费表");
        assertThat(page(LIST).text()).contains("居民都会看到", "户内维修收费表");
        assertThat(page(LIST + "?question=换水龙头多少钱").select("#try").text()).contains("20元");
    }

    @Test
    void answersFromAnOldWordFile() throws Exception {
        upload(LIST, "便民手册.doc", Files.readAllBytes(Path.of("src/test/resources/documents/files/handbook.doc")), "");

        assertThat(auntLi.says("窗户把手换一个要几块钱")).contains("人工费15元", "依据：便民手册");
        assertThat(TestResident.of(program).says("居住证要什么材料")).contains("1. 身份证", "2. 房产证", "3. 申请书");
    }

    @Test
    @Tag(Tags.BROWSER)
    void staffSeePassagesBesideAnUnansweredQuestion() throws Exception {
        paste("犬类管理须知", "烈性犬和大型犬禁止饲养。\n犬只每年须打疫苗。\n带犬只出门须牵绳。\n犬只粪便须随手清理。");
        String reply = auntLi.says("请问金毛算不算大型犬");
        String ticket = "/inbox/tickets/" + TestResident.numberIn(reply);

        assertThat(reply).doesNotContain("饲养");
        for (String path : List.of(ticket, "/inbox/faq/unanswered")) {
            assertThat(page(path).select(".passages:contains(大型犬) li").eachText())
                    .hasSize(3)
                    .startsWith("烈性犬和大型犬禁止饲养。 依据：犬类管理须知");
        }
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("admin");
            browser.find("main.workbench");
            for (String path : List.of(ticket, "/inbox/faq/unanswered")) {
                for (Dimension screen : List.of(Browser.DESKTOP, Browser.PHONE)) {
                    browser.resize(screen)
                            .go(program.address() + path)
                            .script("document.querySelectorAll('.unanswered').forEach(each => { each.open = true; })");
                    browser.find(".passages");
                    assertThat(browser.overflow()).isZero();
                    assertThat(browser.seriousViolations()).isEmpty();
                    browser.photograph("passages-" + path.split("/", -1)[2] + "-" + screen.getWidth());
                }
            }
        }
    }

    @Test
    void aQuestionBesideAReportGetsPassagesToo() throws Exception {
        paste("保修须知", "公共照明设施的质保期为一年。");
        String ticket = "/inbox/tickets/" + auntLi.reports("3号楼2单元楼道灯坏了");
        assertThat(page(ticket).select(".passages")).isEmpty();

        auntLi.says("换的灯保修多久？");

        assertThat(page(ticket).select(".passages").text()).contains("换的灯保修多久", "质保期为一年");
    }

    @Test
    void showsWhatTheBotWouldSayAfterAnUpload() throws Exception {
        byte[] file = Workbooks.xlsx(book -> Workbooks.sheet(book, "表", "收费项目,收费标准,计费单位", "地下车位,200,元/月", "更换角阀,,"));
        String path = upload(LIST, "收费表.xlsx", file, "");

        assertThat(page(path).select("#samples").text()).contains("地下车位多少钱", "地下车位每月200元。", "依据：收费表");
        assertThat(page(path + "?question=换角阀多少钱").select("#try").text()).contains("没有拿得准");
        assertThat(auntLi.says("地下车位一个月多少钱")).startsWith("地下车位每月200元。");
    }

    @Test
    @Tag(Tags.BROWSER)
    void aDocumentsPageFitsBothScreens() throws Exception {
        String path = upload(
                LIST, "收费通知.pdf", Files.readAllBytes(Path.of("src/test/resources/documents/files/named-font.pdf")), "");
        for (Dimension screen : List.of(Browser.DESKTOP, Browser.PHONE)) {
            try (Browser browser = Browser.open(screen)) {
                browser.go(program.address() + "/login");
                browser.logIn("admin");
                browser.find("main.workbench");
                browser.go(program.address() + path + "?said=saved&question=换插座多少钱");

                assertThat(browser.text("#try")).contains("五孔插座材料费每个6元");
                assertThat(browser.overflow()).isZero();
                assertThat(browser.seriousViolations()).isEmpty();
                browser.photograph("document-" + screen.getWidth());
            }
        }
    }

    @Test
    void aCoveredNumberIsNeverStored() throws Exception {
        String path = upload(LIST, "通知.pdf", PdfSamples.page("TEXT BOX f", ""), "");

        assertThat(page(path).text()).contains("260 yuan").doesNotContain(PdfSamples.NUMBER);
    }

    @Test
    @Tag(Tags.BROWSER)
    void aDoubtfulFileWaitsUntilItIsChecked(@TempDir Path folder) throws Exception {
        Path file = Files.write(folder.resolve("notice.pdf"), PdfSamples.page("0.85 g TEXT", ""));
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("admin");
            browser.find("main.workbench");
            browser.go(program.address() + LIST).click("#upload summary");
            browser.find("#upload").findElement(By.name("file")).sendKeys(file.toString());
            browser.click("#upload button[type=submit]");

            assertThat(browser.awaitWords("#warnings", PdfSamples.NUMBER)).contains("第 1 页");
            assertThat(page(LIST).select("#documents a")).isEmpty();
            for (Dimension screen : List.of(Browser.DESKTOP, Browser.PHONE)) {
                assertThat(browser.resize(screen).overflow()).isZero();
                assertThat(browser.seriousViolations()).isEmpty();
                browser.photograph("document-review-" + screen.getWidth());
            }
            browser.fill("#review textarea", "地下车位每月260元。");
            browser.click("#review button[type=submit]");
            assertThat(browser.awaitWords("#passages", "每月260元")).doesNotContain(PdfSamples.NUMBER);
        }
    }

    @Test
    void aDoubtfulReplacementLeavesTheOldText() throws Exception {
        String path = paste("户内维修收费表", FEES);
        byte[] file = "<p style='color:white'>疏通马桶的人工费是5元。".getBytes(UTF_8);

        HttpResponse<String> review =
                clerk.upload(page(path), path + "/file", "file", Map.of(), Map.of("a.html", file));

        assertThat(Jsoup.parse(review.body()).select("#review form").attr("action"))
                .isEqualTo(path);
        assertThat(auntLi.says("请问通马桶怎么收费")).contains("50元");
    }

    @Test
    void theFeeTableAnswersWhatARepairCostsOnce() throws Exception {
        paste("户内维修收费表", FEES);
        auntLi.reports("3号楼2单元501我家厨房水龙头漏水");

        assertThat(auntLi.says("来人要钱不")).contains("更换水龙头人工费20元", "依据：户内维修收费表");
        assertThat(auntLi.says("收费吗")).contains("费用我说不准", "请物业答复您").doesNotContain("20元");
    }

    @Test
    void aFollowUpIsAnsweredFromADocumentEvenWhileAnEnquiryWaits() throws Exception {
        paste("居住证补充说明", "居住证可以在“浙里办”小程序网上申请。");
        auntLi.says("居住证要什么材料");

        assertThat(auntLi.says("可以网上办吗")).contains("浙里办").doesNotContain("满半年");

        TestResident other = TestResident.of(program);
        paste("食堂", "老年食堂位于8号楼一楼。");
        assertThat(other.says("驾驶证到期去哪里办")).contains("核实");
        assertThat(other.says("请问老年食堂在哪里")).contains("8号楼一楼");
    }

    @Test
    void aReplacedExpiredOrDeletedDocumentIsNotQuoted() throws Exception {
        String path = paste("户内维修收费表", FEES);
        upload(path, "新表.txt", FEES.replace("50", "60").getBytes(Charset.forName("GBK")), "户内维修收费表");
        assertThat(auntLi.says("请问通马桶怎么收费")).contains("60元");

        clerk.submit(page(path), path, Map.of("title", "户内维修收费表", "content", FEES, "until", "2020-01-01"));
        assertThat(page(path).select("h1").text()).contains("已过期");
        assertThat(TestResident.of(program).says("请问通马桶怎么收费")).doesNotContain("0元");

        clerk.submit(page(path), path + "/delete", Map.of());
        assertThat(clerk.get(path).statusCode()).isEqualTo(404);
        assertThat(page("/inbox/audit").text()).contains("改了资料", "户内维修收费表");
    }

    @Test
    void saysWhyAnUploadIsRefused() throws Exception {
        byte[] oldWord = {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0};
        assertThat(page(upload(LIST, "a.doc", oldWord, "")).select("#rejected").text())
                .contains(".docx");
        assertThat(upload(LIST, "a.docx", new byte[10 * 1024 * 1024 + 1], "")).contains("document-too-large");
        upload(LIST, "收费表.txt", FEES.getBytes(UTF_8), "");
        assertThat(paste("收费表", FEES)).contains("document-title-taken");
        for (int i = 0; i < 9; i++) {
            paste("长" + i, "水".repeat(50_000));
        }
        assertThat(paste("太多", "水".repeat(50_000))).contains("documents-full");
    }

    @Test
    void onlyDispatchersChangeWhatTheBotSays() throws Exception {
        program.bean(StaffRepository.class)
                .add("documents-handler", "郑小红", StaffMember.Role.HANDLER, "{noop}" + Staff.PASSWORD)
                .block();
        Clerk handler = new Clerk(program);
        handler.logIn("documents-handler", Staff.PASSWORD);
        String token = Jsoup.parse(handler.get("/inbox/settings").body())
                .selectFirst("[name=_csrf]")
                .val();

        assertThat(handler.get(LIST).statusCode()).isEqualTo(403);
        for (String path : new String[] {
            LIST, LIST + "/1/delete", "/inbox/faq/entry", "/inbox/tickets/1/faq", "/inbox/residents/1/messages/1/faq"
        }) {
            assertThat(handler.post(path, Map.of("_csrf", token)).statusCode()).isEqualTo(403);
        }
    }

    @Test
    void aStaffMessageBecomesAFaqEntryWithOneClick() throws Exception {
        TicketNumber number = TestResident.numberIn(auntLi.says("驾驶证到期去哪里办"));
        Staff.wangFang(program).writes(number, "到车管所换证，带身份证和体检表。");

        assertThat(click("/inbox/tickets/" + number, "#thread").headers().firstValue("Location"))
                .hasValue("/inbox/faq?said=saved");

        assertThat(TestResident.of(program).says("驾驶证到期了去哪里办")).startsWith("到车管所换证");
    }

    @Test
    void anAnswerWithPersonalDataIsShownBeforeItIsSaved() throws Exception {
        TicketNumber number = TestResident.numberIn(auntLi.says("驾驶证到期去哪里办"));
        Staff.wangFang(program).does(TicketAction.ACCEPT, number, "");
        Staff.wangFang(program).explains(number, "到车管所换证，我会打您的电话13800138000。");

        Document review =
                Jsoup.parse(click("/inbox/tickets/" + number, ".history").body());

        assertThat(review.select("[name=questions]").text()).isEqualTo("驾驶证到期去哪里办");
        assertThat(faq()).doesNotContain("车管所");
        clerk.submit(review, "/inbox/faq/entry", Map.of("questions", "驾驶证到期去哪里办", "answer", "到车管所换证。"));
        assertThat(faq()).contains("到车管所换证。");
        assertThat(page("/inbox/tickets/" + number).select("#assistant")).isEmpty();
    }

    private HttpResponse<String> click(String path, String within) throws Exception {
        Document page = page(path);
        return clerk.submit(
                page, page.selectFirst(within + " form[action$=/faq]").attr("action"), Map.of());
    }

    private String faq() {
        return program.bean(PublishedDialogs.class).release().texts().getOrDefault(DialogRelease.OFFICE_FAQ, "");
    }

    private void restoreFaq() {
        program.bean(DialogPublisher.class)
                .publish(
                        DialogRelease.OFFICE_FAQ,
                        DialogFiles.revision(faq()),
                        faqBefore.isEmpty() ? "faq: []\n" : faqBefore,
                        Staff.wangFang(program).id(),
                        "")
                .block();
    }

    /** Returns where the form leads. */
    private String paste(String title, String content) throws Exception {
        return target(clerk.submit(page(LIST), LIST, Map.of("title", title, "content", content)));
    }

    private String upload(String path, String name, byte[] file, String title) throws Exception {
        return target(clerk.upload(page(path), path + "/file", "file", Map.of("title", title), Map.of(name, file)));
    }

    private static String target(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseThrow().replace("?said=saved", "");
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }
}
