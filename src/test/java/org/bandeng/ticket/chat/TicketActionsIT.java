package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.Owners;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.InboundMessageWriter;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Browser;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Dimension;
import org.springframework.transaction.reactive.TransactionalOperator;

/** Carries out dialog actions without the code that understands messages. Each story begins on a Sunday at 10:00. */
@Tag(Tags.SLOW)
class TicketActionsIT extends TownStories {

    private final TestResident auntLi = TestResident.of(program);
    private final TestResident neighbour = TestResident.of(program);

    @BeforeEach
    void itIsSunday() throws Exception {
        clock.becomes(today().plusDays(6) + "T10:00");
        clerk.logIn("admin", Staff.PASSWORD);
        List.of(auntLi, neighbour, fitterZhao, stewardChen, convenor).forEach(each -> each.says("你好"));
    }

    @AfterEach
    void marksAndHoursAreReset() {
        program.rows("update ticket set complained_at = null");
        program.rows("delete from ticket_task");
        worksOn("");
    }

    @Test
    void aMatterForTodayGoesToThePersonOnDuty() {
        Map<String, String> opened = does(auntLi, report("illegal-building", false, true));

        assertThat(opened)
                .containsEntry("ticket.due", "今天中午12点")
                .containsEntry("ticket.done", "今天晚上10点")
                .containsEntry("ticket.today", "true")
                .containsEntry("ticket.fresh", "true")
                .containsEntry("ticket.told", "true");
        assertThat(hears(fitterZhao, "编号 " + opened.get("ticket.number"))).startsWith("【当天办】派给您");
    }

    @Test
    void dispatchersHearIfNobodyIsOnDuty() {
        worksOn("mon-fri 9:00-17:00");

        TicketNumber number = opens("parking", false, true);

        assertThat(hears(convenor, "编号 " + number)).contains("当天办", "还没有人接", "明天11:00");
    }

    @Test
    void anUnacceptedMatterEscalatesOnSunday() {
        TicketNumber number = opens("parking", false, true);

        clock.goOn(Duration.ofHours(2));

        await().until(() -> ticket(number).level() == Level.COMMUNITY);
        assertThat(does(auntLi, new DialogAction.FindTicket(number.toString())))
                .containsEntry("ticket.late", "true")
                .containsEntry("ticket.fresh", "false")
                .containsEntry("ticket.due", "今天下午2点");
    }

    @Test
    void raisingKeepsAnAssigneeWhoIsOnDuty() {
        String number = opens("parking", false, false).toString();
        does(fitterZhao, work("accept", number, ""));

        assertThat(does(auntLi, new DialogAction.Prioritize(number, "消防车进不来")))
                .containsEntry("changed", "true")
                .containsEntry("ticket.assignee", "赵师傅")
                .containsEntry("ticket.due", "今天下午1点");
        assertThat(hears(fitterZhao, "消防车进不来")).contains("编号 " + number, "改成当天办");
        assertThat(does(auntLi, new DialogAction.Prioritize(number, "快点"))).containsEntry("changed", "false");
    }

    @Test
    void raisingTakesItFromSomebodyOffDuty() {
        TicketNumber number = opens("parking", false, false);
        worksOn("mon-fri 9:00-17:00");

        does(auntLi, new DialogAction.Prioritize(number.toString(), "消防车进不来"));

        assertThat(ticket(number).assignee()).isNull();
        assertThat(hears(convenor, "编号 " + number)).contains("消防车进不来", "明天11:00");
    }

    @Test
    void aFollowerWhoCannotWaitRaisesTheTicket() {
        TicketNumber number = opens("parking", false, false);

        does(neighbour, new DialogAction.Join(number.toString(), "堵死了", true));

        assertThat(ticket(number).isForToday()).isTrue();
    }

    @Test
    void onlyASoleReporterLowersAnEmergency() throws Exception {
        String number = opens("emergency", true, false).toString();
        does(neighbour, new DialogAction.Join(number, "", false));

        assertThat(does(auntLi, new DialogAction.Prioritize(number, "今天一定要来"))).containsEntry("changed", "false");
        assertThat(does(neighbour, new DialogAction.LowerAlarm(number, "没事"))).containsEntry("changed", "false");
        assertThat(does(auntLi, new DialogAction.LowerAlarm(number, "没事"))).containsEntry("changed", "false");
        does(neighbour, new DialogAction.Withdraw(number, ""));
        assertThat(does(auntLi, new DialogAction.LowerAlarm(number, "没着火，是插座湿了")))
                .containsEntry("changed", "true")
                .containsEntry("ticket.due", "今天中午12点");

        assertThat(hears(fitterZhao, "没有危险")).contains("是插座湿了");
        assertThat(page("/inbox/tickets/" + number).select(".history").text()).contains("没有危险", "是插座湿了");
        assertThat(page("/inbox").select("[data-ticket=" + number + "]").attr("data-reason"))
                .isEqualTo("TODAY");
        does(fitterZhao, work("accept", number, ""));
        assertThat(does(auntLi, new DialogAction.Recategorize(number, "water-power-gas-heating", "水电气暖", "")))
                .containsEntry("changed", "true")
                .containsEntry("ticket.status", "accepted");
    }

    @Test
    void staffSetAndRemoveThePriority() throws Exception {
        TicketNumber number = opens("parking", false, false);

        sends("/inbox/tickets/" + number, "/priority", "priority=today");
        hears(auntLi, "最晚今天中午12点接单");
        assertThat(page("/inbox?view=today").select(".entry").eachAttr("data-ticket"))
                .containsExactly(number.toString());
        assertThat(clerk.get("/inbox/tickets.csv?view=today").body().lines()).allMatch(line -> line.contains(",当天办,"));

        sends("/inbox/tickets/" + number, "/priority", "priority=normal");
        hears(auntLi, "最晚明天上午接单");
    }

    @Test
    void aComplaintStaysMarkedUntilStaffReact() throws Exception {
        TicketNumber number = opens("parking", false, false);

        does(auntLi, new DialogAction.Complain(number.toString(), "说了三次没人管"));

        assertThat(hears(fitterZhao, "说了三次没人管")).contains("居民在催");
        assertThat(complaints()).containsExactly(number.toString());
        wangFang.does(TicketAction.ACCEPT, number, "");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void aComplaintAboutAClosedTicketIsQueued() throws Exception {
        TicketNumber number = resolved();
        does(auntLi, new DialogAction.Rate(number.toString(), 4));

        does(auntLi, new DialogAction.Complain(number.toString(), "师傅态度太差"));

        assertThat(page("/inbox").select("[data-ticket=" + number + "]").text()).contains("居民投诉");
        wangFang.writes(number, "对不起，我去了解");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void aWithdrawalIsRestoredWithinADay() {
        String number = opens("parking", false, false).toString();
        DialogAction restore = new DialogAction.Restore(number);
        assertThat(does(auntLi, restore)).containsEntry("restored", "false");

        does(auntLi, new DialogAction.Withdraw(number, ""));
        assertThat(does(neighbour, restore)).containsOnly(Map.entry("restored", "false"));
        assertThat(does(auntLi, restore)).containsEntry("restored", "true");

        does(auntLi, new DialogAction.Withdraw(number, ""));
        clock.goOn(Duration.ofHours(25));
        assertThat(does(auntLi, restore)).containsEntry("restored", "too-late");
    }

    @Test
    void aCorrectionReachesTheAssigneeAfterAcceptance() {
        TicketNumber number = opens("lighting", false, false);
        does(fitterZhao, work("accept", number.toString(), ""));

        assertThat(does(auntLi, new DialogAction.Recategorize(number.toString(), "", "", "不是坏了是太亮了")))
                .containsEntry("changed", "false");

        assertThat(ticket(number).summary()).endsWith("更正：不是坏了是太亮了");
        hears(fitterZhao, "不是坏了是太亮了");
    }

    @Test
    void correctingOneToFiveUndoesTheReopening() throws Exception {
        TicketNumber number = resolved();
        does(auntLi, new DialogAction.Rate(number.toString(), 1));

        assertThat(corrects(number, 5)).containsEntry("reopened", "false");

        assertThat(ticket(number).status()).isEqualTo(TicketStatus.CLOSED);
        assertThat(ticket(number).level()).isEqualTo(Level.COMPOUND);
        assertThat(resident(auntLi).withStaffSince()).isNull();
        assertThat(page("/inbox").select("[data-ticket=" + number + "]")).isEmpty();
        assertThat(page("/inbox/tickets/" + number).text()).contains("居民改了评价");
    }

    @Test
    void correctingFiveToOneReopens() {
        TicketNumber number = resolved();
        does(auntLi, new DialogAction.Rate(number.toString(), 5));

        assertThat(corrects(number, 1)).containsEntry("reopened", "true");
        assertThat(corrects(number, 2)).containsEntry("reopened", "true");

        assertThat(ticket(number).status()).isEqualTo(TicketStatus.DISPATCHED);
        assertThat(resident(auntLi).withStaffSince()).isNotNull();
    }

    @Test
    void nameAndNumberAreSavedSeparately() {
        does(auntLi, new DialogAction.SaveContact("", "138 1234 5678"));
        does(auntLi, new DialogAction.SaveContact("李阿姨", ""));

        assertThat(program.bean(PhoneContacts.class)
                        .contact(resident(auntLi).id())
                        .block())
                .isEqualTo(new PhoneContacts.ContactDetails("李阿姨", "13812345678"));
    }

    @Test
    void theAssigneeWritesToTheResident() {
        String number = opens("lighting", false, false).toString();

        assertThat(does(stewardChen, work("tell-resident", number, "不归我"))).containsEntry("done", "false");
        assertThat(does(fitterZhao, work("tell-resident", number, "行，那就下午三点"))).containsEntry("done", "true");

        hears(auntLi, "赵师傅跟您说：行，那就下午三点");
    }

    @Test
    @Tag(Tags.BROWSER)
    void theQueueShowsTodayAfterEmergencies() throws Exception {
        TicketNumber complained = opens("lighting", false, false);
        TicketNumber today = opens("parking", false, true);
        opens("emergency", true, false);
        opens("pets", false, false);
        does(auntLi, new DialogAction.Complain(complained.toString(), "说了三次没人管"));
        does(auntLi, new DialogAction.Complain(today.toString(), "怎么还不来"));

        assertThat(page("/inbox").select(".entry[data-ticket]").eachAttr("data-reason"))
                .containsExactly("URGENT", "TODAY", "COMPLAINED", "NONE");
        photograph(Browser.DESKTOP, "desktop", today);
        photograph(Browser.PHONE, "phone", today);
    }

    private static void photograph(Dimension size, String name, TicketNumber number) {
        try (Browser browser = Browser.open(size)) {
            browser.go(program.address() + "/inbox").logIn("admin");
            browser.awaitWords("#entries", "当天办");
            browser.photograph("today-queue-" + name);
            browser.go(program.address() + "/inbox/tickets/" + number).photograph("today-ticket-" + name);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private Map<String, String> corrects(TicketNumber number, int score) {
        assertThat(does(auntLi, new DialogAction.RetractRating(number.toString(), "按错了", false)))
                .containsEntry("retracted", "true");
        return does(auntLi, new DialogAction.Rate(number.toString(), score));
    }

    private List<String> complaints() throws Exception {
        return page("/inbox?view=complained").select(".entry").eachAttr("data-ticket");
    }

    private TicketNumber resolved() {
        TicketNumber number = opens("lighting", false, false);
        does(fitterZhao, work("accept", number.toString(), ""));
        does(fitterZhao, work("resolve", number.toString(), "换了新灯泡"));
        return number;
    }

    private TicketNumber opens(String category, boolean urgent, boolean today) {
        return TicketNumber.parse(does(auntLi, report(category, urgent, today)).get("ticket.number"))
                .orElseThrow();
    }

    private static DialogAction report(String category, boolean urgent, boolean today) {
        String place = "幸福里3号楼2单元";
        long id = directory().places().stream()
                .filter(each -> each.fullName().equals(place))
                .findFirst()
                .orElseThrow()
                .id()
                .value();
        String title = program.bean(PublishedDialogs.class)
                .scripts()
                .named(category)
                .orElseThrow()
                .title();
        return new DialogAction.OpenTicket(category, title, "请来看看", "请来看看", String.valueOf(id), place, urgent, today);
    }

    private static DialogAction work(String command, String number, String note) {
        return new DialogAction.Work(command, number, note, "", 0, "");
    }

    private static void worksOn(String duty) {
        program.rows("update post set duty = '%s' where staff_id = %s".formatted(duty, staffId("赵师傅")));
        program.bean(AreaRoleRepository.class).invalidateCache();
    }

    private static Map<String, String> does(TestResident sender, DialogAction action) {
        DialogRelease release = program.bean(PublishedDialogs.class).release();
        MessageContext context = new MessageContext(
                resident(sender),
                StoredConversation.EMPTY,
                new InboundMessage.Content.Silent("silence"),
                0,
                null,
                InboundMessageWriter.Subjects.NONE,
                release,
                new MessageReader(release.understanding(), directory(), null, LocalDateTime.now(clock)),
                Owners.of(new PlaceDirectory(List.of())),
                MessageContext.Understood.NOTHING);
        return program.bean(TicketActionExecutor.class)
                .execute(action, context)
                .as(program.bean(TransactionalOperator.class)::transactional)
                .block()
                .values();
    }

    private static Resident resident(TestResident person) {
        return program.bean(ResidentRepository.class)
                .find(new ResidentId(Long.parseLong(idOf(person))))
                .block();
    }

    private static PlaceDirectory directory() {
        return program.bean(PlaceRepository.class).directory().block();
    }
}
