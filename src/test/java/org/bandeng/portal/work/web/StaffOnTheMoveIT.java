package org.bandeng.portal.work.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.portal.FormerWorkLinks;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.wechat.wecom.WeComApp;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repairer works from the phone: reached by a push, and acting through its link. */
@Tag(Tags.SLOW)
class StaffOnTheMoveIT extends PhoneStories {

    @Test
    @Tag(Tags.MAIN_PATH)
    void aRepairerDoesAWholeJobOnThePage() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TestResident chat = linked(zhao);
        TicketNumber number = report("sanitation", "门口堆了<b>垃圾</b>");
        long photo = photoOf(number);
        assign(number, zhao);
        String link = linkIn(weChat.awaitPush(chat.openId(), "派给您一单").toString());

        int version = ticket(number).version();
        Document page = open(link);
        assertThat(page.text()).contains("5号楼1单元602", "等您接单", "今天的活（1）");
        assertThat(page.select("#job .summary > *")).isEmpty();
        assertThat(page.select("#call").attr("href")).isEqualTo("tel:13812345678");
        assertThat(phone.get(link + "/" + number + "/media/" + photo).statusCode())
                .isEqualTo(200);
        assertThat(phone.get(link + "/" + number + "/accept").statusCode()).isEqualTo(405);
        assertThat(ticket(number).version()).isEqualTo(version);
        assertThat(program.rows("select action, subject from audit_entry where staff_id = " + zhao.value()))
                .containsExactlyInAnyOrder(
                        Map.of("action", "read-ticket", "subject", number.toString()),
                        Map.of("action", "read-medium", "subject", String.valueOf(photo)));
        assertThat(program.rows("select 1 from message where content || facts::text like '%/r/w/%'"))
                .isEmpty();

        page = send(page, "accept", Map.of());
        assertThat(send(page, "message", Map.of("words", "@王芳 你看看")).text()).contains("请去掉“@”", "@王芳 你看看");
        send(page, "message", Map.of("words", "我现在过去。"));
        page = send(page, "message", Map.of("words", "我现在过去。"));
        assertThat(page.select(".remark").eachText()).singleElement().asString().contains("我现在过去");
        weChat.awaitPush(auntLi.openId(), "跟您说：我现在过去");

        assertThat(send(page, "resolve", Map.of("words", "已经清走了")).text()).contains("请拍一张再办结", "已经清走了");
        assertThat(resolve(page, "no photo".getBytes(StandardCharsets.UTF_8)).text())
                .contains("照片没有收下");
        page = resolve(page, FakeWeChat.JPEG);
        assertThat(page.text()).contains("办结了", "今天没有别的活了").doesNotContain("13812345678");
        assertThat(page.select("#job img")).hasSize(2);
        weChat.awaitPush(auntLi.openId(), "拍了现场照片");
    }

    @Test
    void visitsAreArrangedAndOrderTheDay() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TicketNumber lamp = assign(report("lighting", "灯坏了"), zhao);
        TicketNumber door = assign(report("facilities", "门坏了"), zhao);
        Clock clock = program.bean(Clock.class);
        LocalDate day = LocalDate.now(clock).plusDays(3);
        AppointmentService visits = program.bean(AppointmentService.class);
        visits.propose(lamp, Actor.RESIDENT, Appointment.of(day.atTime(15, 0), day.atTime(15, 0), clock.getZone()), "")
                .block();
        String link = linkTo(zhao, lamp);

        Document page = open(link);
        assertThat(page.text()).contains("居民想约", "下午3点");
        assertThat(send(page, "visit", Map.of("step", "confirm")).text()).contains("约好了", "已接单");
        page = open(link + "/" + door);
        assertThat(send(page, "visit", Map.of("day", day.minusDays(9).toString(), "hours", "09:00"))
                        .text())
                .contains("已经过了");
        page = send(page, "visit", Map.of("step", "propose", "day", day.toString(), "hours", "08:00/12:00"));
        assertThat(page.text()).contains("上午，等居民回话");
        visits.confirm(door, Actor.RESIDENT, ticket(door).proposal().time(), "").block();

        assertThat(open(link).select("#later a").eachAttr("href"))
                .containsExactly(link + "/" + door, link + "/" + lamp);
    }

    @Test
    void aHeldJobIsResumedAndExplained() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TicketNumber number = assign(report("lighting", "灯坏了"), zhao);
        Document page = send(open(linkTo(zhao, number)), "accept", Map.of());

        page = send(page, "wait", Map.of("reason", "parts", "days", "2", "words", "灯管明天到货"));
        assertThat(page.select("#later a")).hasSize(1);
        page = send(page, "resume", Map.of());
        assertThat(page.select("#today a")).hasSize(1);
        assertThat(send(page, "explain", Map.of("words", "1")).text()).contains("请写一句话");
        assertThat(send(page, "explain", Map.of("words", "长".repeat(501))).text())
                .contains("最多 500 个字");
        send(page, "explain", Map.of("words", "这是供电局的路灯"));
        assertThat(ticket(number).outcome()).isEqualTo(Resolution.EXPLAINED);
    }

    @Test
    void aLinkShowsNobodyElsesTicket() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TicketNumber own = assign(report("lighting", "灯坏了"), zhao);
        TicketNumber others = assign(report("noise", "楼上砸墙"), colleague(StaffMember.Role.STEWARD));
        long photo = photoOf(others);
        String link = linkTo(zhao, own);

        assertThat(follow(phone.get(link + "/" + others)).text())
                .contains("不归您办")
                .doesNotContain("砸墙");
        assertThat(phone.get(link + "/" + own + "/media/" + photo).statusCode()).isEqualTo(404);
        assertThat(phone.get(link + "/" + others + "/media/" + photo).statusCode())
                .isEqualTo(404);
        phone.post(link + "/" + others + "/accept", Map.of());
        assertThat(ticket(others).status()).isEqualTo(TicketStatus.DISPATCHED);
        assertThat(phone.get(link.substring(0, link.length() - 4)).statusCode()).isEqualTo(404);
    }

    @Test
    void aDeadLinkStaysDeadWhenTheTicketReturns() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TicketNumber number = assign(report("lighting", "灯坏了"), zhao);
        String first = linkTo(zhao, number);

        assign(assign(number, colleague(StaffMember.Role.STEWARD)), zhao);

        assertThat(phone.get(first).statusCode()).isEqualTo(404);
        assertThat(open(linkTo(zhao, number)).text()).contains("灯坏了");
    }

    @Test
    void aLinkOfAnEarlierReleaseWorksUntilItsTicketMoves() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TicketNumber number = assign(report("lighting", "灯坏了"), zhao);
        String link = FormerWorkLinks.to(program, zhao, number);
        assertThat(open(link).text()).contains("灯坏了");
        // Such a link knows its time only to the second.
        Instant later = TestTime.now().plusSeconds(1);
        await().until(() -> TestTime.now().isAfter(later));

        assign(assign(number, colleague(StaffMember.Role.STEWARD)), zhao);

        assertThat(phone.get(link).statusCode()).isEqualTo(404);
    }

    @Test
    void aLinkEndsWithTheTicketThePhoneOrTheJob() throws Exception {
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        linked(zhao);
        TicketNumber kept = assign(report("lighting", "灯坏了"), zhao);
        String declined = linkTo(zhao, assign(report("noise", "楼上砸墙"), zhao));
        assertThat(send(open(declined), "decline", Map.of("words", "这事不归我管")).text())
                .contains("退回了")
                .doesNotContain("砸墙");
        assertThat(phone.get(declined).statusCode()).isEqualTo(404);

        String onLostPhone = linkTo(zhao, kept);
        linked(zhao);
        assertThat(phone.get(onLostPhone).statusCode()).isEqualTo(404);

        String beforeLeaving = linkTo(zhao, kept);
        open(beforeLeaving);
        staff.deactivate(zhao).then(staff.reactivate(zhao)).block();
        assertThat(phone.get(beforeLeaving).body()).contains("不能用了");
    }

    @Test
    void aHandlerTakesAnUnassignedTicketByItsLink() throws Exception {
        StaffId handler = colleague(StaffMember.Role.HANDLER);
        TicketNumber number = report("other", "井盖松了");
        Assignment before = ticket(number).assignment();
        service.change(
                        number,
                        TicketCommand.of(TicketAction.OVERDUE, Actor.SYSTEM, "")
                                .withAssignment(before.withAssignee(null)))
                .block();
        assertThat(program.bean(WorkLinks.class)
                        .linkTo(colleague(StaffMember.Role.VIEWER), number.value())
                        .block())
                .isNull();

        Document page = open(linkTo(handler, number));
        assertThat(page.select("#call")).isEmpty();
        assertThat(send(page, "accept", Map.of()).select("#call")).hasSize(1);
        assertThat(ticket(number).assignee()).isEqualTo(handler);
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void anOfficeConnectsWeComAndARepairerWithoutWeChatGetsHisWork() throws Exception {
        phone.logIn("admin", Staff.PASSWORD);
        Map<String, String> app =
                Map.of("corp-id", "ww0123456789abcdef", "agent-id", "1000002", "secret", "the-apps-secret");
        weComAnswers(
                "agent/get", "60020,\"errmsg\":\"not allow to access from your ip, from ip: 203.0.113.7, more info\"");
        Document refused = follow(phone.submit(open(SETUP), SETUP, app));
        assertThat(refused.html()).contains("203.0.113.7", "ww0123456789abcdef").doesNotContain("the-apps-secret");
        assertThat(program.bean(WeComApp.class).isConnected()).isFalse();
        weComAnswers("agent/get", "0,\"name\":\"社区派单\"");
        assertThat(follow(phone.submit(refused, SETUP, app)).html())
                .contains("社区派单")
                .doesNotContain("the-apps-secret");

        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        Document people = open("/inbox/staff?text=" + URLEncoder.encode("赵师傅", StandardCharsets.UTF_8));
        String contact = "/inbox/staff/" + zhao.value() + "/contact";
        assertThat(follow(phone.submit(people, contact, Map.of("phone", "139 1234")))
                        .html())
                .contains("电话不对", "139 1234");
        assertThat(follow(phone.submit(people, contact, Map.of("wecom", "@all")))
                        .text())
                .contains("账号只有字母");
        phone.submit(people, contact, Map.of("phone", "１３９ 0000 1234", "find", "true"));
        assertThat(program.value("select encode(phone, 'escape') from staff where id = " + zhao.value())
                        .toString())
                .doesNotContain("1390000");
        phone.submit(open(SETUP), SETUP + "/test", Map.of("staff", String.valueOf(zhao.value())));
        assertThat(appMessage("测试消息")).contains("1000002");

        TicketNumber number = assign(report("lighting", "灯坏了"), zhao);
        String offer = appMessage("派给您一单");
        assertThat(offer).contains("13812345678");
        send(open(linkIn(offer)), "accept", Map.of());
        assertThat(ticket(number).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(open("/inbox/tickets/" + number)
                        .select("#colleague-numbers a")
                        .attr("href"))
                .isEqualTo("tel:13900001234");
        assertThat(program.bean(NotificationService.class)
                        .alertStaff(zhao, Notice.of("work-voice").urgent())
                        .block())
                .isTrue();
        appMessage("发来语音");
        assertThat(open(SETUP).select("#latest").text()).contains("赵师傅 送出了");
        assertThat(open("/inbox/setup").select("#step-wecom").text()).contains("1 位员工");

        phone.submit(open(SETUP), SETUP + "/end", Map.of());
        assertThat(staff.find(zhao).block().recipient()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # errcode and more                | calls before the official account takes over
            -1                                | 2
            42001                             | 2
            60020                             | 1
            45009                             | 1
            45033                             | 1
            0,"invaliduser":"ZhaoShiFu"       | 1
            """)
    void theOfficialAccountTakesOver(String answer, int calls) throws Exception {
        program.bean(StoredSettings.class)
                .save(Map.of(
                        WeComApp.CORP_ID,
                        "ww0123456789abcdef",
                        WeComApp.AGENT_ID,
                        "1000002",
                        WeComApp.SECRET,
                        "secret"))
                .block();
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        TestResident chat = linked(zhao);
        program.bean(StaffContacts.class).saveWeComUser(zhao, "ZhaoShiFu").block();
        weComAnswers("message/send", answer);

        assign(report("lighting", "灯坏了"), zhao);

        assertThat(weChat.awaitPush(chat.openId(), "派给您一单").toString()).contains("/r/w/", "work:accept");
        assertThat(weChat.postsTo(SEND, "ZhaoShiFu")).hasSize(calls);
        phone.logIn("admin", Staff.PASSWORD);
        String warning = open("/inbox").select("#refused-wecom").text();
        assertThat(warning.contains("企业可信IP")).isEqualTo(answer.equals("60020"));
        assertThat(warning.contains("限流")).isEqualTo(answer.startsWith("450"));
    }

    @Test
    void numbersComeFromTheSpreadsheetAndStay() {
        DirectoryImportService files = program.bean(DirectoryImportService.class);
        for (String cell : List.of("139-0000-5678", "")) {
            files.importFiles(List.of(new DirectoryImportService.NamedFile(
                            "人员.csv", "姓名,职务,负责区域,手机\n钱号码,志愿者,幸福里," + cell + "\n")))
                    .block();
        }
        colleagues.add(new StaffId((long) program.value("select id from staff where name = '钱号码'")));

        assertThat(files.export().block().get(1).text()).contains("code,phone", "钱号码,志愿者,幸福里,1,,,13900005678");
    }
}
