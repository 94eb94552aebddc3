package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.results.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.DisconnectableProxy;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ui.Times;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;
import org.springframework.security.crypto.password.PasswordEncoder;

/**
 * Checks the layout and accessibility of the inbox pages on a PC and a phone, in light and dark themes. With {@code -Dscreens},
 * screenshots go to {@code target/screens}; page sizes and first-paint times go to {@code pages.tsv}.
 */
@Tag(Tags.BROWSER)
class PagesIT {

    private static final Dimension PC = new Dimension(1440, 900);
    private static final Dimension PHONE = new Dimension(390, 844);
    private static final List<String> LAID_OUT_ANEW = List.of("login", "inbox", "ticket", "resident", "staff", "topic");

    private static final Pattern FILE_OR_QUERY = Pattern.compile("\\w\\.(?:yaml|md|csv)\\b|[?&]\\w+=");

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);
    private TicketNumber number;
    private long resident;

    @BeforeEach
    void aMorningInTheOffice() {
        weChat.works();
        number = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.sendsPicture("media-of-the-morning");
        Staff wangFang = Staff.wangFang(program);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.writes(number, "师傅半小时内到。");
        TestResident.of(program).reports("5号楼1单元电梯总是抖");
        TestResident.of(program).says("人工");

        resident = (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'");
        program.rows(
                "insert into canned_answer (title, content) values ('已安排', '您好，编号 {ticket.number} 已经安排师傅。') on conflict do nothing returning id");
    }

    private Map<String, String> pages() throws Exception {
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("inbox", "/inbox");
        pages.put("inbox-filter", "/inbox?view=open&status=accepted");
        pages.put("ticket", "/inbox/tickets/" + number);
        pages.put("resident", "/inbox/residents/" + resident);
        pages.put("report", "/inbox/report");
        pages.put("residents", "/inbox/residents");
        pages.put("issues", "/inbox?view=hot");
        pages.put("figures", "/inbox/figures");
        pages.put("ratings", "/inbox/figures/ratings?mark=asked");
        pages.put("counted", "/inbox/figures/tickets?figure=opened");
        pages.put("week", "/inbox/figures/week");
        pages.put(
                "month", "/inbox/figures/month?of=" + program.bean(Times.class).today());
        pages.put("corrections", "/inbox/corrections");
        pages.put("answers", "/inbox/answers");
        pages.put("hours", "/inbox/hours");
        pages.put("today", "/inbox/today");
        pages.put("routing", "/inbox/routing");
        pages.put("faq", "/inbox/faq");
        pages.put("unanswered", "/inbox/faq/unanswered");
        pages.put("setup-facts", "/inbox/setup/facts");
        pages.put("documents", "/inbox/documents");
        pages.put("staff", "/inbox/staff");
        pages.put("directory", "/inbox/directory");
        pages.put("organisations", "/inbox/organisations");
        pages.put("settings", "/inbox/settings");
        pages.put("manual", "/inbox/manual");
        pages.put("chapter", "/inbox/manual/daily");
        pages.put("announcements", "/inbox/announcements");
        pages.put("dialogs", "/inbox/dialogs");
        pages.put("dialog", "/inbox/dialogs/lighting.yaml");
        pages.put("wechat", "/inbox/wechat");
        pages.put("qr", "/inbox/qr");
        pages.put("portal-notices", "/r/notices");
        pages.put(
                "job",
                program.bean(WorkLinks.class)
                        .linkTo(Staff.wangFang(program).id(), number.value())
                        .block()
                        .replace(TestEnvironment.PUBLIC_URL, ""));
        pages.put("setup", "/inbox/setup");
        List.of("office", "address", "account", "templates", "sandbox", "test", "wecom", "robot", "backup")
                .forEach(step -> pages.put("setup-" + step, "/inbox/setup/" + step));
        pages.put("api", "/inbox/api");
        pages.put("audit", "/inbox/audit");
        pages.put("rules", "/inbox/rules");
        pages.put("topics", "/inbox/topics");
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        Document topics = Jsoup.parse(clerk.get("/inbox/topics").body());
        pages.put(
                "topic",
                clerk.fillIn(
                        topics,
                        "/inbox/topics",
                        "title=夜市这条路怎么修",
                        "place=5号楼",
                        "tickets=" + number,
                        "options=铺沥青\n先补坑",
                        "audience=MEETING"));
        pages.put("minutes", pages.get("topic") + "/minutes");
        String ticket = "/inbox/tickets/" + number;
        clerk.fillIn(Jsoup.parse(clerk.get(ticket).body()), ticket + "/referrals", "party=市政", "request=请修补路面");
        String link = Jsoup.parse(clerk.get(ticket).body())
                .select("#referrals input[readonly]")
                .val();
        pages.put("portal-referral", link.replace(TestEnvironment.PUBLIC_URL, ""));
        pages.putAll(householdPages(clerk));
        pages.put("closed-topic", clerk.fillIn(topics, "/inbox/topics/closed", "title=装修震裂了墙", "parties=楼上\n楼下"));
        pages.put("activities", "/inbox/activities");
        pages.put(
                "activity",
                "/inbox/activities/"
                        + program.value(
                                "insert into activity (kind, title, venue, starts_at, ends_at, slots) values ('duty', '会客厅', '一楼', now(), now(), '{周三}') returning id"));
        Object outage = program.value("""
                insert into activity (kind, utility, title, venue, starts_at, ends_at, status)
                values ('outage', 'water', '停水', '全社区', now() - interval '2 hours', now() - interval '1 hour', 'done') returning id""");
        pages.put("outages", "/inbox/outages");
        pages.put("outage", "/inbox/outages/" + outage);
        pages.put("outage-doors", "/inbox/outages/" + outage + "/doors");
        pages.put("outage-poster", "/r/outages/" + outage);
        pages.put("volunteers", "/inbox/volunteers");
        pages.put("visits", "/inbox/visits");
        pages.put("account", "/inbox/account");
        pages.put("second-factor", "/inbox/account/second-factor");
        return pages;
    }

    private Map<String, String> householdPages(Clerk clerk) throws Exception {
        Document preview = Jsoup.parse(clerk.upload(
                        Jsoup.parse(clerk.get("/inbox/households").body()),
                        "/inbox/households/upload",
                        "file",
                        Map.of("住户.csv", "住址,姓名,电话,标签\n幸福里3号楼2单元501,李桂兰,13800000001,独居\n"))
                .body());
        // Other tests share the application, and their residents vote from any room.
        clerk.fillIn(preview, "/inbox/households/import", "partial=true");
        Object building = program.value("select parent_id from place where id = (select min(door_id) from flat)");
        return Map.of(
                "register", "/inbox/households",
                "places", "/inbox/directory/places",
                "place", "/inbox/directory/places/" + building,
                "building", "/inbox/buildings/" + building,
                "flat", "/inbox/flats/" + program.value("select min(id) from flat"));
    }

    @Test
    void everyPageIsAccessibleAndFitsTheScreen() throws Exception {
        Map<String, String> pages = pages();
        Map<String, String> found = new TreeMap<>();
        List<String> weights = new ArrayList<>(List.of("page\tscreen\tfirst contentful paint, ms\tkB\trequests"));
        for (Dimension screen : List.of(PC, PHONE)) {
            try (Browser browser = Browser.open(screen)) {
                browser.go(program.address() + "/login");
                look(browser, "login", screen, found, weights);
                browser.logIn("admin");
                browser.find("main.workbench");
                pages.forEach((name, address) -> {
                    boolean loadedOnPhone = LAID_OUT_ANEW.contains(name) || Boolean.getBoolean("screens");
                    if (screen.equals(PC) || loadedOnPhone) {
                        browser.go(program.address() + address);
                        look(browser, name, screen, found, weights);
                    }
                    if (screen.equals(PC) && !loadedOnPhone) {
                        // Cheaper than loading the page again.
                        checkWidth(browser.resize(PHONE), name, PHONE, found);
                        browser.resize(PC);
                    }
                });
                if (screen.equals(PC)) {
                    browser.script("localStorage.setItem('theme', 'dark')");
                    for (String name : List.of("inbox", "ticket", "figures", "staff", "dialog")) {
                        browser.go(program.address() + pages.get(name));
                        look(browser, name + "-dark", screen, found, weights);
                    }
                }
            }
        }
        Browser.keep("pages.tsv", String.join("\n", weights) + "\n");

        assertThat(found).isEmpty();
    }

    @Test
    void thePreviewOfAnImportIsAccessibleAndFitsTheScreen(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("楼栋表.csv"), """
                楼栋明细表,,,,,
                序号,小区,楼栋,单元,物业公司,楼栋长
                1,幸福里,,,新物业,
                2,翠竹苑,7#,一,翠竹物业,王　芳
                3,,7栋,2,翠竹物业,李明
                合计,,1,2,,
                """);
        Map<String, String> found = new TreeMap<>();
        for (Dimension screen : List.of(PC, PHONE)) {
            try (Browser browser = Browser.open(screen)) {
                browser.go(program.address() + "/login");
                browser.logIn("admin");
                browser.find("main.workbench");
                browser.go(program.address() + "/inbox/directory");
                browser.click("#import > summary");
                browser.find("#files").sendKeys(file.toString());
                browser.script("document.querySelector('#files').form.submit()");
                browser.find(".changes");
                browser.script("document.querySelector('.import-preview details').open = true");
                look(browser, "directory-preview", screen, found, new ArrayList<>());
            }
        }

        assertThat(found).isEmpty();
    }

    private static void look(
            Browser browser, String name, Dimension screen, Map<String, String> found, List<String> weights) {
        browser.find("main");
        if (browser.text("body").contains("??")) {
            found.put(name, "a text is missing");
        }
        if (FILE_OR_QUERY.matcher(browser.text("body")).find()) {
            found.put(name, "shows a file name or a query string");
        }
        browser.photograph(name + "-" + screen.width);
        weights.add("%s\t%d\t%s".formatted(name, screen.width, browser.weight()));
        // On a phone, accessibility is checked only for pages with a different layout.
        boolean another = screen.equals(PC) || LAID_OUT_ANEW.contains(name);
        List<Rule> violations = another ? browser.seriousViolations() : List.of();
        violations.forEach(rule -> found.put(
                name + "-" + screen.width + " " + rule.getId(),
                rule.getNodes().stream()
                        .limit(4)
                        .map(node -> node.getTarget() + " " + node.getHtml())
                        .collect(Collectors.joining(" | "))));
        checkWidth(browser, name, screen, found);
        browser.complaints().forEach(line -> found.put(name + "-" + screen.width + " console", line));
    }

    private static void checkWidth(Browser browser, String name, Dimension screen, Map<String, String> found) {
        long overflow = browser.overflow();
        if (overflow > 1) {
            found.put(name + "-" + screen.width + " too wide", overflow + " pixels");
        }
    }

    @Test
    void twoClerksAtOneTicketSeeEachOther() throws Exception {
        StaffRepository accounts = program.bean(StaffRepository.class);
        String username = "zhou" + System.nanoTime();
        StaffMember zhou = accounts.add(
                        username,
                        "周明",
                        StaffMember.Role.HANDLER,
                        program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(zhou.id(), List.of())
                        .block())
                .isEmpty();
        try (Browser first = Browser.open(PC);
                Browser second = Browser.open(PC)) {
            first.go(program.address() + "/inbox/tickets/" + number).logIn("admin");
            first.find("#reply");
            second.go(program.address() + "/inbox/tickets/" + number).logIn(username);
            second.awaitWords("#here", "管理员也在看");

            first.type("#reply", "师傅");
            second.awaitWords("#here", "管理员正在回复");
        }
    }

    @Test
    void aRejectedTopicFormKeepsItsText() throws Exception {
        try (Browser desk = Browser.open(PC)) {
            desk.go(program.address() + "/inbox/topics").logIn("admin");
            desk.click("#new > summary");
            desk.fill("#new [name=title]", "换水管");
            desk.fill("#new [name=place]", "月亮上");
            desk.script("document.querySelector('#new form').requestSubmit()");

            desk.awaitWords("#new [role=alert]", "从提示里选");
            assertThat(desk.script("return document.querySelector('#new [name=title]').value"))
                    .isEqualTo("换水管");
        }
    }

    @Test
    void aClerkOpensATicketAndDraftsAReplyByKeyboard() throws Exception {
        try (Browser desk = Browser.open(PC)) {
            desk.go(program.address() + "/inbox?text=" + number).logIn("admin");
            desk.awaitWords("#rows", number.toString());
            desk.keys("j");
            desk.keys("\n");
            desk.awaitWords("#panel", "工单 " + number);
            desk.keys("r");
            desk.keys("马上");
            assertThat(desk.script("return document.activeElement.id")).isEqualTo("reply");
            await("the draft")
                    .until(() -> program.value("select count(*) from reply_draft where content = '马上'")
                            .equals(1L));
            desk.go(program.address() + "/inbox/tickets/" + number);
            assertThat(desk.script("return document.getElementById('reply').value"))
                    .isEqualTo("马上");
            desk.keys("?");
            desk.awaitWords("#keys", "回到列表");
            desk.photograph("keys");
        }
    }

    @Test
    void aLostConnectionLosesNothing() throws Exception {
        try (DisconnectableProxy cable = new DisconnectableProxy(program);
                Browser desk = Browser.open(PC)) {
            desk.go(cable.address() + "/inbox?view=all&category=lighting").logIn("admin");
            desk.awaitWords("#rows", number.toString());
            desk.go(cable.address() + "/inbox/tickets/" + number);
            desk.awaitWords("#rows", number.toString());
            desk.script("window.sameWindow = true");

            cable.pullOut();
            desk.awaitWords("#lost", "连接断了");
            desk.photograph("lost");
            String meanwhile = TestResident.of(program).reports("6号楼2单元楼道灯坏了").toString();
            desk.fill("#reply", "写到一半");
            desk.press("发送");
            assertThat(desk.script("return document.getElementById('reply').value"))
                    .as("a form that is sent now stays as it is")
                    .isEqualTo("写到一半");

            cable.putIn();
            desk.awaitWords("#rows", meanwhile);
            await("the warning").until(() -> desk.text("#lost").isEmpty());
            assertThat(desk.script("return window.sameWindow"))
                    .as("without reloading")
                    .isEqualTo(true);
        }
    }

    @Test
    void picturesOpenOnThePageOneAfterTheOther() throws Exception {
        auntLi.sendsPicture("media-of-the-evening");
        await("both pictures")
                .until(() -> program.value(
                                "select count(*) from media where status = 'stored' and resident_id = " + resident)
                        .equals(2L));
        try (Browser desk = Browser.open(PC)) {
            desk.go(program.address() + "/inbox/tickets/" + number).logIn("admin");
            desk.awaitPicture("#thread a[data-photo] img");

            desk.click("#thread a[data-photo]");
            desk.awaitPicture("#photo-image");
            desk.awaitWords("[data-photo-count]", "/ 2");
            Object first = desk.script("return document.getElementById('photo-image').src");
            desk.photograph("photo");
            desk.press("下一张");
            assertThat(desk.script("return document.getElementById('photo-image').src"))
                    .isNotEqualTo(first);
            desk.press("转一转");
            assertThat(desk.script("return document.getElementById('photo-image').className"))
                    .isEqualTo("turned-1");
            desk.press("关上");
            assertThat(desk.script("return document.getElementById('photo').open"))
                    .isEqualTo(false);
            assertThat(desk.address()).endsWith("/inbox/tickets/" + number);
        }
    }
}
