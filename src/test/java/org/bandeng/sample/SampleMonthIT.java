package org.bandeng.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.bandeng.api.webhook.Webhook;
import org.bandeng.api.webhook.WebhookRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.poll.PollRepository;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.setup.SandboxData;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.setup.SandboxPlay;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** One sandbox refuses the sample month, fails on it, loads it and deletes it. A load takes seconds, so the tests share one. */
@Tag(Tags.SLOW)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SampleMonthIT {
    private static final String PAGE = SampleOffice.PAGE;

    private final TestProgram program = TestEnvironment.sandbox();
    private final Clerk repairer = new Clerk(program);
    private final SampleOffice office;

    SampleMonthIT() throws Exception {
        office = new SampleOffice(program);
    }

    @Test
    @Order(1)
    void needsAnAdministratorAndTheToken() throws Exception {
        program.bean(StaffRepository.class)
                .add("paidan", "派单员", StaffMember.Role.DISPATCHER, "{noop}" + Staff.PASSWORD)
                .block();
        Clerk dispatcher = new Clerk(program);
        dispatcher.logIn("paidan", Staff.PASSWORD);
        Document inbox = Jsoup.parse(dispatcher.get("/inbox").body());

        assertThat(inbox.select("#sample-offer")).isEmpty();
        assertThat(dispatcher
                        .post(PAGE, Map.of("_csrf", inbox.select("[name=_csrf]").val()))
                        .statusCode())
                .isEqualTo(403);
        assertThat(office.admin.post(PAGE, Map.of()).statusCode()).isEqualTo(403);
    }

    @Test
    @Order(2)
    void isRefusedWhileAWebhookListens() throws Exception {
        WebhookRepository webhooks = program.bean(WebhookRepository.class);
        StaffId admin = new StaffId((long) program.value("select id from staff where username = 'admin'"));
        Webhook webhook = webhooks.add(admin, "街道", URI.create(program.address() + "/hook"))
                .block();

        assertThat(office.page(office.clicksLoad()).text()).contains("请先断开");
        webhooks.delete(webhook.id()).block();
    }

    @Test
    @Order(3)
    void aFailureLeavesOnlyEarlierTickets() throws Exception {
        SandboxPlay.says(new Clerk(program), "东门的路灯不亮了", "登记好了");
        SandboxPlay.says(repairer, "绑定 " + SandboxPlay.codeFor(program, "赵师傅"), "赵师傅");
        program.rows("alter table poll add constraint broken check (false)");
        try {
            String progress = office.clicksLoad();
            office.awaitEnd();
            assertThat(office.page(progress).text()).contains("示例没有载完");
        } finally {
            program.rows("alter table poll drop constraint broken");
        }
        assertThat(office.column("select words from ticket union all select title from topic"))
                .containsExactly("东门的路灯不亮了");
        assertThat(TestTime.now()).isBeforeOrEqualTo(program.bean(Clock.class).instant());
    }

    @Test
    @Order(4)
    void loadsOnceWhileOthersWait() throws Exception {
        Document inbox = office.page("/inbox");
        office.admin.fillIn(inbox, PAGE);
        office.admin.fillIn(inbox, PAGE);
        office.awaitProgress(5);
        SandboxPlay.says(new Clerk(program), "1号楼1单元电梯总是抖", "登记好了");
        office.awaitEnd();

        office.assertStoriesEndAsWritten();
        assertThat(program.value("select words from ticket order by opened_at desc limit 1"))
                .isEqualTo("1号楼1单元电梯总是抖");
        await().until(() -> office.column(
                        "select min(category) from ticket where issue_id is not null group by issue_id having count(*) >= 5")
                .contains("ev-charging"));
    }

    @Test
    @Order(5)
    void pagesAndReportsSayInvented() throws Exception {
        assertThat(office.page("/inbox/topics").select("#sample-mark").text()).contains("虚构");
        assertThat(office.page("/inbox/figures/month").select(".paper h1").text())
                .contains("虚构");
        assertThat(office.page("/inbox").select("#sample-offer")).isEmpty();
        assertThat(office.page("/inbox").select("#sandbox a").eachAttr("href")).contains("/inbox/setup/sandbox");
    }

    @Test
    @Order(5)
    void theFiguresFollowFromTheExportAndTheHistories() throws Exception {
        new RecomputedFigures(program, office).assertThePagesAgree();
    }

    @Test
    @Order(6)
    void theTourWorksOnTopOfIt() throws Exception {
        Clerk resident = new Clerk(program);
        SandboxPlay.says(resident, "3号楼2单元楼道灯坏了", "登记好了");
        await().until(() -> repairer.get("/simulator/chat").body().contains("3号楼2单元"));
        assertThat(office.column("select name from staff where resident_id is not null"))
                .containsExactly("赵师傅");

        SandboxPlay.says(resident, "我住3号楼2单元501", "501");
        SandboxPlay.says(resident, "投票", "全部换新");
        SandboxPlay.says(
                resident, "投票 %s 1".formatted(program.value("select topic_id from poll where not closed")), "全部换新");
        await().until(() -> program.bean(PollRepository.class)
                        .find((long) program.value("select id from poll where not closed"))
                        .flatMap(program.bean(PollRepository.class)::tally)
                        .block()
                        .ballots()
                        .size()
                == 39);
    }

    @Test
    @Order(7)
    void goesWithTheTrialData() throws Exception {
        SandboxData data = program.bean(SandboxDataRepository.class).find().block();
        program.bean(SandboxCleanup.class)
                .delete(data, new SandboxCleanup.Choice(true, false))
                .block();

        assertThat(data.enteredCount()).isZero();
        assertThat(List.of(
                        "ticket",
                        "resident",
                        "message",
                        "media",
                        "topic",
                        "poll",
                        "activity",
                        "visit_recipient",
                        "place"))
                .allSatisfy(table -> assertThat(program.rows("select id from " + table))
                        .as(table)
                        .isEmpty());
        assertThat(office.page("/inbox").select("#sample-mark, #sample-offer")).isEmpty();
    }

    @Test
    @Order(8)
    void isRefusedWithoutTheDemo() throws Exception {
        assertThat(office.clicksLoad()).endsWith("sample-no-demo");
    }
}
