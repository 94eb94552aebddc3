package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.ZONE;
import static org.bandeng.support.SampleTown.at;
import static org.bandeng.support.SampleTown.placeId;
import static org.bandeng.support.SampleTown.steward;

import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.AreaRole;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingDecision;
import org.bandeng.ticket.routing.Routing.LevelSettings;
import org.bandeng.ticket.routing.Routing.Limits;
import org.bandeng.ticket.routing.Routing.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentPolicyTest {

    private static final StaffMember WANG = steward(1, "王阿姨");
    private static final StaffMember LI = steward(2, "李大姐");
    private static final StaffMember ZHAO = steward(3, "赵师傅");
    private static final StaffMember SUN = steward(4, "孙师傅");
    private static final StaffMember ZHOU = steward(5, "周师傅");
    private static final Limits LIMITS = new Limits(Duration.ofHours(2), Duration.ofHours(8));
    private static final Routing ROUTING = new Routing(
            Map.of(
                    Level.BUILDING,
                    new LevelSettings("红管家", "", LIMITS),
                    Level.COMPOUND,
                    new LevelSettings("物业维修", "", LIMITS),
                    Level.COMMUNITY,
                    new LevelSettings("", "", LIMITS),
                    Level.STREET,
                    new LevelSettings("", "街道办", LIMITS)),
            new Limits(Duration.ofMinutes(15), Duration.ofHours(4)),
            Routing.DEFAULT.today(),
            75,
            List.of(
                    new Route(Set.of("noise"), Set.of(), null, null, Level.BUILDING, "", null),
                    new Route(
                            Set.of("elevator"),
                            Set.of("幸福里"),
                            null,
                            null,
                            Level.COMPOUND,
                            "电梯维保",
                            new Limits(Duration.ofMinutes(30), Duration.ofHours(5)))),
            Routing.DEFAULT.after(),
            List.of(),
            Set.of(),
            Duration.ofDays(10),
            List.of(),
            Map.of(),
            Routing.DEFAULT.jobLimit());

    private final AssignmentPolicy policy = new AssignmentPolicy(
            new Deadlines(ROUTING, BusinessCalendar.alwaysOpen(), ZONE),
            DIRECTORY,
            new RoleAssignments(List.of(
                    role(WANG, "红管家", "2单元"),
                    role(LI, "红管家", "3号楼"),
                    role(ZHAO, "物业维修", "3号楼"),
                    role(SUN, "物业维修", "幸福里"),
                    role(ZHOU, "电梯维保", "幸福里"))),
            "居委会",
            at("11-23 10:00"));

    @ParameterizedTest
    @CsvSource({
        "9, 0, false, 1",
        "10, 0, false, 2",
        "31, 9, false, 2",
        "31, 12, false, 2",
        "12, 31, false, 1",
        "31, 0, true, 1"
    })
    void pastTheLimitTheNextColleagueIsAsked(int first, int second, boolean urgent, long asked) {
        for (int job = 0; job < first + second; job++) {
            policy.roles().workload().put(job, job < first ? WANG.id() : LI.id());
        }

        assertThat(policy.byRule(new RoutingCriteria("noise", placeId("2单元"), urgent))
                        .orElseThrow()
                        .assignment()
                        .assignee())
                .isEqualTo(new StaffId(asked));
    }

    @Test
    void anUnroutedEmergencyGetsTheUrgentLimit() {
        assertThat(policy.atDispatchers(new RoutingCriteria("other", null, true))
                        .dueAt())
                .isEqualTo(policy.now().plus(Duration.ofMinutes(15)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2单元 | BUILDING | 居委会 | ROUTED
            A座 | COMPOUND | 幸福物业 | NOBODY_ON_DUTY
            老街 | COMMUNITY | 居委会 | NOBODY_ON_DUTY
            """)
    void skipsLevelsWhereNobodyIsResponsible(String where, Level level, String office, ChangeReason reason) {
        RoutingDecision decision = policy.byRule(new RoutingCriteria("noise", placeId(where), false))
                .orElseThrow();

        assertThat(decision.assignment())
                .extracting(Assignment::level, Assignment::office)
                .containsExactly(level, office);
        assertThat(decision.cause()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"咨询：物业费在哪交, 幸福物业", "咨询：电梯卡怎么充值, 幸福物业", "咨询：护照在哪办, 居委会", "咨询：怎么投诉物业, 居委会"})
    void aQuestionHasItsOfficeAndOneWorkingDay(String summary, String office) {
        BusinessCalendar weekdays = BusinessCalendar.parseDutyHours("mon-fri 9:00-12:00 14:00-17:30")
                .orElseThrow();
        AssignmentPolicy onFriday = new AssignmentPolicy(
                new Deadlines(ROUTING, weekdays, ZONE), DIRECTORY, policy.roles(), "居委会", at("11-27 10:00"));
        RoutingCriteria question = new RoutingCriteria("policy-question", placeId("幸福里"), false, false, summary);

        assertThat(onFriday.byRule(question).map(RoutingDecision::assignment).orElse(onFriday.atDispatchers(question)))
                .extracting(Assignment::office, Assignment::assignee, Assignment::resolveBy)
                .containsExactly(office, null, at("11-30 10:00"));
    }

    @ParameterizedTest
    @CsvSource({"11-26 10:00, true", "11-27 10:00, false"})
    void nobodyIsAskedOnTheirHoliday(String time, boolean asked) {
        BusinessCalendar weekdays =
                BusinessCalendar.parseDutyHours("mon-fri 9:00-17:00").orElseThrow();
        BusinessCalendar office =
                new BusinessCalendar(weekdays.week(), Set.of(LocalDate.parse("2026-11-27")), Set.of());
        RoleAssignments roles = new RoleAssignments(policy.roles().roles().stream()
                .map(post -> new AreaRole(post.holder(), post.role(), post.place(), null, 1, weekdays))
                .toList());

        RoutingDecision decision = new AssignmentPolicy(
                        new Deadlines(ROUTING, office, ZONE), DIRECTORY, roles, "居委会", at(time))
                .byRule(new RoutingCriteria("elevator", placeId("2单元"), true))
                .orElseThrow();

        assertThat(decision.assignment().assignee() != null).isEqualTo(asked);
    }

    @Test
    void aRuleOverridesTheRoleAndLimits() {
        assertThat(policy.byRule(new RoutingCriteria("elevator", placeId("2单元"), false))
                        .orElseThrow()
                        .assignment())
                .extracting(Assignment::assignee, Assignment::dueAt)
                .containsExactly(ZHOU.id(), at("11-23 10:30"));
    }

    @Test
    void aRuleForOneCompoundIgnoresOthers() {
        assertThat(policy.byRule(new RoutingCriteria("elevator", placeId("老街"), false)))
                .isEmpty();
    }

    @Test
    void theSubstituteInheritsTheResolutionDeadline() {
        assertThat(policy.next(ticketAt(Level.BUILDING), Set.of(WANG.id())).orElseThrow())
                .extracting(Assignment::assignee, Assignment::resolveBy)
                .containsExactly(LI.id(), at("11-23 17:00"));
    }

    @Test
    void nobodyIsNextOnceEveryoneWasAsked() {
        assertThat(policy.next(ticketAt(Level.COMPOUND), Set.of(ZHAO.id(), SUN.id())))
                .isEmpty();
    }

    @Test
    void escalationPrefersStaffWhoHaveNotDeclined() {
        assertThat(policy.above(ticketAt(Level.BUILDING), Set.of(ZHAO.id())))
                .map(Assignment::assignee)
                .contains(SUN.id());
    }

    @Test
    void onlyAPersonEscalatesToAStreetWithoutPeople() {
        assertThat(policy.above(ticketAt(Level.COMMUNITY))).isEmpty();
        assertThat(policy.aboveByHand(ticketAt(Level.COMMUNITY)))
                .map(Assignment::office)
                .contains("街道办");
        assertThat(policy.aboveByHand(ticketAt(Level.STREET))).isEmpty();
    }

    @Test
    void escalationReachesAStreetWhoseRoleIsHeld() {
        Map<Level, LevelSettings> levels = new EnumMap<>(ROUTING.levels());
        levels.put(Level.STREET, new LevelSettings("街道值班", "街道办", LIMITS));
        Routing routing = new Routing(
                levels,
                ROUTING.urgent(),
                ROUTING.today(),
                75,
                ROUTING.routes(),
                ROUTING.after(),
                List.of(),
                Set.of(),
                Duration.ofDays(10),
                List.of(),
                Map.of(),
                Routing.DEFAULT.jobLimit());
        AssignmentPolicy staffed = new AssignmentPolicy(
                new Deadlines(routing, BusinessCalendar.alwaysOpen(), ZONE),
                DIRECTORY,
                new RoleAssignments(List.of(role(ZHOU, "街道值班", "幸福里"))),
                "居委会",
                policy.now());

        assertThat(staffed.above(ticketAt(Level.COMMUNITY)))
                .map(Assignment::assignee)
                .contains(ZHOU.id());
        assertThat(routing.nextWhenLate(Level.COMMUNITY)).contains(Level.STREET);
        assertThat(ROUTING.nextWhenLate(Level.COMMUNITY)).isEmpty();
    }

    @Test
    void redispatchAsksDeclinersOnlyAsLastResort() {
        Ticket ticket = ticketAt(Level.BUILDING);

        assertThat(policy.redispatch(ticket, Set.of(WANG.id())).assignee()).isEqualTo(LI.id());
        assertThat(policy.redispatch(ticket, Set.of(WANG.id(), LI.id())).assignee())
                .isEqualTo(WANG.id());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                      | 11-23 17:00
            COMPOUND  | 11-23 17:00
            COMMUNITY | 11-23 18:00
            """)
    void onlyAnotherLevelGetsANewDeadline(Level chosen, String resolve) {
        assertThat(policy.manual(ticketAt(Level.COMPOUND), chosen, SUN.id()))
                .extracting(Assignment::assignee, Assignment::resolveBy)
                .containsExactly(SUN.id(), at(resolve));
    }

    @Test
    void choosingOnlyALevelAsksItsNearestStaff() {
        assertThat(policy.manual(ticketAt(Level.COMMUNITY), Level.COMPOUND, null)
                        .assignee())
                .isEqualTo(ZHAO.id());
    }

    private static AreaRole role(StaffMember holder, String role, String area) {
        return new AreaRole(holder, role, placeId(area), null, 1, BusinessCalendar.alwaysOpen());
    }

    private static Ticket ticketAt(Level level) {
        return SampleTown.complaint(
                TicketStatus.DISPATCHED,
                new Assignment(level, "幸福物业", null, null, at("11-23 11:00"), at("11-23 17:00")),
                false);
    }
}
