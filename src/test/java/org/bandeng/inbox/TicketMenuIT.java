package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/** A clerk changes a ticket in place and through its menu, in a real browser. */
@Tag(Tags.BROWSER)
class TicketMenuIT extends TownStories {

    private static final Dimension LAPTOP = new Dimension(1366, 768);

    private static Browser desk;

    private final TestResident auntLi = TestResident.of(program);
    private TicketNumber rubbish;

    @BeforeAll
    static void logIn() {
        desk = Browser.open(LAPTOP);
        desk.go(program.address() + "/inbox").logIn("admin");
        desk.find("#rows");
    }

    @AfterAll
    static void close() {
        desk.close();
    }

    @BeforeEach
    void aTicketIsOpen() {
        rubbish = auntLi.reports("5号楼3单元门口垃圾没人清");
        desk.resize(LAPTOP).go(program.address() + "/inbox/tickets/" + rubbish);
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(desk.complaints()).isEmpty();
        desk.go("about:blank");
    }

    @Test
    void reassigningSaysWhyAndAllowsAnybody() {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile(
                        "people.csv", "name,role,scope\n周桂芳,红管家,幸福里1号楼\n马爱华,网格员,幸福里5号楼\n")))
                .block();
        desk.go(program.address() + "/inbox/tickets/" + rubbish);
        assertThat(desk.text("#panel")).contains("在等赵师傅接单", "要附现场照片");

        desk.follow("换人");
        assertThat(desk.text("#more-dispatch .choices"))
                .contains("陈秀英", "管这一片", "马爱华", "收不到通知")
                .doesNotContain("周桂芳");
        desk.photograph("ticket-assignee");
        desk.pick("#dispatch-to", "周桂芳");
        desk.click("[name=picked]");

        desk.awaitWords(".panel-owner", "周桂芳");
        desk.awaitWords("#undelivered", "请打电话");
        desk.follow("换人");
        assertThat(desk.text("#more-dispatch .choices .btn:first-child")).contains("赵师傅", "管这类事");
    }

    @Test
    void priorityAndTagsChangeInPlace() {
        desk.click("#more-priority > summary");
        desk.click("[name=priority][value=high]:is(button)");
        desk.awaitWords(".panel-title", "优先");
        desk.click("#more-tags > summary");
        desk.type("#tags", "独居老人\n");

        desk.awaitWords("#ticket-tags .badge", "独居老人");
    }

    @Test
    void mergingStaysOnOnePage() {
        TicketNumber lamp = TestResident.of(program).reports("7号楼1单元楼道灯坏了");

        choose("和别的单合并");
        desk.type("#merge-with", "7号楼");
        desk.awaitWords("#picker-list", lamp.toString());
        desk.click("#picker-list [role=option]");
        assertThat(desk.awaitWords(".merge-sure", "留下 " + lamp)).contains("垃圾没人清", "楼道灯坏了", "不一样");
        assertThat(desk.seriousViolations()).isEmpty();
        desk.photograph("ticket-merge");
        desk.click("#merge button");

        desk.awaitWords("#panel", rubbish + " 已并入这一单");
    }

    @Test
    void splittingWorksOnAPhone() {
        desk.resize(Browser.PHONE).click("[data-set-pane=panel]");
        desk.photograph("ticket-phone-panel");

        choose("拆出另一件事");
        desk.type("#split-words", "楼道灯也不亮");
        desk.fill("#split-place", "");
        desk.type("#split-place", "8号楼2单元" + Keys.TAB);
        desk.photograph("ticket-phone-split");
        desk.press("拆分");

        await().until(() -> program.rows(
                                "select 1 from ticket where category = 'lighting' and summary = '楼道灯也不亮' and place_text = '幸福里8号楼2单元'")
                        .size()
                == 1);
    }

    @Test
    void aRefusedDialogSaysWhyAndKeepsItsText() {
        choose("给居民发进展");
        desk.type("#progress-note", "@王芳 请你去看看");
        desk.click("#more-progress button");

        desk.awaitWords("#more-progress .dialog-refusal", "@");
        desk.find("#progress-note").sendKeys(Keys.ESCAPE);
        await().until(() -> desk.script("return document.querySelector('#actions [open]')") == null);
        choose("给居民发进展");
        assertThat(desk.find("#progress-note").getDomProperty("value")).isEqualTo("@王芳 请你去看看");
    }

    @Test
    void aDuplicateShowsWhileTypingAndJoinsWithOneClick() {
        desk.click("[href='/inbox/report']");
        desk.type("#words", "5号楼3单元门口的垃圾好几天没人清了");

        desk.awaitWords(".duplicates", rubbish.toString());
        desk.photograph("report-duplicates");
        desk.press("是这件，并进去");

        desk.awaitWords("#panel", "已并入这一单");
        assertThat(program.rows("select 1 from ticket where open")).hasSize(1);
    }

    @Test
    void aLateAnswerLeavesTheNextPageAlone() {
        desk.script("""
                const thread = document.getElementById('thread');
                thread.addEventListener('htmx:beforeSend', ({ detail }) => {
                  thread.remove();
                  document.getElementById('contact').textContent = 'the next resident';
                  detail.xhr.addEventListener('loadend', () => { window.answered = true; });
                });
                htmx.trigger(document.body, 'detail-changed');""");

        await().until(() -> desk.script("return window.answered") != null);
        assertThat(desk.text("#contact")).isEqualTo("the next resident");
    }

    @Test
    void workForTodayRingsAndSaysWhatAndWhere() {
        desk.script(
                "window.shown = []; window.Notification = class { static permission = 'granted'; constructor(title, { body }) { shown.push(`${title} ${body}`); } }");

        TestResident.of(program).reports("12号楼1单元下水道堵了");

        await().untilAsserted(() ->
                assertThat(desk.script("return shown.join()")).asString().contains("当天办", "下水道堵了", "12号楼1单元"));
    }

    private static void choose(String entry) {
        desk.press("更多");
        desk.press(entry);
    }
}
