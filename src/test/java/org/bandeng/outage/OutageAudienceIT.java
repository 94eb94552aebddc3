package org.bandeng.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.Outbox;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What each resident was last told of a utility is true for their home. Each story begins on a Monday at 9:00. */
@Tag(Tags.SLOW)
class OutageAudienceIT extends TownStories {

    private static final String OUTAGES = "/inbox/outages";
    private static final String TEMPLATE = "/cgi-bin/message/template/send";

    @Test
    void noEndIsToldWhileAnotherOutageLasts() throws Exception {
        TestResident both = livingAt("3号楼2单元501");
        TestResident one = livingAt("4号楼1单元101");
        TestResident asleep = livingAt("3号楼1单元101");
        closeWindow(asleep);
        String first = water("end=12:00", at("3号楼"), at("4号楼"));
        String second = water("end=18:00", at("3号楼"));
        assertThat(hears(both, "9:00–18:00")).contains("另有一条停水通知照旧", "9:00–12:00");
        hears(one, "停水通知");
        hears(asleep, "9:00–18:00");

        clock.becomes(today() + "T10:00");
        sends(first, "/restore");

        hears(one, "提前结束了");
        assertThat(hears(both, "仍然有效")).containsSubsequence("9:00–18:00", "已经结束");
        hears(asleep, "仍然有效");
        assertThat(weChat.postsTo(TEMPLATE, asleep.openId()).toString())
                .contains("仍然有效：停水：幸福里3号楼")
                .doesNotContain("恢复");
        assertThat(written(both)).doesNotContain("outage-restored");
        sends(second, "/restore");
        hears(both, "提前结束了");
    }

    @Test
    void neitherThePlannedEndNorACancellationHidesAnother() throws Exception {
        TestResident auntLi = livingAt("6号楼1单元101");
        water("end=10:00", at("6号楼"));
        String mistake = water("end=11:00", at("6号楼"));
        String main = water("end=18:00", at("6号楼"));
        water("startDay=" + today().plusDays(2), "start=09:00", "end=15:00", at("6号楼"));
        hears(auntLi, "9:00–15:00");
        assertThat(auntLi.says("我家停水了")).contains("9:00–10:00", "9:00–18:00");

        sends(mistake, "/cancel", "reason=发重了");
        assertThat(hears(auntLi, "发重了")).containsSubsequence("仍然有效", "9:00–18:00", "取消的是另一条");
        clock.becomes(today() + "T10:01");
        assertThat(hears(auntLi, "已经结束")).contains("9:00–18:00");
        sends(main, "/restore");

        assertThat(hears(auntLi, "提前结束了")).contains("另有一条", "9:00–15:00");
        assertThat(written(auntLi)).doesNotContain("outage-over", "outage-cancelled");
    }

    @Test
    void aReportFromABuildingStandsInForAHome() throws Exception {
        TestResident reporter = reporting("7号楼2单元楼道灯坏了");
        TestResident passerBy = reporting("东门的路灯不亮了");
        TestResident visitor = livingAt("8号楼1单元101");
        visitor.reports("7号楼1单元门口垃圾没人清");
        fitterZhao.reports("7号楼3单元电梯按钮坏了");
        TestResident gone = reporting("7号楼1单元楼道灯坏了");
        gone.event("unsubscribe", "");
        assertThat(program.value("select home_id is null from resident where id = " + idOf(reporter)))
                .isEqualTo(true);
        assertThat(page(OUTAGES + "/reach?" + at("7号楼")).text()).contains("会发给 1 位居民");
        assertThat(page(OUTAGES + "/reach?" + at("幸福里")).text()).contains("会发给 2 位居民");

        String outage = water("end=17:00", at("7号楼"));

        hears(reporter, "停水通知");
        assertThat(page(outage).text()).contains("已送到 1 人").doesNotContain("没送到");
        assertThat(List.of(passerBy, visitor, fitterZhao, gone))
                .allMatch(each -> written(each).isEmpty());
        gone.event("subscribe", "");
        hears(gone, "停水通知");
    }

    @Test
    void aLaterAddressBringsItsNoticeOnce() throws Exception {
        String outage = water("end=17:00", at("2号楼"));
        String other = water("end=15:00", at("1号楼"));

        TestResident zhou = livingAt("2号楼1单元101");
        hears(zhou, "9:00–17:00");
        zhou.says("换地址");
        zhou.says("1号楼1单元101");
        hears(zhou, "9:00–15:00");
        sends(outage, "/restore");

        assertThat(written(zhou)).containsExactly("outage-announced", "outage-elsewhere", "outage-announced");
        assertThat(page(outage).text()).contains("已送到 0 人").doesNotContain("没有送到");
        assertThat(page(other).text()).contains("已送到 1 人");
    }

    @Test
    void aSmallerAreaReleasesOnlyThoseOutsideIt() throws Exception {
        TestResident released = livingAt("9号楼1单元101");
        TestResident stillOff = livingAt("11号楼1单元101");
        TestResident unitUnknown = livingAt("10号楼1单元101");
        program.rows("update resident set home_id = %s where id = %s".formatted(placeId("10号楼"), idOf(unitUnknown)));
        String unit = "places=" + program.value("select min(id) from place where parent_id = " + placeId("10号楼"));
        String outage = water("end=17:00", at("9号楼"), at("10号楼"), at("11号楼"));
        water("end=19:00", at("11号楼"));
        List.of(released, stillOff, unitUnknown).forEach(each -> hears(each, "停水通知"));

        sends(outage, "/change", unit);

        hears(released, "不包括您家");
        assertThat(hears(stillOff, "仍然有效")).contains("9:00–19:00");
        hears(unitUnknown, "请以这条为准");
        assertThat(page(outage).text()).contains("已送到 1 人");
        sends(outage, "/restore");
        hears(unitUnknown, "提前结束了");
        assertThat(written(released)).containsExactly("outage-announced", "outage-excluded");
    }

    @Test
    void theReminderFollowsTheStartAndComesOnce() throws Exception {
        TestResident auntLi = livingAt("12号楼1单元101");
        closeWindow(auntLi);
        String outage = water("start=12:00", "end=18:00", at("12号楼"));
        hears(auntLi, "停水通知");
        sends(outage, "/change", "start=14:00");
        hears(auntLi, "有改动");
        clock.becomes(today() + "T12:00");
        keepUp();
        clock.becomes(today() + "T13:30");
        TestResident justTold = livingAt("12号楼1单元102");
        hears(justTold, "停水通知");
        assertThat(written(auntLi)).doesNotContain("outage-reminder");

        clock.becomes(today() + "T14:00");

        assertThat(hears(auntLi, "提醒您")).contains("14:00–18:00");
        assertThat(weChat.postsTo(TEMPLATE, auntLi.openId()).toString()).contains("提醒：停水：幸福里12号楼");
        keepUp();
        assertThat(written(auntLi)).containsOnlyOnce("outage-reminder");
        assertThat(written(justTold)).containsExactly("outage-announced");
        assertThat(page(outage).text()).contains("已送到 2 人");
    }

    @Test
    void theNoticeOfAnEarlierReleaseIsNotRepeated() throws Exception {
        TestResident auntLi = livingAt("5号楼1单元101");
        String outage = water("start=14:00", "end=18:00", at("5号楼"));
        hears(auntLi, "停水通知");
        program.rows("update message set facts = facts - 'mentions' where notice = 'outage-announced'");

        clock.becomes(today() + "T14:00");
        hears(auntLi, "提醒您");
        sends(outage, "/restore");

        assertThat(written(auntLi)).containsExactly("outage-announced", "outage-reminder", "outage-restored");
    }

    @Test
    void aWaitingMentionIsFollowedByTheEnd() throws Exception {
        TestResident auntLi = livingAt("1号楼2单元101");
        String first = water("end=12:00", at("1号楼"));
        hears(auntLi, "停水通知");
        closeWindow(auntLi);
        weChat.answers(TEMPLATE, 43101, "user refuse to accept the msg");
        String second = water("end=18:00", at("1号楼"));
        awaitHeld(auntLi, 1);
        sends(first, "/restore");
        awaitHeld(auntLi, 2);
        sends(second, "/restore");
        awaitHeld(auntLi, 2);

        auntLi.says("你好");

        hears(auntLi, "提前结束了");
        assertThat(heard(auntLi, "outage").get(0)).contains("提前结束了");
    }

    @Test
    void whoeverHasMovedAwayHearsOnlyOfOwnTickets() throws Exception {
        TestResident tenant = livingAt("1号楼2单元102");
        TicketNumber lamp = tenant.reports("1号楼2单元我家门口的灯坏了");
        String before = water("end=12:00", at("1号楼"));
        hears(tenant, "停水通知");
        tenant.says("我搬走了");
        assertThat(tenant.says("是")).contains("住址删了");

        sends(before, "/restore");
        water("end=18:00", at("1号楼"));
        Notice toAll =
                Notice.of("announcement").with("number", 0).with("text", "周六灭蚊").with("time", today());
        program.bean(Outbox.class)
                .putAll(
                        List.of(ticket(lamp).resident()),
                        program.bean(NotificationService.class).render(toAll),
                        true)
                .block();
        Actor repairer = Actor.staff(new StaffId(Long.parseLong(staffId("赵师傅"))));
        for (TicketAction action : List.of(TicketAction.ACCEPT, TicketAction.RESOLVE)) {
            program.bean(TicketService.class)
                    .change(lamp, TicketCommand.of(action, repairer, "换了灯泡"))
                    .block();
        }

        hears(tenant, "换了灯泡");
        assertThat(heard(tenant, "announcement")).isEmpty();
        assertThat(written(tenant)).containsExactly("outage-announced");
        tenant.says("换地址");
        tenant.says("1号楼2单元102");
        hears(tenant, "18:00");
    }

    @Test
    void movingAwayDropsAWaitingNotice() throws Exception {
        TestResident tenant = livingAt("1号楼2单元202");
        closeWindow(tenant);
        weChat.answers(TEMPLATE, 43101, "user refuse to accept the msg");
        water("end=18:00", at("1号楼"));
        awaitHeld(tenant, 1);

        sends("/inbox/residents/" + idOf(tenant), "/contact", "place=");

        assertThat(written(tenant)).isEmpty();
    }

    @Test
    void aReleasedNoticeLeavesTheMoveConfirmable() throws Exception {
        TestResident tenant = livingAt("1号楼2单元302");
        closeWindow(tenant);
        weChat.answers(TEMPLATE, 43101, "user refuse to accept the msg");
        water("end=18:00", at("1号楼"));
        awaitHeld(tenant, 1);
        tenant.says("我搬走了");
        hears(tenant, "停水通知");

        assertThat(tenant.says("是")).contains("住址删了");
    }

    private String water(String... typed) throws Exception {
        return sends(
                OUTAGES,
                "",
                Stream.concat(Stream.of("utility=water"), Stream.of(typed)).toArray(String[]::new));
    }

    private static TestResident reporting(String words) {
        TestResident resident = TestResident.of(program);
        resident.reports(words);
        return resident;
    }

    private static void keepUp() {
        program.bean(OutageNotifications.class).keepUp().block();
    }

    private static void closeWindow(TestResident resident) {
        program.rows("delete from service_window where resident_id = " + idOf(resident));
    }

    private static void awaitHeld(TestResident resident, long count) {
        await().until(() -> program.value(
                        "select count(*) from delivery where status = 'held' and resident_id = " + idOf(resident))
                .equals(count));
    }

    /** Returns the names of this week's notices of outages to a resident, the oldest first. */
    private static List<Object> written(TestResident resident) {
        return program.rows("""
                select notice from message m join delivery on message_id = m.id
                where m.resident_id = %s and notice like 'outage-%%' and m.created_at >= '%s' order by m.id""".formatted(idOf(resident), today())).stream()
                .map(row -> row.get("notice"))
                .toList();
    }

    private static String at(String place) {
        return "places=" + placeId(place);
    }

    private static Object placeId(String place) {
        return program.value("select min(id) from place where name = '" + place + "'");
    }
}
