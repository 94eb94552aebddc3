package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.support.Browser;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** A clerk's most frequent jobs in a real browser. Each call of {@code click}, {@code press} or {@code sendKeys} is one click. */
@Tag(Tags.BROWSER)
class WorkbenchIT extends TownStories {

    private static Browser desk;

    private final TestResident auntLi = TestResident.of(program);
    private TicketNumber other;
    private TicketNumber number;
    private String row;

    @BeforeAll
    static void logIn() {
        desk = Browser.open(new Dimension(1440, 900));
        desk.go(program.address() + "/inbox").logIn("admin");
        desk.find("#rows");
    }

    @AfterAll
    static void close() {
        desk.close();
    }

    @BeforeEach
    void twoTicketsWait() {
        other = TestResident.of(program).reports("12号楼1单元下水道堵了");
        number = auntLi.reports("5号楼3单元门口垃圾没人清");
        row = "[data-ticket='" + number + "'] ";
        desk.go(program.address() + "/inbox");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(desk.complaints()).isEmpty();
        desk.go("about:blank");
    }

    @Test
    void aCannedAnswerTakesTwoClicks() {
        desk.click(row + "a");
        desk.press("请发张照片");
        hears(auntLi, "方便拍一张照片");
    }

    @Test
    void acceptingAColleaguesTicketAsksFirst() {
        assertThat(desk.find(".entry").getRect().y).isLessThan(300);
        desk.click(row + "button");
        desk.awaitWords("#confirm", "已经派给赵师傅");
        desk.press("确定");
        hears(auntLi, "已接单");
        desk.hover("#help");
        desk.awaitWords(row, "管理员");
    }

    @Test
    void resolvingWithAPhotoTakesThreeClicksAndOpensTheNextTicket(@TempDir Path folder) throws Exception {
        desk.click(row + "[href$=resolve]");
        desk.find("#resolve-form")
                .findElement(By.name("picture"))
                .sendKeys(Files.write(folder.resolve("clean.jpg"), FakeWeChat.JPEG)
                        .toString());
        desk.press("办结");

        hears(auntLi, "已经处理好了");
        desk.awaitWords(".panel-title", other.toString());
        desk.click("#toast button");
        desk.hover("#help");
        desk.awaitWords(row, "已派单");
    }

    @Test
    void assigningTakesTwoClicks() {
        desk.click(row + "[href$=dispatch]");
        desk.click("button[name=assignee][value='" + staffId("陈秀英") + "']");
        hears(stewardChen, "编号 " + number);
    }

    @Test
    void severalTicketsAreAssignedAtOnce() {
        desk.click(row + "input");
        desk.pick("#bulk-to", "赵师傅");
        desk.type("#bulk-words", "顺路");
        desk.press("先看看");
        desk.click("form[action='/inbox/bulk'] button");
        hears(fitterZhao, "编号 " + number);
    }

    @Test
    void theQueueIsClearedByKeyboard() {
        List<TestResident> reporters =
                Stream.generate(() -> TestResident.of(program)).limit(2).toList();
        TicketNumber first = reporters.get(0).reports("7号楼1单元楼道灯坏了");
        TicketNumber second = reporters.get(1).reports("8号楼1单元楼道灯坏了");

        desk.go(program.address() + "/inbox");

        // The blocked drain is for today, so it leads the queue.
        desk.keys("je");
        focused("resolve-note").sendKeys("已经疏通", Keys.chord(Keys.CONTROL, Keys.ENTER));
        desk.awaitWords("#toast", other.toString());
        desk.awaitWords(".panel-title", second.toString());
        for (TicketNumber next : List.of(first, number)) {
            desk.keys("xj");
            desk.awaitWords(".panel-title", next.toString());
        }
        desk.keys("xe");
        focused("bulk-words").sendKeys("换了声控开关");
        desk.photograph("bulk-resolve");
        desk.keys("\n");
        assertThat(desk.awaitWords("main.column", "会办 2 条")).contains("要现场照片");
        desk.photograph("bulk-resolve-preview");
        desk.find("button:focus").sendKeys("\n");
        desk.awaitWords("main.column", "办了 2 条");

        hears(reporters.get(0), "换了声控开关");
        hears(reporters.get(1), "换了声控开关");

        desk.go(program.address() + "/inbox").keys("/声控开关 7号楼");
        await().untilAsserted(() ->
                assertThat(desk.text("#entries")).contains(first.toString()).doesNotContain(second.toString()));
    }

    @Test
    void chatterIsClearedByKeyboard() {
        List<TestResident> writers =
                Stream.generate(() -> TestResident.of(program)).limit(3).toList();
        writers.forEach(each -> each.says("Bonne année à tous"));
        desk.go(program.address() + "/inbox").click("#passed-on");
        await().until(() -> (long) desk.script("return entries.children.length") == 3);

        desk.keys("j");
        desk.find("#hand-back");
        desk.keys("ee");
        desk.awaitWords("#passed-on", "2");
        await().until(() -> desk.address().endsWith("/" + idOf(writers.get(1))));
        desk.keys("xjxe");
        desk.awaitWords("main.column", "会办 2 条");
        desk.photograph("bulk-done");
        desk.find("button:focus").sendKeys("\n");

        desk.awaitWords("main.column", "办了 2 条");
        assertThat(program.rows("select 1 from resident where with_staff_since is not null"))
                .isEmpty();
    }

    @Test
    void noKeyEndsAPossibleDangerUnasked() {
        TestResident.of(program).says("楼下烧烤摊天天冒烟没人管");
        desk.go(program.address() + "/inbox").click("[data-reason=DANGER] a");
        desk.find("#hand-back");

        desk.keys("s");

        desk.awaitWords("#confirm", "人是安全的吗");
    }

    @Test
    void aRowsButtonsShowOnFocusAndOnAPhone() {
        String shown =
                "return document.querySelector(arguments[0] + '.entry-actions').checkVisibility({ visibilityProperty: true })";
        desk.hover("#help");
        assertThat(desk.script(shown, row)).isEqualTo(false);
        try {
            assertThat(desk.resize(Browser.PHONE).script(shown, row)).isEqualTo(true);
            desk.photograph("queue-phone");
        } finally {
            desk.resize(new Dimension(1440, 900));
        }

        desk.keys("jj");

        desk.find(row + ".entry-actions");
    }

    @Test
    void theAnswersAreOnePage() {
        TestResident.of(program).reports("热水卡怎么充值");
        desk.go(program.address() + "/inbox/faq");
        assertThat(desk.text("main > .card")).startsWith("没答上的问题").contains("热水卡");
        desk.photograph("answers-page");

        for (String section : List.of("setup/facts", "documents", "answers")) {
            desk.click("[data-page='" + section + "'] > summary");
            desk.find("[data-page='" + section + "'] .answers-part");
        }

        assertThat(desk.text("[data-page=answers]")).contains("请发张照片");
        desk.photograph("answers-page-open");
    }

    @Test
    void anOpenedFormHasTheCursor() {
        desk.click(row + "a");
        desk.click("#more-resolve summary");
        assertThat(focused("resolve-note").isDisplayed()).isTrue();

        desk.click("[href='/inbox/report']");
        assertThat(focused("words").isDisplayed()).isTrue();
    }

    @Test
    void aCorrectedFlatIsShownAndFound() {
        desk.click(row + "a");
        desk.click("#more-place summary");
        desk.type("#place", "幸福里2号楼2单元601\n");
        desk.awaitWords(row + ".entry-place", "2号楼2单元601");
        assertThat(desk.text(row)).contains("门口垃圾").doesNotContain("5号楼");

        desk.type("#search", "2-2-601");

        await().untilAsserted(() ->
                assertThat(desk.text("#entries")).contains(number.toString()).doesNotContain("下水道", "5号楼"));
    }

    private static WebElement focused(String id) {
        return desk.find("#" + id + ":focus");
    }

    @Test
    void findingByPlaceTakesNoClick() {
        desk.keys("5号楼3单元");
        await().untilAsserted(() ->
                assertThat(desk.text("#entries")).contains(number.toString()).doesNotContain("下水道"));
    }

    @Test
    void aDraftNoteStaysWithItsTicketAndMentionsAColleague() {
        desk.click(row + "a");
        desk.press("内部备注");
        desk.keys("先打电话@王\n");
        desk.click("[data-ticket='" + other + "'] a");
        desk.awaitWords(".panel-title", other.toString());
        assertThat(desk.script("return note.value + reply.value")).isEqualTo("");
        desk.script("history.back()");
        desk.awaitWords(".panel-title", number.toString());
        desk.press("存备注");

        desk.awaitWords(".said-note", "先打电话@王芳");
        await("an empty box").until(() -> desk.script("return note.value + reply.value"), ""::equals);
        assertThat(program.rows("select 1 from message where content like '%先打电话@%' and resident_id = " + idOf(auntLi)))
                .isEmpty();
    }

    @Test
    void thePaletteOpensATicketAndASlashOffersAnswers() {
        desk.find("#search").sendKeys(Keys.chord(Keys.CONTROL, "k"));
        desk.keys("#" + number);
        desk.awaitWords("#suggestions", "垃圾没人清");
        desk.keys("\n");
        desk.type("#reply", "/电话\n");
        desk.press("发送");
        hears(auntLi, "方便留一个电话");
    }

    @Test
    void aPastedScreenshotIsSentButNeverFromANote() {
        String paste = """
                const data = new DataTransfer();
                data.items.add(new File([Uint8Array.from(atob(arguments[1]), c => c.charCodeAt(0))], 'image.jpg', { type: 'image/jpeg' }));
                document.getElementById(arguments[0]).dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
                return document.querySelector('#reply-form [name=picture]').files.length""";
        String picture = Base64.getEncoder().encodeToString(FakeWeChat.JPEG);
        desk.click(row + "a");
        desk.find("#reply");

        assertThat(desk.script(paste, "note", picture)).isEqualTo(0L);
        assertThat(desk.script(paste, "reply", picture)).isEqualTo(1L);
        desk.press("不发这张");
        assertThat(desk.script(paste, "note", picture)).isEqualTo(0L);
        desk.script(paste, "reply", picture);
        desk.find("#reply-form output img");
        desk.press("发送");

        desk.find(".said-staff img");
        await("an empty form")
                .until(() -> desk.script("return document.querySelector('#reply-form output').innerHTML"), ""::equals);
    }

    @Test
    void aFormOutlivesItsLogin() {
        desk.go(program.address() + "/inbox/staff");
        desk.script("document.querySelectorAll('details').forEach(each => { each.open = true; })");
        desk.type("[action='/inbox/staff'] [name=username]", "patient");
        desk.type("[action='/inbox/staff'] [name=name]", "耐心");
        desk.type("[action='/inbox/staff'] [name=password]", Staff.PASSWORD);
        desk.script("""
                performance.now = () => 1e9;
                return fetch('/logout', { method: 'POST', body: new URLSearchParams(new FormData(document.querySelector('[action="/logout"]'))) }).then(() => true)""");

        desk.click("[action='/inbox/staff'][method=post] button");
        desk.awaitWords("#ended", "您写的还在");
        desk.script("""
                const password = arguments[0];
                return fetch('/login').then(page => page.text()).then(page => fetch('/login', { method: 'POST', body: new URLSearchParams({
                  username: 'admin', password, _csrf: new DOMParser().parseFromString(page, 'text/html').querySelector('[name=_csrf]').value }) })).then(() => true)""", Staff.PASSWORD);
        desk.click("[action='/inbox/staff'][method=post] button");

        await("the account")
                .until(() -> !program.rows("select 1 from staff where username = 'patient'")
                        .isEmpty());
    }

    @Test
    void anEmergencySoundsUntilItIsAccepted() {
        desk.keys(" ");
        desk.script(
                "window.tones = 0; const start = OscillatorNode.prototype.start; OscillatorNode.prototype.start = function (at) { tones++; start.call(this, at); }");
        TestResident.of(program).says("6号楼2单元电梯困人了");

        await("two rounds of six tones").until(() -> (long) desk.script("return tones") > 6);
        assertThat(desk.script("return document.title"))
                .asString()
                .as("the emergency and the drain")
                .startsWith("(2) ");
        desk.click("[data-reason=URGENT] button");
        desk.press("确定");
        await("silence").until(() -> desk.text("#alert-emergency").isEmpty());
    }
}
