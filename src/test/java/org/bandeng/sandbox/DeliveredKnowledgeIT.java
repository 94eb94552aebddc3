package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.sandbox.SandboxChats.hears;

import java.util.Set;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.wechat.rights.AccountKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** People know only what was delivered. No answer is taken for a question that did not arrive, and nothing outdated arrives. */
@Tag(Tags.SLOW)
class DeliveredKnowledgeIT extends LampStories {

    @ParameterizedTest
    @EnumSource(names = {"UNVERIFIED_SERVICE", "VERIFIED_SUBSCRIPTION"})
    void aDigitRatesNoUnseenSurvey(AccountKind kind) {
        reports(kind);
        wangFang.writes(number, "请问是几楼的灯？");
        chats.says(zhou, kind == AccountKind.UNVERIFIED_SERVICE ? "消息" : "你好");
        hears(zhou, "请问是几楼的灯？");
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");

        chats.says(zhou, "2");

        assertThat(score()).isNull();
        assertThat(ticket("status")).isEqualTo("resolved");
        assertThat(hears(zhou, "换了灯泡")).contains("1 到 5").doesNotContain("已接单");
        chats.says(zhou, "5");
        assertThat(score()).hasToString("5");
    }

    /** On a busy server the survey's message is written a while after the resolution. */
    @Test
    void aSlowResolutionMakesItsSurveyNoOlder() {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        settles();
        program.rows("update survey set asked_at = asked_at - interval '10 seconds' where ticket_id = " + ticket("id"));
        chats.says(zhou, "2");
        hears(zhou, "1 到 5");

        chats.says(zhou, "5");

        assertThat(score()).hasToString("5");
    }

    /** The phone shows a push before WeChat answers our call, and that answer may be slow or lost. */
    @ParameterizedTest
    @ValueSource(strings = {"sending", "unconfirmed"})
    void aHeldSurveyCountsFromItsPush(String status) {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        settles();
        chats.says(zhou, "2");
        hears(zhou, "1 到 5");
        settles();
        Object survey =
                program.value("select id from message where notice = 'resolved' and ticket_id = " + ticket("id"));
        program.rows("""
                update delivery d set status = '%s', sent_at = null, claimed_until = sent_at + interval '1 hour',
                    due_at = (select max(created_at) from message where resident_id = d.resident_id and direction = 'in')
                where message_id = %s""".formatted(status, survey));

        chats.says(zhou, "5");

        program.rows("update delivery set status = 'unconfirmed' where message_id = " + survey);
        assertThat(score()).hasToString("5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"请问是几楼的灯？", "请问是几楼的灯", "您好 麻烦说下是几楼的灯"})
    void aClerksQuestionComesWithoutTheSurvey(String question) {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.writes(number, question);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");

        assertThat(chats.says(zhou, "消息")).contains("几楼的灯").doesNotContain("1 到 5");
        assertThat(chats.says(zhou, "2")).contains("1 到 5");
        assertThat(score()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"可以", "好的", "行，没问题"})
    void aYesAgreesToNoUnseenVisit(String yes) {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(2);

        assertThat(chats.says(zhou, yes)).contains("想约").doesNotContain("约好了");
        assertThat(chats.says(zhou, "可以")).contains("约好了");
    }

    @Test
    void askingAboutAnUnseenResultGetsTheResult() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");

        assertThat(chats.says(zhou, "修好没")).contains("换了灯泡").doesNotContain("没弄好吗");
    }

    @Test
    void aYesAcceptsNoUnseenJob() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        StaffId zhao = new StaffId((long) program.value("select id from staff where name = '赵师傅'"));
        Phone phone = chats.newPhone();
        chats.says(phone, "绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
        dispatchTo(zhao);

        assertThat(chats.says(phone, "好的")).contains("派给您一单，编号 " + number);
        assertThat(ticket("status")).isEqualTo("dispatched");
        chats.says(phone, "退回 " + number + " 我在外地");
        dispatchTo(zhao);
        assertThat(chats.says(phone, "1")).contains("派给您一单，编号 " + number);
        assertThat(ticket("status")).isEqualTo("dispatched");
        chats.says(phone, "1");
        assertThat(ticket("status")).isEqualTo("accepted");
    }

    @Test
    void templatesSayTodayAndHowManyJobs() {
        reports(AccountKind.VERIFIED_SERVICE);
        StaffId zhao = new StaffId((long) program.value("select id from staff where name = '赵师傅'"));
        Phone phone = chats.newPhone();
        chats.says(phone, "绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
        fallsSilent(phone);
        dispatchTo(zhao);
        TicketNumber first = number;
        reports(AccountKind.VERIFIED_SERVICE);
        program.rows("update ticket set priority = 'today' where number = " + number);

        dispatchTo(zhao);
        assertThat(hears(phone, "【当天办】")).contains("派给您：");

        program.bean(TicketService.class)
                .reassignAllOf(zhao, ticket -> true, ChangeReason.AWAY)
                .blockLast();
        assertThat(hears(phone, "转走了")).containsPattern("转走了[0-9]+单：");
        // Only the latest ticket is tidied up, and the next test's repairer could be offered this one.
        wangFang.does(TicketAction.WITHDRAW, first, "不用办了");
    }

    @Test
    void aLateNoticeNamesThePresentPlace() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");

        assertThat(chats.says(zhou, number + " 地点说错了，是3号楼1单元"))
                .contains("3号楼1单元")
                .doesNotContain("3号楼2单元）又接着办了");
    }

    @Test
    void anExpiredNoticeIsNotRetried() {
        reports(AccountKind.VERIFIED_SERVICE);
        program.bean(Faults.class).set(Set.of(Fault.BUSY));
        announces("今晚消杀");
        await().until(() -> program.rows("select 1 from broadcast").isEmpty());
        settles();

        program.rows("update delivery set expires_at = due_at - interval '1 hour' where unasked");
        program.bean(Faults.class).set(Set.of());
        wangFang.writes(number, "师傅下午过去");

        await().until(() -> program.rows("select 1 from delivery where unasked and status in ('pending', 'sending')")
                .isEmpty());
        assertThat(hears(zhou, "师傅下午过去")).doesNotContain("今晚消杀");
    }

    @ParameterizedTest
    @EnumSource(names = {"UNVERIFIED_SERVICE", "VERIFIED_SUBSCRIPTION"})
    void onlyWhatIsStillTrueArrives(AccountKind kind) {
        reports(kind);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(2);
        wangFang.writes(number, "灯泡要现买");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");
        settles();

        chats.says(zhou, "你好");

        assertThat(hears(zhou, "又接着办了")).contains("灯泡要现买").doesNotContain("已接单", "想约", "换了灯泡", "1 到 5");
    }

    @Test
    void thePresentStateReplacesADroppedNotice() {
        reports(AccountKind.UNVERIFIED_SERVICE);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.resolves(number, "换了灯泡");
        wangFang.does(TicketAction.REOPEN, number, "");
        settles();
        program.rows(
                "update delivery set status = 'failed' where message_id in (select id from message where notice = 'reopened')");

        assertThat(chats.says(zhou, "消息")).containsOnlyOnce("现在是：已派单").doesNotContain("换了灯泡");
    }

    @Test
    void aLateNoticeNamesDates() {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        fallsSilent(zhou);
        wangFang.does(TicketAction.ACCEPT, number, "");
        proposes(1);
        wangFang.writes(number, "明天带梯子来");
        settles();
        program.rows("update message set created_at = created_at - interval '1 day' where ticket_id = " + ticket("id"));
        int before = zhou.lines().size();

        chats.says(zhou, "你好");

        hears(zhou, "】王芳：明天带梯子来");
        assertThat(zhou.lines().subList(before, zhou.lines().size()))
                .filteredOn(line -> line.text().contains("想约"))
                .singleElement()
                .matches(line -> !line.text().contains("明天"));
    }

    private void dispatchTo(StaffId assignee) {
        program.bean(TicketService.class)
                .change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(assignee))
                .block();
    }
}
