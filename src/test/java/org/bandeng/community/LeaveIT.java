package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.OfferJob;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;

/** Whoever is on leave gets no jobs, however the leave was entered. */
@Tag(Tags.SLOW)
class LeaveIT extends StaffedOffice {

    private static final String LEAVE = "/inbox/leave";

    @Test
    void aRepairersWordsStartHisLeave() throws Exception {
        Worker zheng = electrician("松风苑", "郑师傅");
        Worker feng = worker("冯师傅", "电工", "松风苑", 2);
        TestResident dispatcher = dispatcher("何敏");
        TicketNumber accepted = lamp("松风苑1号楼1单元");
        zheng.chat().says("接单 " + accepted);
        zheng.chat().says(accepted + " 明天下午三点上门");
        TicketNumber offered = lamp("松风苑2号楼1单元");

        assertThat(zheng.chat().says("我请假三天，" + day(5) + "回来"))
                .contains("请假记下了", day(5), "编号 " + accepted, "正好在假里")
                .doesNotContain("编号 " + offered);

        await().untilAsserted(() -> assertThat(ticket(offered).assignee()).isEqualTo(feng.id()));
        assertThat(ticket(offered).proposal()).isNull();
        assertThat(ticket(accepted).assignee()).isEqualTo(zheng.id());
        assertThat(push(dispatcher, "郑师傅请假了")).contains(day(5), "编号 " + accepted, "正好在假里");
        assertThat(ticket(lamp("松风苑3号楼1单元")).assignee()).isEqualTo(feng.id());
        assertThat(page("/inbox/tickets/" + offered).text()).contains("郑师傅 管这类事 电工 · 请假，" + day(5) + "回来");
        assertThat(page("/inbox").select("#away-" + zheng.id().value()).text()).contains("手上 1 单");

        feng.chat().says("转派 " + offered + " 我手上活太多了");
        assertThat(feng.chat().says("郑师傅")).contains("郑师傅请假了");

        assertThat(zheng.chat().says("销假")).contains("销假了");
        push(dispatcher, "郑师傅销假了");
        assertThat(ticket(lamp("松风苑4号楼1单元")).assignee()).isEqualTo(zheng.id());
        assertThat(zheng.chat().says("销假")).contains("没有请假");
    }

    @Test
    void manyOffersPassOnOnlyWhileTheLeaveLasts() throws Exception {
        generate("栖霞苑", "buildings=26", "units=1");
        Worker cao = worker("曹师傅", "电工", "栖霞苑", 1);
        IntStream.rangeClosed(1, 26).forEach(building -> lamp("栖霞苑" + building + "号楼1单元"));
        String held =
                "select count(*) from ticket where assignee_id = " + cao.id().value();
        program.pauseJobs();
        try {
            assertThat(cao.chat().says("我请假一天")).contains("请假记下了").doesNotContain("还在您手上");
            cao.chat().says("销假");
        } finally {
            program.resumeJobs();
        }
        await().until(() ->
                program.rows("select 1 from job where name = 'leave-offers'").isEmpty());
        assertThat(program.value(held)).isEqualTo(26L);

        cao.chat().says("我请假一天");

        await().untilAsserted(() -> assertThat(program.value(held)).isEqualTo(0L));
    }

    @Test
    void eachColleagueGetsOneSummary() throws Exception {
        generate("枫林苑", "buildings=13", "units=1");
        Worker lu = worker("陆师傅", "电工", "枫林苑", 1);
        List<TicketNumber> jobs = IntStream.rangeClosed(1, 12)
                .mapToObj(building -> lamp("枫林苑" + building + "号楼1单元"))
                .toList();
        Worker tang = worker("唐师傅", "电工", "枫林苑", 2);
        TestResident dispatcher = dispatcher("宋佳");

        lu.chat().says("我请假三天");

        assertThat(push(tang.chat(), "12 单转给您")).contains("编号 " + jobs.get(0), "枫林苑1号楼", "还有 2 单", "/r/w/");
        assertThat(noticesTo(tang.chat(), "work-%")).containsExactly("work-offered-several");
        assertThat(noticesTo(lu.chat(), "work-passed%")).containsExactly("work-passed-on-several");
        String last = "/inbox/tickets/" + jobs.get(11);
        assertThat(page(last).select("#undelivered")).isEmpty();
        await().until(() -> !program.rows("""
                update delivery d set status = 'failed' from message m
                where m.id = d.message_id and notice = 'work-offered-several' and d.status = 'sent' and content like '%枫林苑%' returning 1""").isEmpty());
        assertThat(page(last).select("#undelivered").text()).contains("唐师傅");
        tang.chat().says("接单 " + jobs.get(0));
        push(tang.chat(), "楼道灯坏了");

        tang.chat().says("我请假三天");

        push(dispatcher, "11 单还没有人接");
        assertThat(noticesTo(dispatcher, "work-unassigned%")).containsExactly("work-unassigned-several");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            春晓苑 | true  | update staff set away_until = '2999-01-01' where id =
            夏荫苑 | false | update staff set away_until = '2999-01-01' where id =
            秋实苑 | true  | update staff set left_at = now() where id =
            冬青苑 | true  | update post set duty = 'mon 3:00-3:01' where staff_id =
            """)
    void anOfferHeedsAnotherInstancesChange(String compound, boolean committed, String change) throws Exception {
        generate(compound, "buildings=1", "units=1");
        TicketNumber job = lamp(compound + "1号楼1单元");
        program.pauseJobs();
        try (Connection other = program.openDatabase();
                Statement statement = other.createStatement()) {
            Worker first = worker("蒋师傅", "电工", compound, 1);
            Worker second = worker("沈师傅", "电工", compound, 2);
            program.bean(AreaRoleRepository.class).assignments().block();
            other.setAutoCommit(committed);
            statement.execute(change + first.id().value());

            program.bean(OfferJob.class).run().block();
            assertThat(ticket(job).assignee()).isNotEqualTo(first.id());

            other.setAutoCommit(true);
            program.bean(OfferJob.class).run().repeat(1).blockLast();
            assertThat(ticket(job).assignee()).isEqualTo(second.id());
        } finally {
            program.resumeJobs();
        }
    }

    @Test
    void aJobDoesNotPassToSomebodyWhoseLeaveIsBeingSaved() throws Exception {
        generate("临风苑", "buildings=1", "units=1");
        Worker first = worker("杨师傅", "电工", "临风苑", 1);
        Worker second = worker("朱师傅", "电工", "临风苑", 2);
        TicketNumber job = lamp("临风苑1号楼1单元");
        assertThat(ticket(job).assignee()).isEqualTo(first.id());
        try (Connection other = program.openDatabase();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("update staff set away_until = '2999-01-01' where id = "
                    + second.id().value());

            assertThat(first.chat().says("我请假三天")).contains("请假记下了");

            await().untilAsserted(() -> assertThat(ticket(job).assignee()).isNull());
            other.commit();
        }
    }

    @Test
    void aBacklogStarvesNeitherEmergenciesNorLaterTickets() throws Exception {
        generate("听雨苑", "buildings=1", "units=1");
        generate("望江苑", "buildings=2", "units=1");
        TicketNumber unstaffed = lamp("听雨苑1号楼1单元");
        TicketNumber last = lamp("望江苑1号楼1单元");
        TicketNumber alarm = TestResident.of(program).reports("望江苑2号楼1单元电梯困人了");
        program.pauseJobs();
        try {
            copy(unstaffed, 120);
            program.rows("update ticket set due_at = due_at + interval '30 days' where number in (%d, %d)"
                    .formatted(last.value(), alarm.value()));
            Worker han = worker("韩师傅", "维修工", "望江苑", 1);
            // The cache is now outdated, so the emergency's first offer fails.
            program.bean(AreaRoleRepository.class).assignments().block();
            program.rows("update post set rank = 2 where staff_id = " + han.id().value());

            program.bean(OfferJob.class).run().block();

            assertThat(List.of(ticket(alarm), ticket(last)))
                    .extracting(Ticket::assignee)
                    .containsOnly(han.id());
            assertThat(ticket(alarm).updatedAt()).isBefore(ticket(last).updatedAt());
        } finally {
            program.rows("delete from ticket where number >= 900000");
            program.resumeJobs();
        }
    }

    private void copy(TicketNumber ticket, int times) {
        List<TicketNumber> numbers = IntStream.range(900_000, 900_000 + 10 * times)
                .mapToObj(String::valueOf)
                .flatMap(digits -> TicketNumber.parse(digits).stream())
                .toList();
        assertThat(numbers).hasSize(times);
        Object columns = program.value("""
                select string_agg(quote_ident(column_name), ', ') from information_schema.columns
                where table_name = 'ticket' and is_generated = 'NEVER' and column_name not in ('id', 'number')""");
        program.rows("insert into ticket (number, %s) select n, %s from ticket, unnest(array%s) n where number = %d"
                .formatted(columns, columns, numbers, ticket.value()));
    }

    private List<Object> noticesTo(TestResident reader, String like) {
        return program
                .rows(
                        "select notice from message m join resident r on r.id = m.resident_id where open_id = '%s' and notice like '%s'"
                                .formatted(reader.openId(), like))
                .stream()
                .map(row -> row.get("notice"))
                .toList();
    }

    @Test
    void aGuessIsConfirmedAndOffersNoVisit() throws Exception {
        Worker wu = electrician("竹影苑", "吴师傅");
        TicketNumber job = lamp("竹影苑1号楼1单元");
        wu.chat().says("接单");

        for (String words : List.of("老家有点事我得回去一趟，%s回来", "跟领导说好了歇几天 %s上班", "这几天别派活给我，%s才回来")) {
            assertThat(wu.chat().says(words.formatted(day(4)))).as(words).contains("您是要请假", day(4));
            assertThat(wu.chat().says("不是")).contains("没有记");
        }
        assertThat(wu.chat().says("明天请假一天")).contains("现在就记吗", day(2));
        assertThat(ticket(job).proposal()).isNull();
        assertThat(backOn(wu)).isNull();

        assertThat(wu.chat().says("对")).contains("请假记下了");
        assertThat(backOn(wu)).isEqualTo(today().plusDays(2));
        assertThat(wu.chat().says("我提前回来了，可以派活了")).contains("销假了");
    }

    @Test
    void theDayIsAskedForOnlyTwice() throws Exception {
        Worker qian = electrician("竹影苑", "钱师傅");
        qian.chat().says("请假");
        qian.chat().says(day(-2));

        assertThat(qian.chat().says(day(-3))).contains("没有当成您的回答").doesNotContain("哪天回来");
        assertThat(backOn(qian)).isNull();
    }

    @Test
    void aMissingOrPastDayIsAskedFor() throws Exception {
        Worker sun = electrician("梅影苑", "孙师傅");

        assertThat(sun.chat().says("请假")).contains("哪天回来");
        assertThat(sun.chat().says(day(-2))).contains("还没有记上");
        assertThat(sun.chat().says(day(3))).contains("请假记下了", day(3));
        assertThat(sun.chat().says("请假 " + day(6))).contains("请假记下了", day(6));
        assertThat(backOn(sun)).isEqualTo(today().plusDays(6));
        assertThat(TestResident.of(program).says("请假 " + day(6))).doesNotContain("请假记下了");
    }

    @Test
    void thePhonePageStartsAndEndsALeave() throws Exception {
        Worker qian = electrician("荷香苑", "钱师傅");
        TicketNumber accepted = lamp("荷香苑1号楼1单元");
        qian.chat().says("接单");
        TicketNumber offered = lamp("荷香苑2号楼1单元");
        String page = phonePage(qian, accepted);

        assertThat(onPhone(page, "away", Map.of("back", today().toString())).text())
                .contains("请再选一次");
        assertThat(onPhone(phonePage(qian, offered), "away", Map.of("back", iso(3)))
                        .text())
                .contains("请假记下了");
        await().untilAsserted(() -> assertThat(ticket(offered).assignee()).isNull());

        assertThat(onPhone(page, "back", Map.of()).text()).contains("销假了");
        assertThat(backOn(qian)).isNull();
    }

    @Test
    void onlyDispatchersEnterAColleaguesLeave() throws Exception {
        Worker li = electrician("桂香苑", "李师傅");
        Map<String, String> form = Map.of("person", String.valueOf(li.id().value()), "back", iso(3));

        for (Clerk other :
                List.of(loggedIn(StaffMember.Role.HANDLER, "桂香苑"), loggedIn(StaffMember.Role.DISPATCHER, "翠竹苑"))) {
            var page = Jsoup.parse(other.get(LEAVE).body());
            assertThat(other.submit(page, LEAVE, form).statusCode()).isEqualTo(403);
            assertThat(other.fillIn(page, LEAVE, "back=" + iso(0))).contains("leave-day");
            assertThat(other.fillIn(page, LEAVE, "back=" + iso(2))).contains("started");
        }
        assertThat(backOn(li)).isNull();

        Clerk dispatcher = loggedIn(StaffMember.Role.DISPATCHER, "桂香苑");
        dispatcher.submit(Jsoup.parse(dispatcher.get(LEAVE).body()), LEAVE, form);
        assertThat(backOn(li)).isEqualTo(today().plusDays(3));
        push(li.chat(), "同事给您登记了请假");
        assertThat(page("/inbox/audit").select("tbody").text()).contains("请假", "李师傅");
    }

    @Test
    @Tag(Tags.BROWSER)
    void aDispatcherFindsTheJobsThatStay() throws Exception {
        Worker gao = electrician("兰亭苑", "高师傅");
        TicketNumber job = lamp("兰亭苑1号楼1单元");
        gao.chat().says(job + " 明天下午三点上门");
        gao.chat().says("请假 " + day(4));
        String his = "#away-" + gao.id().value();

        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + phonePage(gao, job)).click("#leave summary");
            assertFits(browser, "leave-job");
            browser.go(program.address() + "/inbox").logIn("admin");
            browser.awaitWords(his, "高师傅");
            assertFits(browser, "leave-queue");
            browser.click(his + " a");
            assertThat(browser.awaitWords(his, "正好在假里")).contains(job.toString(), "转给别人");
            assertFits(browser, "leave");
            browser.find(his).findElement(By.tagName("button")).click();
            browser.awaitWords(".alert-success", "销假了");
            assertThat(browser.complaints()).isEmpty();
        }
        assertThat(backOn(gao)).isNull();
    }

    private Worker electrician(String compound, String name) throws Exception {
        generate(compound, "buildings=4", "units=1");
        return worker(name, "电工", compound, 1);
    }

    private TestResident dispatcher(String name) {
        return linked(program.bean(StaffRepository.class)
                .add("leave" + System.nanoTime(), name, StaffMember.Role.DISPATCHER, "{noop}never-used")
                .block()
                .id());
    }

    private TicketNumber lamp(String place) {
        return TestResident.of(program).reports(place + "楼道灯坏了");
    }

    private LocalDate backOn(Worker worker) {
        return program.bean(LeaveRepository.class).backOn(worker.id()).block();
    }

    private LocalDate today() {
        return LocalDate.now(program.bean(Clock.class));
    }

    private String day(int ahead) {
        return today().plusDays(ahead).format(DateTimeFormatter.ofPattern("M月d日"));
    }

    private String iso(int ahead) {
        return today().plusDays(ahead).toString();
    }
}
