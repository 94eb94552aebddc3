package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.StaffMember.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An area is written as the ids of its estates, or as * for the whole town. */
class LinkRuleTest {

    private static final StaffId ISSUER = new StaffId(1);
    private static final StaffId COLLEAGUE = new StaffId(2);
    private static final PlaceDirectory TOWN = new PlaceDirectory(List.of(estate(1), estate(2), estate(3)));

    @ParameterizedTest
    @CsvSource(textBlock = """
            # issuer, their area, colleague, their account's area, their roles, their WeChat, allowed
            DISPATCHER, 1 2, STEWARD,    *,   1,   none,       true
            DISPATCHER, 1 2, STEWARD,    *,   1 2, unfollowed, true
            DISPATCHER, 1 2, STEWARD,    *,   1,   linked,     false
            DISPATCHER, 1 2, STEWARD,    *,   2 3, none,       false
            DISPATCHER, 1 2, STEWARD,    *,   1 *, none,       false
            DISPATCHER, 1 2, STEWARD,    *,   '',  none,       false
            DISPATCHER, *,   STEWARD,    *,   *,   none,       true
            DISPATCHER, 1 2, DISPATCHER, 1,   '',  none,       true
            DISPATCHER, 1 2, VIEWER,     1 3, 1,   none,       false
            DISPATCHER, 1 2, HANDLER,    *,   1,   none,       false
            DISPATCHER, 1 2, HANDLER,    1,   3,   none,       false
            DISPATCHER, *,   ADMIN,      *,   '',  none,       false
            HANDLER,    *,   STEWARD,    *,   1,   none,       false
            ADMIN,      *,   ADMIN,      *,   '',  linked,     true
            """)
    void nobodyInvitesSomebodyWhoSeesMore(
            Role role, String area, Role theirRole, String theirArea, String posts, String weChat, boolean allowed) {
        StaffMember colleague =
                new StaffMember(COLLEAGUE, "", "罗大姐", theirRole, weChat.equals("none") ? null : new ResidentId(7));
        LinkRule rule = rule(
                role,
                Map.of(ISSUER, scope(area), COLLEAGUE, scope(theirArea)),
                colleague,
                posts,
                weChat.equals("unfollowed") ? Set.of(COLLEAGUE) : Set.of());

        assertThat(rule.mayInvite(colleague)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "9, false"})
    void aCompanyListsItsOwnPeopleAndInvitesNobody(long employee, boolean listed) {
        StaffMember colleague = new StaffMember(COLLEAGUE, "", "朱电工", Role.STEWARD, null);
        Scope.Firm firm = new Scope.Firm(new OrganisationId(1), Set.of(), Set.of(ISSUER, new StaffId(employee)));
        LinkRule rule = rule(Role.DISPATCHER, Map.of(ISSUER, scope("1").employedBy(firm)), colleague, "1", Set.of());

        assertThat(rule.mayInvite(colleague)).isFalse();
        assertThat(rule.lists(colleague)).isEqualTo(listed);
    }

    private static LinkRule rule(
            Role role, Map<StaffId, Scope> scopes, StaffMember colleague, String posts, Set<StaffId> unfollowed) {
        List<AreaRole> roles = words(posts)
                .map(place -> new AreaRole(colleague, "红管家", idOf(place), null, 1, BusinessCalendar.alwaysOpen()))
                .toList();
        return new LinkRule(
                new StaffMember(ISSUER, "feng", "冯书记", role, null),
                new WorkAreas(new RoleAssignments(roles), TOWN),
                scopes,
                unfollowed,
                Set.of());
    }

    private static Scope scope(String area) {
        return area.equals("*")
                ? Scope.EVERYWHERE
                : Scope.of(
                        words(area).map(id -> new PlaceId(Long.parseLong(id))).collect(Collectors.toSet()));
    }

    private static @Nullable PlaceId idOf(String place) {
        return place.equals("*") ? null : new PlaceId(Long.parseLong(place));
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty());
    }

    private static Place estate(long id) {
        return new Place(new PlaceId(id), null, Place.Kind.COMPOUND, "小区" + id, "小区" + id, List.of(), null, null, "");
    }
}
