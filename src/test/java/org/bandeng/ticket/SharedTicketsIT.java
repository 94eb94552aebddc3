package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.media.MediaService;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.portal.WorkLinkService;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody's report ends, moves or loses priority through another resident's act or a merge. */
@Tag(Tags.SLOW)
class SharedTicketsIT extends TownStories {

    private static final String JOINED = "5号楼2单元楼道灯不亮，老人下楼看不见";

    private final TestResident first = TestResident.of(program);
    private final TestResident second = TestResident.of(program);
    private final StaffId zhao = new StaffId(Long.parseLong(staffId("赵师傅")));

    @ParameterizedTest
    @ValueSource(strings = {"撤回", "说错了，是9号楼1单元", "/category 门禁坏了", "/place 9号楼1单元"})
    void aFollowersReportOutlastsTheReporters(String act) throws Exception {
        TicketNumber lamp = sharedLamp();
        Ticket before = ticket(lamp);

        if (act.startsWith("/")) {
            Clerk phone = new Clerk(program);
            String[] formAndWords = act.split(" ", 2);
            phone.fillIn(shown(phone, pathOf(before)), pathOf(before) + formAndWords[0], "words=" + formAndWords[1]);
        } else {
            first.says(act);
        }

        Ticket own = openTicketOf(second);
        assertThat(ticket(lamp).status().isOpen()
                        && ticket(lamp).place().equals(before.place())
                        && ticket(lamp).category().equals(before.category()))
                .isFalse();
        assertThat(own.resident()).isEqualTo(id(second));
        assertThat(own)
                .extracting(Ticket::place, Ticket::category, Ticket::assignee, Ticket::dueAt)
                .containsExactly(before.place(), "lighting", zhao, before.dueAt());
        assertThat(hears(second, "照常办"))
                .contains("编号 " + own.number(), "最晚", "由赵师傅负责")
                .doesNotContain("602");
        assertThat(heard(second, "withdrawn|relocated")).isEmpty();
        assertThat(hears(fitterZhao, "一起报的邻居")).contains("编号 " + own.number(), "老人下楼");
        assertThat(pageOf(own).text()).contains("老人下楼").doesNotContain("602");
    }

    @Test
    void allFollowersKeepPriorityAndRepairer() throws Exception {
        TicketNumber lamp = sharedLamp();
        TestResident third = TestResident.of(program);
        joins(third, "5号楼2单元楼道灯坏了");
        sends("/inbox/tickets/" + lamp, "/priority", "priority=today");
        fitterZhao.says("接单 " + lamp);
        Clerk phone = new Clerk(program);

        phone.fillIn(pageOf(ticket(lamp)), pathOf(ticket(lamp)) + "/withdraw", "words=不用了");

        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.WITHDRAWN);
        assertThat(openTicketOf(third)).isEqualTo(openTicketOf(second)).matches(Ticket::isForToday);
        assertThat(openTicketOf(third).assignee()).isEqualTo(zhao);
        hears(third, "照常办");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void theReporterHearsThatNeighboursGoOn() {
        sharedLamp();

        assertThat(first.says("撤回")).contains("撤回了", "这一单不派人来", "邻居也报了");
    }

    @Test
    void aFollowerWithdrawsOnlyTheirOwnReport() {
        TicketNumber lamp = sharedLamp();

        second.says("说错了，是9号楼1单元");
        assertThat(second.says("撤回 " + lamp)).contains("您那一份不办了").doesNotContain("不派人来");

        assertThat(openTicketOf(first).placeText()).contains("5号楼2单元");
        assertThat(program.bean(TicketRepository.class)
                        .followersOf(ticket(lamp).id())
                        .collectList()
                        .block())
                .isEmpty();
    }

    @Test
    void aCorrectionOfAFollowedTicketMovesNoOwnOne() {
        TicketNumber lamp = sharedLamp();
        TicketNumber own = second.reports("3号楼1单元垃圾桶满了没人收");

        second.says("编号" + lamp + " 地址说错了，是9号楼1单元");

        assertThat(ticket(own).placeText()).contains("3号楼1单元");
    }

    @Test
    void aReportAfterTheCorrectionOfAFollowedTicketIsRegistered() {
        TicketNumber lamp = sharedLamp();

        assertThat(second.says("编号" + lamp + " 地址说错了，是9号楼1单元。另外3号楼1单元垃圾桶满了没人收")).contains("登记好了");
    }

    @Test
    void aReportOutlastsTheReportersErasure() {
        TicketNumber lamp = sharedLamp();
        String erased = "select 1 from resident where erased_at is not null and id = " + idOf(first);

        first.event("user_authorization_revoke", "");

        await().until(() -> !program.rows(erased).isEmpty());
        assertThat(openTicketOf(second).number()).isEqualTo(lamp);
    }

    @Test
    void aFollowersWordsAndPictureReachOnlyStaff() throws Exception {
        TicketNumber lamp = sharedLamp();
        long photo = photoOf(second, lamp);

        assertThat(hears(fitterZhao, "老人下楼")).contains("编号 " + lamp);
        assertThat(jobPage(lamp).select(".remark").text()).contains("老人下楼");
        assertThat(jobPage(lamp).select("img[src]")).hasSize(1);
        assertThat(page("/inbox/tickets/" + lamp).select(".history").text()).contains("老人下楼");
        assertThat(pageOf(ticket(lamp)).outerHtml()).doesNotContain("老人下楼", "/media/" + photo);

        first.says("撤回");
        assertThat(pageOf(openTicketOf(second)).outerHtml()).contains("/media/" + photo);
    }

    @Test
    void anUnmergeGivesEachTicketItsOwnBack() throws Exception {
        TicketNumber kept = toZhao(first.reports("东门有车乱停，车牌宁A11111"));
        TicketNumber duplicate = second.reports("东门有辆白色面包车乱停，车牌宁A22222");
        photoOf(second, duplicate);

        merge(duplicate, kept);
        assertThat(ticket(kept).parking().plate()).isEqualTo("宁A11111、宁A22222");
        assertThat(hears(fitterZhao, "并到了您的")).contains("白色面包车");
        assertThat(jobPage(kept).select(".remark").text()).contains("白色面包车");
        assertThat(jobPage(kept).select("img[src]")).hasSize(1);
        assertThat(pageOf(ticket(kept)).text()).contains("宁A11111").doesNotContain("22222", "面包车");

        sends("/inbox/tickets/" + duplicate, "/unmerge");
        assertThat(ticket(kept).parking().plate()).isEqualTo("宁A11111");
        assertThat(ticket(duplicate).parking().plate()).isEqualTo("宁A22222");
        assertThat(jobPage(kept).select(".remark, img[src]")).isEmpty();
        hears(fitterZhao, "分出去另外办");
    }

    @Test
    void aReporterCorrectsOnlyTheirOwnPlate() {
        TicketNumber kept = first.reports("东门有车乱停，车牌宁A11111");
        merge(second.reports("东门有辆白色面包车乱停，车牌宁A22222"), kept);

        assertThat(first.says("车牌说错了，是宁A33333")).doesNotContain("22222");

        assertThat(ticket(kept).parking().plate()).isEqualTo("宁A33333、宁A22222");
    }

    @Test
    void aFollowersAdditionsGoWithTheirReport() {
        TicketNumber lamp = sharedLamp();
        second.says("编号" + lamp + " 是三楼拐角那一盏");

        first.says("撤回");

        assertThat(openTicketOf(second).summary()).contains("老人下楼", "三楼拐角").doesNotContain("602");
    }

    @Test
    void aFollowersReportGoesToNobodyOnLeave() {
        TicketNumber lamp = sharedLamp();
        fitterZhao.says("接单 " + lamp);
        fitterZhao.says("请假三天");

        first.says("撤回");

        assertThat(openTicketOf(second).assignee()).isNotEqualTo(zhao);
        fitterZhao.says("销假");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anErasureFindsWordsOnAnothersTicket(boolean joined) {
        TicketNumber lamp = toZhao(first.reports("5号楼2单元楼道灯不亮"));
        if (joined) {
            joins(second, JOINED);
            second.says("撤回 " + lamp);
        } else {
            merge(second.reports(JOINED), lamp);
        }
        hears(fitterZhao, "老人下楼");

        second.event("user_authorization_revoke", "");

        await().until(() -> program.rows("""
                select 1 from ticket t where number = %s and (
                    exists (select from ticket_event where ticket_id = t.id and note like '%%老人下楼%%')
                    or exists (select from message m where ticket_id = t.id and m::text like '%%老人下楼%%'))""".formatted(lamp)).isEmpty());
    }

    @Test
    void aPlateThatBothNamedStaysWithBoth() throws Exception {
        TicketNumber kept = first.reports("东门有车乱停，车牌宁A11111");
        TicketNumber duplicate = second.reports("东门有辆面包车乱停，车牌宁A11111");

        merge(duplicate, kept);
        sends("/inbox/tickets/" + duplicate, "/unmerge");

        assertThat(ticket(kept).parking().plate()).isEqualTo("宁A11111");
    }

    @Test
    void aMergedTicketComesBackWhenTheOtherIsWithdrawn() throws Exception {
        TicketNumber kept = first.reports("5号楼2单元楼道灯不亮");
        TicketNumber duplicate = second.reports(JOINED);
        merge(duplicate, kept);
        sends("/inbox/tickets/" + kept, "/priority", "priority=today");

        first.says("撤回");

        assertThat(ticket(kept).status()).isEqualTo(TicketStatus.WITHDRAWN);
        assertThat(openTicketOf(second))
                .matches(Ticket::isForToday)
                .extracting(Ticket::number)
                .isEqualTo(duplicate);
        assertThat(hears(second, "照常办")).contains("编号 " + duplicate);
    }

    @Test
    void aResidentsMergeDoesNotMoveFollowers() {
        TicketNumber lamp = sharedLamp();
        TicketNumber elsewhere = first.reports("9号楼1单元楼道灯不亮");

        program.bean(TicketRelations.class)
                .mergeByReporter(lamp, elsewhere, id(first))
                .block();

        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.MERGED);
        assertThat(openTicketOf(second).place()).isEqualTo(ticket(lamp).place());
    }

    @Test
    void noMergeDropsAnAgreedVisit() throws Exception {
        TicketNumber one = withVisit(first.reports("5号楼2单元楼道灯不亮"));
        TicketNumber other = withVisit(second.reports(JOINED));
        TicketNumber plain = first.reports("9号楼1单元楼道灯不亮");

        assertThat(tries("/inbox/tickets/" + other, "/merge", "other=" + one)).contains("agreed-visit");
        program.bean(TicketRelations.class)
                .mergeByReporter(one, plain, id(first))
                .block();

        assertThat(ticket(plain).status()).isEqualTo(TicketStatus.MERGED);
        assertThat(List.of(one, other))
                .allMatch(each -> ticket(each).comingVisit(clock.instant()).isPresent());
    }

    @Test
    void aCorrectedRatingDoesNotEndALaterReport() {
        TicketNumber lamp = toZhao(first.reports("5号楼2单元楼道灯不亮"));
        fitterZhao.says("接单 " + lamp);
        wangFang.resolves(lamp, "换了灯泡");
        hears(first, "换了灯泡");
        aMomentPasses();
        first.says("1");
        joins(second, JOINED);

        assertThat(first.says("打错了，是5分")).contains("5 分");

        assertThat(openTicketOf(second).number()).isEqualTo(lamp);
    }

    private TicketNumber sharedLamp() {
        TicketNumber lamp = toZhao(first.reports("5号楼2单元602门口楼道灯不亮"));
        joins(second, JOINED);
        return lamp;
    }

    private static void joins(TestResident neighbour, String words) {
        assertThat(neighbour.says(words)).contains("已经报过了");
        assertThat(neighbour.says("是")).contains("也告诉您");
    }

    private TicketNumber toZhao(TicketNumber number) {
        TicketCommand dispatch = TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "");
        program.bean(TicketService.class)
                .change(number, dispatch.withAssignee(zhao))
                .block();
        return number;
    }

    private TicketNumber withVisit(TicketNumber number) {
        Instant start = clock.instant().plus(Duration.ofDays(1));
        Appointment time = new Appointment(start, start);
        AppointmentService visits = program.bean(AppointmentService.class);
        visits.propose(toZhao(number), Actor.steward(zhao), time, "").block();
        visits.propose(number, Actor.RESIDENT, time, "").block();
        return number;
    }

    private void merge(TicketNumber duplicate, TicketNumber into) {
        program.bean(TicketRelations.class)
                .merge(duplicate, ticket(duplicate).version(), into, wangFang.id())
                .block();
    }

    private static long photoOf(TestResident resident, TicketNumber number) {
        long photo = program.bean(MediaService.class)
                .storePicture(id(resident), FakeWeChat.JPEG)
                .block();
        program.bean(Attachments.class)
                .addFromPage(id(resident), ticket(number).id().value(), "image", "", photo)
                .block();
        return photo;
    }

    private static Ticket openTicketOf(TestResident resident) {
        return program.bean(TicketRepository.class)
                .reportedOrFollowedBy(id(resident), 9)
                .filter(ticket -> ticket.status().isOpen())
                .single()
                .block();
    }

    private static ResidentId id(TestResident resident) {
        return new ResidentId(Long.parseLong(idOf(resident)));
    }

    private static String pathOf(Ticket ticket) {
        return "/r/t/" + program.bean(SignedLinkService.class).token(ticket);
    }

    private static Document pageOf(Ticket ticket) throws Exception {
        return shown(new Clerk(program), pathOf(ticket));
    }

    private Document jobPage(TicketNumber number) throws Exception {
        String link =
                program.bean(WorkLinkService.class).linkTo(zhao, number.value()).block();
        return shown(new Clerk(program), found(link, "(/r/w/[\\w-]+)"));
    }
}
