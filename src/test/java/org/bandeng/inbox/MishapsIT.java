package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What goes wrong in a day's work: a wrong click, a colleague who leaves, an expired login, far too much text. */
@Tag(Tags.SLOW)
class MishapsIT extends TownStories {

    private final TestResident li = TestResident.of(program);

    private static String path(TicketNumber number) {
        return "/inbox/tickets/" + number;
    }

    @Test
    void anUndoneResolutionKeepsItsAssigneeAndDeadline() throws Exception {
        TicketNumber number = li.reports("1号楼3单元楼道灯坏了");
        fitterZhao.says("接单 " + number);
        Ticket before = ticket(number);
        String promised = found(hears(li, "已接单"), "(最晚.*办好)");
        clock.goOn(Duration.ofMinutes(50));
        sends(path(number), "/resolve", "note=换了灯泡");

        sends(path(number), "/undo");

        assertThat(ticket(number).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(ticket(number).assignment()).isEqualTo(before.assignment());
        assertThat(hears(li, "刚才点错了")).contains("已接单", promised);
        assertThat(hears(fitterZhao, "可以接着办")).contains("编号 " + number, "最晚后天10:00办好");
    }

    @Test
    void aReopenedTicketIsNotResolvedInTheFigures() throws Exception {
        TicketNumber number = li.reports("1号楼3单元楼道灯坏了");
        sends(path(number), "/resolve", "note=换了灯泡");
        assertThat(resolvedShare()).startsWith("100");

        sends(path(number), "/reopen");

        assertThat(resolvedShare()).startsWith("0");
    }

    private String resolvedShare() throws Exception {
        return page("/inbox/figures")
                .selectFirst(".tiles > div:contains(办结率) dd")
                .text();
    }

    @Test
    void aMergeTakesOneClickAndCanBeUndone() throws Exception {
        TicketNumber first = TestResident.of(program).reports("2号楼3单元楼道灯坏了");
        TicketNumber second = li.reports("2号楼3单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, second, "");
        sends(path(second), "/tasks", "office=供电所", "words=查线路");
        Ticket before = ticket(second);
        await().until(() ->
                !page(path(second)).select("#same button:not([data-confirm])").isEmpty());

        assertThat(sends(path(second), "/merge", "other=" + first, "sure=true")).isEqualTo(path(first));
        assertThat(page(path(first)).select(".tasks").text()).contains("查线路");
        assertThat(clerk.fillIn(page(path(first)), path(second) + "/unmerge")).isEqualTo(path(second));

        assertThat(ticket(second).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(ticket(second).assignment()).isEqualTo(before.assignment());
        assertThat(followersOf(first)).isZero();
        assertThat(page(path(first)).select(".tasks")).isEmpty();
        assertThat(page(path(second)).select(".tasks").text()).contains("查线路");
        assertThat(hears(li, "还是单独给您办")).contains("编号 " + second, "已接单");
    }

    @Test
    void aMatterForTodayIsNotMergedIntoAnOrdinaryOneUnasked() throws Exception {
        TicketNumber ordinary = TestResident.of(program).reports("5号楼3单元楼道灯坏了");
        TicketNumber today = li.reports("5号楼3单元楼道灯坏了");
        sends(path(today), "/priority", "priority=today");

        assertThat(tries(path(today), "/merge", "other=" + ordinary)).contains("problem=unlike");
        assertThat(ticket(today).status().isOpen()).isTrue();
    }

    @Test
    void aMergeThatIsUndoneLateGetsANewDeadline() throws Exception {
        TicketNumber last = TestResident.of(program).reports("3号楼3单元楼道灯坏了");
        TicketNumber middle = TestResident.of(program).reports("3号楼3单元楼道灯坏了");
        TicketNumber first = li.reports("3号楼3单元楼道灯坏了");
        sends(path(first), "/merge", "other=" + middle);
        sends(path(middle), "/merge", "other=" + last);
        clock.goOn(Duration.ofHours(5));
        String token = page(path(first)).selectFirst("[name=_csrf]").val();

        sends(path(first), "/unmerge");

        assertThat(ticket(first).dueAt()).isAfter(clock.instant());
        assertThat(followersOf(last))
                .as("the reporter of the one that is still merged")
                .isOne();
        assertThat(clerk.post(path(first) + "/unmerge", Map.of("_csrf", token))
                        .headers()
                        .firstValue("location"))
                .contains(path(first) + "?problem=impossible");
    }

    private static long followersOf(TicketNumber number) {
        return program.bean(TicketRepository.class)
                .followersOf(ticket(number).id())
                .count()
                .block();
    }

    @ParameterizedTest
    @CsvSource({"/left, , ", "'', viewer, ''", "'', handler, 幸福里9号楼"})
    void ticketsPassOnWhenTheirAssigneeLosesTheRight(String action, String role, String scope) throws Exception {
        TicketNumber number = li.reports("4号楼3单元楼道灯坏了");
        StaffId handler = handlerOf(number);

        changeRights(handler, action, role == null ? Map.of() : Map.of("role", role, "scope", scope));

        assertThat(ticket(number).assignee()).isNotEqualTo(handler);
        assertThat(hears(li, "已派给")).contains("编号 " + number, "最晚").doesNotContain("周敏");
    }

    @Test
    void aPromotionTakesNoTicketAway() throws Exception {
        TicketNumber number = li.reports("4号楼3单元楼道灯坏了");
        StaffId handler = handlerOf(number);

        changeRights(handler, "", Map.of("role", "dispatcher", "scope", "幸福里4号楼"));

        assertThat(ticket(number).assignee()).isEqualTo(handler);
    }

    @Test
    void theReporterHearsWhoFollowsSomebodyWhoHadAccepted() {
        TicketNumber number = li.reports("4号楼3单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");

        wangFang.does(TicketAction.DECLINE, number, "请假了");

        await().until(() -> !heard(li, "dispatched|passed-up").isEmpty());
        assertThat(heard(li, "")).noneMatch(text -> text.contains("请假了"));
    }

    @ParameterizedTest
    @CsvSource({"/left", "''"})
    void aConversationPassesOnToo(String action) throws Exception {
        li.says("人工");
        StaffId handler = hire();
        program.bean(StaffReplyService.class)
                .sendText(new ResidentId(Long.parseLong(idOf(li))), handler, "周敏", "请说", null, false)
                .block();
        String conversation = "/inbox/residents/" + idOf(li);
        assertThat(page("/inbox?view=unassigned").select(".entry-title").eachAttr("href"))
                .doesNotContain(conversation);

        changeRights(handler, action, Map.of("role", "viewer"));

        assertThat(page("/inbox?view=unassigned").select(".entry-title").eachAttr("href"))
                .contains(conversation);
        assertThat(page(conversation).text()).doesNotContain("周敏答复的");
    }

    private static StaffId hire() {
        return program.bean(StaffRepository.class)
                .add("zhou" + System.nanoTime(), "周敏", StaffMember.Role.HANDLER, "{noop}never-used")
                .block()
                .id();
    }

    private static StaffId handlerOf(TicketNumber number) {
        StaffId handler = hire();
        program.bean(TicketService.class)
                .change(number, TicketCommand.of(TicketAction.ACCEPT, Actor.staff(handler), ""))
                .block();
        return handler;
    }

    private void changeRights(StaffId staff, String action, Map<String, String> fields) throws Exception {
        assertThat(clerk.submit(page("/inbox/staff"), "/inbox/staff/" + staff.value() + action, fields)
                        .statusCode())
                .isEqualTo(303);
    }

    @Test
    void aFormWithoutALoginLeadsToTheLoginPage() throws Exception {
        Clerk expired = new Clerk(program);

        assertThat(expired.postForm("/inbox/report", "words=x&_csrf=old")
                        .headers()
                        .firstValue("location"))
                .contains("/login?ended");
        assertThat(shown(expired, "/login?ended").text()).contains("登录已经过期，刚才的操作没有办");
        assertThat(clerk.postForm("/inbox/report", "words=x&_csrf=old").body()).contains("请返回，再提交一次");
    }

    @ParameterizedTest
    @CsvSource({"/inbox/report, 太长", "/login, 太长", "/r/t/any/rating, 写的字太多"})
    void aFormThatIsTooLargeSaysSo(String action, String words) throws Exception {
        HttpResponse<String> answer = clerk.postForm(action, "words=" + "a".repeat(2 * 1024 * 1024));

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains(words);
    }

    @Test
    void noFormFailsOnVeryLongText() throws Exception {
        TicketNumber number = li.reports("5号楼2单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");
        SoftAssertions softly = new SoftAssertions();
        for (String page : List.of(
                path(number),
                "/inbox/residents/" + idOf(li),
                "/inbox",
                "/inbox/report",
                "/inbox/staff",
                "/inbox/topics",
                "/inbox/activities",
                "/inbox/visits",
                "/inbox/documents",
                "/inbox/organisations",
                "/inbox/directory/places")) {
            for (Element form : page(page)
                    .select(
                            "form[method=post]:not([enctype], [action~=staff/[0-9]]):has(textarea, input:not([type]))")) {
                Map<String, String> fields = new HashMap<>();
                form.select("input[type=hidden]").forEach(field -> fields.put(field.attr("name"), field.val()));
                form.select("textarea, input:not([type])")
                        .forEach(field -> fields.put(field.attr("name"), "长1".repeat(5_000)));
                softly.assertThat(clerk.post(form.attr("action"), fields).statusCode())
                        .as(form.attr("action"))
                        .isLessThan(400);
            }
        }
        softly.assertAll();
    }
}
