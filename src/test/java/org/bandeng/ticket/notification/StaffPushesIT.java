package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.routing.ReferralService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends each kind of push to each role and scope. */
class StaffPushesIT extends PushStories {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # role     | scope     | sees of a colleague's ticket
            STEWARD    |           | nothing
            VIEWER     |           | outline
            VIEWER     | 幸福里5号楼 | outline
            VIEWER     | 幸福里3号楼 | nothing
            HANDLER    |           | words
            HANDLER    | 幸福里5号楼 | words
            HANDLER    | 幸福里3号楼 | nothing
            DISPATCHER |           | number
            DISPATCHER | 幸福里5号楼 | number
            DISPATCHER | 幸福里3号楼 | nothing
            ADMIN      |           | number
            ADMIN      | 幸福里5号楼 | number
            ADMIN      | 幸福里3号楼 | nothing
            """)
    void eachPushShowsWhatThePageShows(Role role, @Nullable String scope, String sees) {
        Colleague me = colleague(role, scope);
        Colleague other = colleague(Role.STEWARD, null);

        TicketNumber others = report(false);
        leaveUnassigned(others);
        goesThroughEverything(others, other, me);
        Map<String, String> aboutOthers = pushes(me, others);
        assertThat(aboutOthers.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        sees.equals("nothing") ? List.of() : List.of("work-unassigned", "work-mentioned"));
        for (String text : aboutOthers.values()) {
            if (sees.equals("outline")) {
                assertThat(text).contains("5号楼1单元").doesNotContain(ROOM, "砸墙", "*4321", "13987654321");
            } else {
                assertThat(text).contains(ROOM, "13987654321");
            }
        }
        if (!sees.equals("nothing")) {
            String delivered = weChat.awaitPush(me.phone().openId(), "还没有人接").toString();
            assertThat(delivered.contains(PHONE)).as(delivered).isEqualTo(sees.equals("number"));
            assertThat(delivered.contains("work:accept")).as(delivered).isEqualTo(!sees.equals("outline"));
        }

        TicketNumber own = report(false);
        goesThroughEverything(own, me, me);
        assertThat(pushes(me, own))
                .containsKeys(
                        "work-offered",
                        "work-reminder",
                        "work-overdue",
                        "work-urged",
                        "work-added",
                        "work-resumed",
                        "work-mentioned",
                        "work-withdrawn")
                .allSatisfy((notice, text) -> assertThat(text).contains(ROOM).doesNotContain("139****4321"));
        assertThat(weChat.awaitPush(me.phone().openId(), "派给您一单").toString()).contains(ROOM, PHONE, "李阿姨");
    }

    @Test
    void aMergeNamesOnlyTheNumberThatStays() {
        Colleague me = colleague(Role.DISPATCHER, null);
        TicketNumber own = report(false);
        TicketNumber alarm = report(true);
        assign(own, me);

        program.bean(TicketRelations.class)
                .merge(alarm, ticket(alarm).version(), own, me.id())
                .block();

        assertThat(pushes(me, own).get("work-merged")).contains("工单 " + alarm).doesNotContain(PHONE, "不用办");
    }

    @Test
    void theAllClearShowsNoWordsOutsideTheScope() {
        Colleague outside = colleague(Role.HANDLER, OUTSIDE);
        TicketNumber number = report(true);
        leaveUnassigned(number);

        program.bean(PriorityService.class).lowerAlarm(number, WORDS).block();

        assertThat(pushes(outside, number).get("work-no-danger"))
                .contains("没有危险")
                .doesNotContain("砸墙")
                .doesNotContainPattern(room("602"));
    }

    @Test
    void onlyTheAssigneeHearsOfAVisit() {
        Colleague former = colleague(Role.STEWARD, null);
        Colleague repairer = colleague(Role.HANDLER, OUTSIDE);
        List<Colleague> others = List.of(former, colleague(Role.VIEWER, INSIDE), colleague(Role.DISPATCHER, OUTSIDE));
        TicketNumber number = report(false);
        assign(number, former);
        assign(number, repairer);
        AppointmentService visits = program.bean(AppointmentService.class);
        Instant inAnHour = program.bean(Clock.class)
                .instant()
                .truncatedTo(ChronoUnit.MINUTES)
                .plusSeconds(3600);
        Appointment soon = new Appointment(inAnHour, inAnHour);
        Appointment later = new Appointment(inAnHour.plusSeconds(3600), inAnHour.plusSeconds(3600));

        visits.propose(number, Actor.RESIDENT, soon, WORDS).block();
        visits.set(number, dispatcher, soon, WORDS).block();
        visits.propose(number, Actor.RESIDENT, soon, WORDS).block();
        visits.propose(number, Actor.steward(repairer.id()), later, "").block();
        visits.decline(number, Actor.RESIDENT, later, WORDS).block();
        program.bean(AppointmentNotifications.class)
                .jobs()
                .get("appointment-reminder")
                .apply(ticket(number).id().value())
                .block();
        visits.cancel(number, Actor.RESIDENT, WORDS).block();

        assertThat(pushes(repairer, number))
                .containsKeys(StaffPushKindsTest.ABOUT_A_VISIT)
                .allSatisfy((notice, text) -> assertThat(text).contains(ROOM).doesNotContain(PHONE));
        assertThat(pushes(repairer, number).get("work-appointment-proposed")).contains(WORDS);
        assertThat(others)
                .allSatisfy(other ->
                        assertThat(pushes(other, number)).doesNotContainKeys(StaffPushKindsTest.ABOUT_A_VISIT));
    }

    /** Who has asked the party may no longer see the ticket. */
    @Test
    void anOutsideAnswerIsAnnouncedWithoutItsWords() {
        Colleague asker = colleague(Role.HANDLER, OUTSIDE);
        TicketNumber number = report(false);
        ReferralService referrals = program.bean(ReferralService.class);
        referrals.refer(number, "市政", WORDS, Duration.ofDays(1), asker.id()).block();
        long id = referrals.of(ticket(number).id()).blockLast().id();

        referrals.answer(id, ROOM + WORDS, false).block();
        referrals.answer(id, ROOM + WORDS, true).block();

        assertThat(program.rows("""
                        select content || facts::text as said from message m join resident r on r.id = m.resident_id
                        where notice like 'work-referral-%%' and open_id = '%s'""".formatted(asker.phone().openId())))
                .hasSize(2)
                .allSatisfy(row ->
                        assertThat((String) row.get("said")).contains("市政").doesNotContain("单元", "砸墙", "4321", PHONE));
    }

    private void goesThroughEverything(TicketNumber number, Colleague assignee, Colleague mentioned) {
        assign(number, assignee);
        change(number, TicketAction.REMIND, Actor.SYSTEM, "");
        service.change(
                        number,
                        TicketCommand.of(TicketAction.OVERDUE, Actor.SYSTEM, "")
                                .withAssignment(ticket(number).assignment()))
                .block();
        change(number, TicketAction.URGE, Actor.RESIDENT, WORDS);
        change(number, TicketAction.ADD, Actor.RESIDENT, WORDS);
        assertThat(assignee.phone().taps("work:accept:" + number, "接单")).contains("接单了");
        service.change(
                        number,
                        TicketCommand.hold(
                                dispatcher,
                                OnHold.Reason.RESIDENT,
                                program.bean(Clock.class).instant().plus(Duration.ofDays(1)),
                                "什么时候在家"))
                .block();
        change(number, TicketAction.RESUME, Actor.SYSTEM, "");
        mention(number, mentioned);
        change(number, TicketAction.WITHDRAW, dispatcher, "不用办了");
    }

    @ParameterizedTest
    @CsvSource({"STEWARD,", "VIEWER, 幸福里3号楼", "HANDLER, 幸福里3号楼", "DISPATCHER, 幸福里3号楼", "ADMIN, 幸福里3号楼"})
    void formerAssigneesLearnAndChangeNothing(Role role, @Nullable String scope) {
        Colleague me = colleague(role, scope);
        TicketNumber number = report(false);
        assign(number, me);
        assign(number, colleague(Role.STEWARD, null));
        ticketCorrections
                .relocate(number, ticket(number).version(), place(), "5号楼1单元703", dispatcher.staff())
                .block();
        mention(number, me);
        int version = ticket(number).version();

        assertThat(me.phone().taps("work:accept:" + number, "接单"))
                .contains("不能接", ROOM)
                .doesNotContainPattern(room("703"));
        assertThat(me.phone().says("退回 " + number + " 不归我管")).contains("不能这样办").doesNotContainPattern(room("703"));
        assertThat(me.phone().says("我的任务")).doesNotContain(number.toString());
        assertThat(ticket(number).version()).isEqualTo(version);
        assertThat(pushes(me, number))
                .containsKey("work-passed-on")
                .allSatisfy((notice, text) -> assertThat(text).doesNotContainPattern(room("703")));
        assertThat(pushes(me, number).getOrDefault("work-mentioned", "")).doesNotContain("13987654321");
    }

    @Test
    void aRestoredTicketIsOfferedAgain() {
        Colleague steward = colleague(Role.STEWARD, null);
        program.rows(
                "insert into post (staff_id, role, place_id, rank, duty) values (%d, '红管家', %d, 1, '') returning id"
                        .formatted(steward.id().value(), place().value()));
        program.bean(AreaRoleRepository.class).invalidateCache();
        TicketNumber number = report(false);
        change(number, TicketAction.WITHDRAW, dispatcher, "弄错了");

        change(number, TicketAction.RESTORE, dispatcher, "");

        assertThat(program.rows("select notice from message where notice like 'work-%' and ticket_id = "
                        + ticket(number).id().value() + " order by id"))
                .map(row -> row.get("notice"))
                .containsExactly("work-offered", "work-withdrawn", "work-offered");
    }

    @Test
    void theAlertAboutAVoiceMessageNamesNobody() {
        Colleague outsider = colleague(Role.DISPATCHER, OUTSIDE);
        Colleague viewer = colleague(Role.VIEWER, null);
        TestResident resident = TestResident.of(program);

        resident.posts(resident.message(
                "voice",
                "<MediaId>a-voice</MediaId><Format>amr</Format><MsgId>" + TestResident.nextMsgId() + "</MsgId>"));

        assertThat(program.rows(
                        """
                        select open_id, (facts::jsonb - 'time')::text as facts from message m join resident r on r.id = m.resident_id
                        where notice = 'work-voice' and open_id in ('%s', '%s')""".formatted(outsider.phone().openId(), viewer.phone().openId())))
                .containsExactly(Map.of("open_id", outsider.phone().openId(), "facts", "{}"));
    }

    @Test
    void aCorrectedPlaceIsNotToldToTheFormerAssignee() {
        Colleague me = colleague(Role.STEWARD, null);
        TicketNumber number = report(false);
        assign(number, me);

        ticketCorrections.locate(number, place(), "5号楼1单元703").block();

        assertThat(pushes(me, number).get("work-passed-on")).contains(ROOM).doesNotContainPattern(room("703"));
    }

    @Test
    void anOverdueEmergencyLeavesItsScopeWithoutDetails() {
        Colleague outsider = colleague(Role.HANDLER, OUTSIDE);
        Colleague viewer = colleague(Role.VIEWER, OUTSIDE);
        Colleague insider = colleague(Role.HANDLER, INSIDE);
        TicketNumber number = report(true);
        leaveUnassigned(number);
        change(number, TicketAction.ADD, Actor.RESIDENT, "屋里还有孩子");

        assertThat(pushes(viewer, number)).isEmpty();
        assertThat(pushes(insider, number).get("work-added")).contains("屋里还有孩子");
        assertThat(pushes(outsider, number)).containsOnlyKeys("work-unassigned");
        assertThat(pushes(outsider, number).get("work-unassigned"))
                .contains("5号楼1单元", "不在您负责的范围")
                .doesNotContain("砸墙", "李阿姨")
                .doesNotContainPattern(room("602"))
                .doesNotContainPattern("138[0-9* -]{4}");
        assertThat(program.rows("select d.urgent from message m join delivery d on d.message_id = m.id"
                        + " where notice in ('work-unassigned', 'work-added') and ticket_id = "
                        + ticket(number).id().value()))
                .isNotEmpty()
                .containsOnly(Map.of("urgent", true));

        assertThat(outsider.phone().taps("work:accept:" + number, "接单")).contains("接单了");
        assertThat(weChat.awaitPush(outsider.phone().openId(), "您接的").toString())
                .contains(ROOM, "砸墙", PHONE);
    }

    @Test
    void theCallersNumberIsStoredOnlyEncrypted() {
        Colleague repairer = colleague(Role.STEWARD, null);
        assign(report(false), repairer);

        assertThat(weChat.awaitPush(repairer.phone().openId(), "派给您一单").toString())
                .contains(PHONE);
        assertThat(program.rows("select content, facts::text from message where notice like 'work-%'")
                        .toString())
                .contains("138****5678")
                .doesNotContain(PHONE);
    }

    @Test
    void onlyTheAssigneeGetsTheRoomAndPhotoOfAChatReport() {
        Colleague repairer = colleague(Role.STEWARD, null);
        Colleague viewer = colleague(Role.VIEWER, INSIDE);
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports("5号楼1单元602门口的灯坏了");
        opened.add(number);
        resident.sendsPicture("the-lamp");
        await().until(() -> !program.rows("select 1 from media where status = 'stored' and resident_id = "
                        + ticket(number).resident().value())
                .isEmpty());
        leaveUnassigned(number);
        assign(number, repairer);

        assertThat(pushes(repairer, number)).containsKey("work-picture");
        assertThat(pushes(repairer, number).get("work-offered")).contains("602");
        assertThat(pushes(viewer, number)).containsOnlyKeys("work-unassigned");
    }

    /** A ticket's number may contain the same digits. */
    private static String room(String number) {
        return "(?<![0-9])" + number + "(?![0-9])";
    }
}
