package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.correction.LearnedCorrections;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.studio.evaluation.TurnScores;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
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
import org.openqa.selenium.Dimension;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Staff see what the bot understood and correct it. The bot carries that out and learns from it. */
@Tag(Tags.SLOW)
class MessageCorrectionIT {

    /** No model takes this for urging, so only a correction can make it that. */
    private static final String AT_HOME = "明天下午我都在家里等着";

    private static final String LAMP = "3号楼2单元楼道灯坏了";

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);
    private TicketNumber lamp;
    private long resident;

    @BeforeEach
    void sheHasReportedALamp() throws Exception {
        weChat.works();
        clerk.logIn("admin", Staff.PASSWORD);
        lamp = auntLi.reports(LAMP);
        resident = (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'");
    }

    @AfterEach
    void allIsForgotten() {
        program.rows("delete from message_correction returning id");
        program.bean(LearnedCorrections.class).refresh().block();
    }

    @Test
    void eachMessageShowsWhatWasUnderstood() throws Exception {
        long first = (long) program.value("select min(id) from message where resident_id = " + resident);
        long exact = says("查进度");
        long visit = says(AT_HOME);
        long thanks = says("谢谢");

        assertThat(lineOf(first)).contains("理解为 报事", "照明");
        assertThat(lineOf(exact)).contains("进度");
        assertThat(lineOf(visit)).contains("给工单留言（上门时间） " + lamp);
        assertThat(lineOf(thanks)).contains("道谢").doesNotContain("报事");
        assertThat(page(clerk, "/inbox/tickets/" + lamp).select(".understood").text())
                .contains("给工单留言");
    }

    @Test
    void aDoubleClickUrgesOnce() throws Exception {
        long message = says(AT_HOME);
        Document menu = page(clerk, path(message));
        FutureTask<HttpResponse<String>> twin =
                new FutureTask<>(() -> clerk.submit(menu, path(message), Map.of("command", "Urge::" + lamp)));

        CompletableFuture<Void> running = CompletableFuture.runAsync(twin, task -> new Thread(task).start());
        assertThat(submit(menu, message, "Urge::" + lamp)).doesNotContain("problem");
        running.join();

        assertThat(twin.get().headers().firstValue("location").orElseThrow()).doesNotContain("problem");
        assertThat(weChat.awaitPush(auntLi.openId(), "催了").toString()).contains(AT_HOME, "工作人员看过了");
        assertThat(actionsOn(lamp)).containsOnlyOnce("urge", "note");
        assertThat(lineOf(message)).contains("已更正为 催办 " + lamp, "已学会");
        await().untilAsserted(() ->
                assertThat(clerk.get("/inbox/audit").body()).contains("更正了小板凳的理解", message + " Urge::" + lamp));
    }

    @Test
    void everyInstanceLearnsUntilTheCorrectionIsDeleted() throws Exception {
        correct(says(AT_HOME), "Urge::" + lamp);

        assertThat(neighbourSays(program, "明天上午我都在家里等着啊")).contains("催了");
        TestProgram second = TestEnvironment.secondInstance();
        second.bean(LearnedCorrections.class).refresh().block();
        assertThat(neighbourSays(second, AT_HOME)).contains("催了");

        Document list = page(clerk, "/inbox/corrections");
        assertThat(list.select("#turns").text()).contains(AT_HOME, "催办");
        clerk.submit(list, list.selectFirst("#turns form").attr("action"), Map.of());
        assertThat(neighbourSays(program, AT_HOME)).doesNotContain("催了");
        second.bean(LearnedCorrections.class).refresh().block();
        assertThat(neighbourSays(second, AT_HOME)).doesNotContain("催了");
    }

    @Test
    void theExportIsMaskedAndErasedWithTheResident() throws Exception {
        correct(says(AT_HOME + "，我叫李桂芳13800138000"), "Urge::" + lamp);

        String file = clerk.get("/inbox/corrections/turns.jsonl").body();
        assertThat(file).contains(AT_HOME, "楼道灯坏了", "\"ticket\":\"t1\"").doesNotContain("李桂芳", "13800138000");
        var release = program.bean(PublishedDialogs.class).release();
        MessageReader reader = new MessageReader(
                release.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));
        assertThat(TurnScores.of(LabelledTurn.parseAll("export", file), release, reader))
                .containsEntry("turns", 1);

        program.bean(ResidentRepository.class)
                .scheduleErasure(new ResidentId(resident), Instant.EPOCH)
                .block();
        await().untilAsserted(() ->
                assertThat(clerk.get("/inbox/corrections/turns.jsonl").body()).isEmpty());
    }

    @Test
    void aWrongTicketCanBeMergedOrWithdrawn() throws Exception {
        TicketNumber wrong = auntLi.reports("5号楼1单元电梯按钮坏了");
        long message = (long)
                program.value("select id from message where content = '5号楼1单元电梯按钮坏了' and resident_id = " + resident);

        assertThat(optionsOf(clerk, message)).doesNotContain("Start::", "Comment::" + wrong);
        correct(message, "Comment::" + lamp);

        assertThat(actionsOn(lamp)).contains("add");
        assertThat(thread().select(".understood-ticket a").eachAttr("href"))
                .containsExactly("/inbox/tickets/" + wrong + "#merge", "/inbox/tickets/" + wrong + "#more-withdraw");
    }

    @Test
    void theQuestionOfAWrongReadingIsDropped() throws Exception {
        long message = says("另外别的单元电梯坏了");
        assertThat(thread().select(".under-way")).isNotEmpty();

        correct(message, "Start:thanks:");

        assertThat(thread().select(".under-way")).isEmpty();
        assertThat(program.rows("select 1 from conversation_wait where resident_id = " + resident))
                .isEmpty();
    }

    @Test
    void aCorrectedReportIsRegistered() throws Exception {
        String words = "明天下午我都在3号楼2单元501家里等着";
        correct(says(words), "Start::");

        TicketNumber opened = TestResident.numberIn(
                weChat.awaitPush(auntLi.openId(), "工作人员看过了").toString());
        assertThat(actionsOn(opened)).contains("open", "note");
        assertThat(program.value("select words from ticket where number = " + opened))
                .isEqualTo(words);
    }

    @Test
    void notFixedReopensAndWithdrawalWithdraws() throws Exception {
        Staff wangFang = Staff.wangFang(program);
        wangFang.does(TicketAction.ACCEPT, lamp, "");
        wangFang.resolves(lamp, "换了灯泡");

        correct(says(AT_HOME), "NotFixed::" + lamp);
        assertThat(weChat.awaitPush(auntLi.openId(), "工作人员看过了").toString())
                .contains("已经重新打开")
                .doesNotContain("回复“是”");
        correct(says("后天上午我也在家"), "Withdraw::" + lamp);

        assertThat(actionsOn(lamp)).containsSubsequence("reopen", "withdraw");
    }

    @Test
    void aCorrectedAlarmIsRaisedAgain() throws Exception {
        String danger = "6号楼1单元楼道里冒烟了";
        long message = says(danger);
        assertThat(lineOf(message)).contains("紧急情况");

        correct(message, "Complain::" + lamp);

        assertThat(lineOf(message)).doesNotContain("已学会");
        assertThat(urgentTickets()).isEqualTo(1);
        assertThat(neighbourSays(program, danger)).contains("119");
    }

    @Test
    void aMissedEmergencyIsRaised() throws Exception {
        correct(says(AT_HOME), "RaiseAlarm::");

        assertThat(urgentTickets()).isEqualTo(1);
        assertThat(neighbourSays(program, AT_HOME)).contains("120");
    }

    @Test
    void theRulesThatActedStandUnderTheMessage() throws Exception {
        long message = says("不用来修了，撤了吧");

        assertThat(page(clerk, "/inbox/residents/" + resident)
                        .select("#correct-" + message + " .understood-rules dd")
                        .eachText())
                .containsExactly("要撤回、办结或者不报了，先问一句。");
    }

    @Test
    void aReadingShowsByItselfOnlyWhereTheBotWasUnsure() throws Exception {
        long sure = says(AT_HOME);
        says("不用来修了，撤了吧");

        Document page = page(clerk, "/inbox/residents/" + resident);
        assertThat(page.select(".understood > .understood-bot").eachText())
                .singleElement()
                .asString()
                .contains("撤回");
        assertThat(page.select("#correct-" + sure + " .understood-bot").text()).contains("给工单留言");
    }

    @Test
    void theBotsOwnAdviceIsNotShownAsUnclear() throws Exception {
        says("再不来我就砸了");

        assertThat(page(clerk, "/inbox/residents/" + resident)
                        .select(".understood")
                        .eachText())
                .isNotEmpty()
                .noneMatch(line -> line.contains("没说清"));
    }

    @Test
    void rolesScopesAndConfidenceAreRespected() throws Exception {
        long message = says(AT_HOME);
        Document menu = page(clerk, path(message));
        Clerk handler = loggedIn(Role.HANDLER, List.of());
        Clerk elsewhere = loggedIn(Role.DISPATCHER, List.of("幸福里5号楼"));

        assertThat(page(handler, "/inbox/residents/" + resident).text())
                .contains(AT_HOME)
                .doesNotContain("理解错了");
        assertThat(handler.get(path(message)).statusCode()).isEqualTo(403);
        assertThat(elsewhere.get(path(message)).statusCode()).isEqualTo(404);
        assertThat(submit(menu, message, "NoDanger::")).endsWith("problem=correction");
        correct(message, "Urge::" + lamp);
        assertThat(elsewhere.get("/inbox/corrections").body()).doesNotContain(AT_HOME);
        assertThat(elsewhere.get("/inbox/corrections/turns.jsonl").statusCode()).isEqualTo(404);

        program.bean(Transcript.class).redact(message).block();
        assertThat(optionsOf(clerk, message)).isEmpty();
    }

    @Test
    @Tag(Tags.BROWSER)
    void oneClickWorksOnDesktopAndPhone() {
        for (Dimension size : List.of(Browser.DESKTOP, Browser.PHONE)) {
            long message = says(size.equals(Browser.PHONE) ? "后天上午我也在家" : AT_HOME);
            try (Browser browser = Browser.open(size)) {
                browser.go(program.address() + "/inbox").logIn("admin");
                browser.find("#rows");
                browser.go(program.address() + "/inbox/residents/" + resident);
                browser.click("#correct-" + message + " summary");
                browser.find(".understood-menu");
                browser.photograph("correction-menu-" + size.width);
                browser.click("button[value='Urge::" + lamp + "']");
                browser.awaitWords("#message-" + message, "已更正为");
                browser.photograph("correction-done-" + size.width);
                browser.go(program.address() + "/inbox/corrections").photograph("correction-list-" + size.width);
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    /** Returns the id of the message. */
    private long says(String words) {
        auntLi.says(words);
        return (long) program.value("select max(id) from message where direction = 'in' and resident_id = " + resident);
    }

    private static String neighbourSays(TestProgram instance, String words) {
        TestResident neighbour = TestResident.of(instance);
        neighbour.reports(LAMP);
        return neighbour.says(words);
    }

    private void correct(long message, String command) throws Exception {
        assertThat(optionsOf(clerk, message)).contains(command);
        assertThat(submit(page(clerk, path(message)), message, command)).doesNotContain("problem");
    }

    private String submit(Document menu, long message, String command) throws Exception {
        return clerk.submit(menu, path(message), Map.of("command", command))
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    private List<String> optionsOf(Clerk who, long message) throws Exception {
        return page(who, path(message)).select("button").eachAttr("value");
    }

    private String path(long message) {
        return "/inbox/residents/%d/messages/%d/correction".formatted(resident, message);
    }

    private String lineOf(long message) throws Exception {
        return thread().select("#message-" + message + " .understood").text();
    }

    private Document thread() throws Exception {
        return page(clerk, "/inbox/residents/" + resident + "/thread");
    }

    private static Document page(Clerk who, String path) throws Exception {
        return Jsoup.parse(who.get(path).body());
    }

    private List<Object> actionsOn(TicketNumber number) {
        return program
                .rows("select e.type from ticket_event e join ticket t on t.id = e.ticket_id where t.number = " + number
                        + " order by e.id")
                .stream()
                .map(row -> row.get("type"))
                .toList();
    }

    private long urgentTickets() {
        return (long) program.value("select count(*) from ticket where urgent and open and resident_id = " + resident);
    }

    private Clerk loggedIn(Role role, List<String> scope) throws Exception {
        String username = "corrects" + System.nanoTime();
        String password = program.bean(PasswordEncoder.class).encode(Staff.PASSWORD);
        StaffId id = program.bean(StaffRepository.class)
                .add(username, "吴敏", role, password)
                .block()
                .id();
        program.bean(ScopeRepository.class).restrictTo(id, scope).block();
        Clerk colleague = new Clerk(program);
        colleague.logIn(username, Staff.PASSWORD);
        return colleague;
    }
}
