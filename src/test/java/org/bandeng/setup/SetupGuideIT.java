package org.bandeng.setup;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bandeng.account.FirstAccount;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRights;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Dimension;

/** A secretary gets from the first login in a sandbox to a ticket of a real account. The steps build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tags.BROWSER)
class SetupGuideIT {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";
    private static final String TOKEN_API = "/cgi-bin/stable_token";
    private static final String ACCOUNT = "/inbox/setup/account";
    private static final Path DATA = TestEnvironment.temporary();
    private static final Path DIALOGS = ShippedDialogs.withoutStories(TestEnvironment.temporary());

    /** PagesIT checks the accessibility of the other pages. */
    private static final List<String> ONLY_IN_THE_SANDBOX = List.of("account", "template-fields");

    private static Browser desk;
    private static FakeWeChat weChat;
    private static TestProgram program;
    private static Clerk admin;

    @BeforeAll
    static void install() {
        weChat = new FakeWeChat();
        desk = Browser.open(Browser.DESKTOP);
        start();
    }

    private static void start() {
        program = TestProgram.startWithGuide(
                DATA,
                List.of(),
                "--bandeng.admin.initial-password=",
                "--bandeng.dialogs.path=" + DIALOGS,
                "--bandeng.wechat.compatible=true",
                "--bandeng.wechat.api-base-url=" + weChat.address());
        admin = new Clerk(program);
    }

    @AfterAll
    static void stop() {
        desk.close();
        program.close();
        weChat.close();
    }

    @Test
    @Order(1)
    void theGuideOpensAfterTheFirstPasswordIsChanged() throws Exception {
        program.bean(FirstAccount.class).createIfMissing().block();
        String first = Files.readString(DATA.resolve("first-password"));
        assertThat(logIn(admin, first)).isEqualTo("/inbox");
        assertThat(page("/inbox").select("#sandbox a[href=/inbox/setup]")).hasSize(1);
        assertThat(logIn(new Clerk(program), first)).isEqualTo("/inbox");
        assertThat(open())
                .contains("password", "name", "hours", "address", "account", "directory", "stewards", "qr", "test");
        assertThat(connect("wx5823bf96d3bd56c7", "agreed")).contains("先换掉第一次的密码");

        admin.fillIn(
                page("/inbox/account"),
                "/inbox/account",
                "current=" + first,
                "password=" + Staff.PASSWORD,
                "repeated=" + Staff.PASSWORD);
        assertThat(logIn(admin, Staff.PASSWORD)).isEqualTo("/inbox/setup");
        assertThat(logIn(new Clerk(program), Staff.PASSWORD)).isEqualTo("/inbox");
    }

    @Test
    @Order(2)
    void theOfficesOwnWordsReplaceTheExamples() throws Exception {
        SandboxPlay.says(new Clerk(program), "物业的电话是多少", "物业的电话：0551-65550101");
        String office = "/inbox/setup/office";
        assertThat(admin.fillIn(page(office), office, "name=桂花苑社区", "phone=问前台"))
                .isEqualTo(office + "?problem=office-phone&field=phone");

        admin.fillIn(page(office), office, "speaker=both", "name=桂花苑社区", "phone=０５５１-65550123");
        admin.fillIn(page(office), office + "/hours");

        SandboxPlay.says(new Clerk(program), "社区几点上班", "办公时间：周一至周五 9:00");
        SandboxPlay.says(new Clerk(program), "社区电话是多少", "桂花苑社区的电话：0551-65550123");
        assertThat(open())
                .doesNotContain("password", "speaker", "name", "hours")
                .contains("facts");

        String facts = "/inbox/setup/facts";
        admin.fillIn(page(facts), facts, "door-card=门禁卡到东门岗亭办。", "parking-fee=");
        SandboxPlay.says(new Clerk(program), "门禁卡丢了怎么补", "东门岗亭");
        SandboxPlay.says(new Clerk(program), "车位多少钱一个月", "请物业核实");
        assertThat(open()).doesNotContain("facts");
    }

    @Test
    @Order(3)
    void theVerificationFileIsPublic() throws Exception {
        String address = "/inbox/setup/address";
        assertThat(admin.fillIn(page(address), address, "address=bench.example.org"))
                .contains("problem=public-address");
        admin.fillIn(page(address), address, "address=https://Bench.example.org/wechat");
        admin.upload(page(address), address + "/verification", "file", Map.of("MP_verify_Ab3dEfGh.txt", "Ab3dEfGh"));

        assertThat(program.bean(PublicAddress.class).get()).contains("https://bench.example.org");
        assertThat(new Clerk(program).get("/MP_verify_Ab3dEfGh.txt").body()).isEqualTo("Ab3dEfGh");
        assertThat(new Clerk(program).get("/MP_verify_other.txt").statusCode()).isEqualTo(404);
    }

    @Test
    @Order(4)
    void refusedCredentialsChangeNothing() throws Exception {
        SandboxPlay.leaveTraces(program);
        program.rows("insert into topic (forum, title, status, updated_at) values ('community', '试一试', 'open', now())");
        assertThat(page(ACCOUNT).select("[name=entered]")).hasSize(2).noneMatch(answer -> answer.hasAttr("checked"));
        assertThat(connect("gh_1234567890ab", "agreed")).contains("不是 gh_ 开头");
        assertThat(connect(TestEnvironment.APP_ID, "demo")).contains("再勾上");
        weChat.answers(TOKEN_API, 40125, "invalid appsecret");

        assertThat(connect(TestEnvironment.APP_ID, "agreed"))
                .contains("微信说 AppSecret 不对")
                .doesNotContain(SECRET);
        assertThat(new Clerk(program).get("/simulator").statusCode()).isEqualTo(200);
        assertThat(program.value("select count(*) from ticket")).isEqualTo(2L);
    }

    /** PagesIT sees these pages only with an account from the environment, which has no forms. */
    @Test
    @Order(5)
    void theSandboxsPagesFitBothScreens() {
        desk.go(program.address() + "/inbox/setup").logIn("admin");
        desk.find(".setup");
        look("guide");
        for (String step : List.of("office", "address", "account", "sandbox", "test", "wecom", "templates")) {
            desk.go(program.address() + "/inbox/setup/" + step);
            look(step);
        }
        desk.click("#group-work .buttons button");
        desk.awaitWords("main", "每一栏");
        look("template-fields");
        assertThat(desk.complaints()).isEmpty();
    }

    private static void look(String name) {
        assertThat(desk.text("main")).doesNotContain("??");
        for (Dimension screen : List.of(Browser.PHONE, Browser.DESKTOP)) {
            assertThat(desk.resize(screen).script("return document.documentElement.scrollWidth <= " + screen.width))
                    .as(name)
                    .isEqualTo(true);
        }
        if (ONLY_IN_THE_SANDBOX.contains(name)) {
            desk.photograph("first-day-" + name);
            assertThat(desk.seriousViolations())
                    .as(name)
                    .map(rule -> rule.getId() + " " + rule.getNodes().get(0).getHtml())
                    .isEmpty();
        }
    }

    @Test
    @Order(6)
    void theFormKeepsItsSecretsUntilWeChatAgrees() {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(
                        file("places.csv", "compound,building,unit,spot,aliases,office\n桂花苑,1号楼,1单元,,,\n"),
                        file("people.csv", "name,role,scope,rank,duty,code\n吴丽,红管家,桂花苑1号楼,1,,\n")))
                .block();
        weChat.answers(TOKEN_API, 40164, "invalid ip 203.0.113.7 ipv6 ::ffff:203.0.113.7, not in whitelist");
        desk.go(program.address() + ACCOUNT);
        desk.type("[name=app-id]", TestEnvironment.APP_ID);
        desk.type("[name=secret]", SECRET);
        desk.type("[name=token]", TestResident.TOKEN);
        desk.type("[name=aes-key]", TestEnvironment.AES_KEY);
        desk.click("[name=entered][value=on]");
        desk.click("[name=agreed]");
        desk.press("检查并保存");
        desk.awaitWords("#result", "IP 203.0.113.7 加进");
        desk.photograph("setup-account-refused");

        weChat.works();
        desk.press("检查并保存");
        desk.awaitWords("main", "公众号接上了");
        assertThat((String) desk.script("return JSON.stringify(sessionStorage) + document.documentElement.outerHTML"))
                .doesNotContain(SECRET, TestResident.TOKEN, TestEnvironment.AES_KEY);
        assertThat(desk.complaints()).isEmpty();
    }

    @Test
    @Order(7)
    void nothingIsLeftOfTheSandbox() throws Exception {
        for (String path : List.of("/simulator", "/simulator/trace", "/sandbox/connect/oauth2/authorize")) {
            assertThat(new Clerk(program).get(path).statusCode()).as(path).isEqualTo(404);
        }
        for (String table : List.of("resident", "ticket", "message", "topic", "place_qr")) {
            assertThat(program.value("select count(*) from " + table)).as(table).isEqualTo(0L);
        }
        assertThat(program.value("select string_agg(name, ' ' order by id) from place"))
                .isEqualTo("桂花苑 1号楼 1单元");
        assertThat(program.value("select string_agg(name, ' ' order by id) from staff where left_at is null"))
                .as("the account for a demo building would now see everything")
                .isEqualTo("管理员 吴丽");
        assertThat(DATA.resolve("backups/sandbox.zip")).isNotEmptyFile();
        assertThat(program.rows("select detail from audit_entry").toString())
                .contains(TestEnvironment.APP_ID)
                .doesNotContain(SECRET);
        assertThat(page("/inbox/setup/facts").select("textarea").eachText())
                .as("no example outlives the sandbox")
                .containsExactly("门禁卡到东门岗亭办。");
        assertThat(open())
                .contains("callback", "templates", "menu", "bound", "qr")
                .doesNotContain("account", "api", "leftovers");
        assertThat(open()).as("after WeChat has said that there is no menu").doesNotContain("api");
    }

    @Test
    @Order(8)
    void aChosenTemplateIsUsedAtOnce() throws Exception {
        weChat.on(get(urlPathEqualTo("/cgi-bin/template/get_all_private_template"))
                .willReturn(okJson("""
                {"template_list":[{"template_id":"OURS","title":"工单派单通知",
                  "content":"工单内容:{{thing7.DATA}}\\n工单编号:{{character_string3.DATA}}\\n状态:{{phrase5.DATA}}\\n"}]}""")));
        String work = "/inbox/setup/templates/work";
        Document fields =
                Jsoup.parse(admin.submit(page("/inbox/setup/templates"), work + "/fields", Map.of("id", "OURS"))
                        .body());
        assertThat(page("/inbox").select("#missing-templates").text()).contains("派单（给同事）");
        admin.fillIn(fields, work, "text-phrase5=请处理");
        assertThat(page("/inbox").select("#missing-templates").text())
                .contains("请车主挪车")
                .doesNotContain("派单（给同事）");
        assertThat(page("/inbox/setup/templates").select("#group-work").text()).contains("现在用的是“工单派单通知”");

        TestResident steward = TestResident.of(program);
        steward.says("绑定 " + SandboxPlay.codeFor(program, "吴丽"));
        weChat.answersSending(45015, "response out of time limit");
        TicketNumber number = TestResident.of(program).reports("1号楼1单元楼上半夜装修太吵了");

        await().untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", steward.openId())
                        .toString())
                .contains("OURS", "\"character_string3\":{\"value\":\"" + number, "请处理"));
        weChat.works();
    }

    @Test
    @Order(9)
    void aBrokenTemplateFileKeepsTheLastOne() throws Exception {
        Path file = DIALOGS.resolve("templates.yaml");
        String chosen = Files.readString(file);
        Files.writeString(file, chosen.replace("thing7", "thinq7"));
        await().until(() -> program.bean(PublishedDialogs.class).refused() != null);
        assertThat(program.bean(MessageTemplates.class).routesFor("work-offered"))
                .hasSize(1);

        Files.writeString(file, chosen.replace("sandbox-progress", "BY_HAND"));
        Files.writeString(DIALOGS.resolve("menu.yaml"), "menu: [{ name: 找人, click: 人工 }]");
        await().until(() -> program.bean(AccountMenu.class).entries().size() == 1);
        assertThat(program.bean(MessageTemplates.class).routesFor("accepted")).hasSize(1);
    }

    @Test
    @Order(10)
    void theTestMessageReachesTheAdministrator() throws Exception {
        String test = "/inbox/setup/test";
        String code = Jsoup.parse(
                        admin.submit(page(test), test + "/code", Map.of()).body())
                .select(".invitation")
                .text();
        TestResident phone = TestResident.of(program);
        phone.says(code.replaceAll(".*(绑定 [A-Z0-9-]{9}).*", "$1"));

        admin.fillIn(page(test), test);
        admin.fillIn(page("/inbox/qr"), "/inbox/qr");

        weChat.awaitPush(phone.openId(), "这是桂花苑社区发的测试消息");
        await().untilAsserted(() ->
                assertThat(open()).doesNotContain("test", "callback", "qr", "directory", "stewards", "bound"));
    }

    @Test
    @Order(11)
    void aRestartKeepsTheAccountAndItsReplacedToken() throws Exception {
        admin.submit(page(ACCOUNT), ACCOUNT, Map.of("app-id", TestEnvironment.APP_ID, "token", "anotherToken"));
        admin.submit(
                page(ACCOUNT),
                ACCOUNT,
                Map.of("app-id", TestEnvironment.APP_ID, "aes-key", TestEnvironment.PREVIOUS_AES_KEY));
        assertThat(connect("wx0000000000000000", "demo")).contains("和现在接的不一样");
        program.close();
        start();

        assertThat(program.bean(WeChatAccount.class).credentials().tokens())
                .containsExactly("anotherToken", TestResident.TOKEN);
        assertThat(program.bean(WeChatAccount.class).credentials().secret()).isEqualTo(SECRET);
        assertThat(new Clerk(program).get("/simulator").statusCode()).isEqualTo(404);
        assertThat(TestResident.of(program).says("1号楼1单元楼道灯坏了")).contains("桂花苑1号楼1单元");
        assertThat(weChat.postsTo("/cgi-bin/menu/create"))
                .as("only the sandbox gets a menu unasked")
                .isEmpty();
    }

    @Test
    @Order(12)
    void aSubscriptionAccountIsNotAskedForWhatItCannotHave() throws Exception {
        String denied = "{\"errcode\":48001,\"errmsg\":\"api unauthorized\"}";
        String lists = ".*template|/cgi-bin/(menu|media)/get";
        weChat.on(get(urlPathMatching(lists)).willReturn(okJson("{}")));
        weChat.answers("/cgi-bin/message/custom/typing", okJson(denied));
        assertThat(program.bean(AccountRights.class).check().block().denied())
                .as("an account with QR codes is verified")
                .isEmpty();
        weChat.on(get(urlPathMatching(lists)).willReturn(okJson(denied)));
        weChat.answers("/cgi-bin/qrcode/create", okJson(denied));
        assertThat(logIn(admin, Staff.PASSWORD)).isEqualTo("/inbox");

        connect("wx0000000000000000", "agreed");

        assertThat(page(ACCOUNT).select("#rights").text()).contains("没有认证的订阅号");
        assertThat(open())
                .as("links to WeChat belong to one account")
                .contains("bound", "test")
                .doesNotContain("templates", "menu", "qr");
    }

    private static String logIn(Clerk clerk, String password) throws Exception {
        return clerk.logIn("admin", password).headers().firstValue("location").orElseThrow();
    }

    /** Returns the whole page that answers the form. */
    private static String connect(String appId, String box) throws Exception {
        return admin.submit(
                        page(ACCOUNT),
                        ACCOUNT,
                        Map.of("app-id", appId, "secret", SECRET, "token", TestResident.TOKEN, box, "on"))
                .body();
    }

    private static DirectoryImportService.NamedFile file(String name, String text) {
        return new DirectoryImportService.NamedFile(name, text);
    }

    private static List<String> open() throws Exception {
        return page("/inbox/setup").select(".setup-todo, .setup-optional").stream()
                .map(step -> step.id().replace("step-", ""))
                .toList();
    }

    private static Document page(String path) throws Exception {
        Document page = Jsoup.parse(admin.get(path).body());
        assertThat(page.text()).doesNotContain("??");
        return page;
    }

    @Test
    @Order(2)
    void aStartDropsAFirstPasswordThatNoLongerWorks() throws Exception {
        Path file = Files.writeString(DATA.resolve("first-password"), "from-before-a-restore");

        program.bean(FirstAccount.class).createIfMissing().block();

        assertThat(file).doesNotExist();
    }
}
