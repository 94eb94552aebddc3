package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.ticket.TicketVisibility.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketVisibilityTest {

    private static final StaffId ME = new StaffId(7);
    private static final StaffId COLLEAGUE = new StaffId(8);
    private static final PlaceId HERE = new PlaceId(3);
    private static final Scope MINE = Scope.of(Set.of(HERE));
    private static final Scope ANOTHER = Scope.of(Set.of(new PlaceId(5)));
    private static final String WORDS = "请打13812345678";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # role     | no scope | in scope | out of scope | assigned out of scope
            STEWARD    | NONE     | NONE     | NONE         | CONTACT
            VIEWER     | MASKED   | MASKED   | NONE         | CONTACT
            HANDLER    | FULL     | FULL     | NONE         | CONTACT
            DISPATCHER | CONTACT  | CONTACT  | NONE         | CONTACT
            ADMIN      | CONTACT  | CONTACT  | NONE         | CONTACT
            """)
    void roleScopeAndAssignmentDecide(Role role, Access everywhere, Access inside, Access outside, Access assigned) {
        Ticket others = ticketOf(COLLEAGUE);

        assertThat(List.of(
                        new TicketVisibility(ME, role, Scope.EVERYWHERE).accessTo(others),
                        new TicketVisibility(ME, role, MINE).accessTo(others),
                        new TicketVisibility(ME, role, ANOTHER).accessTo(others),
                        new TicketVisibility(ME, role, ANOTHER).accessTo(ticketOf(ME))))
                .containsExactly(everywhere, inside, outside, assigned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # held by | manages | urgent | complaint | assigned | seen
        1         | true    | false  | false     | false    | true
        1         | false   | false  | false     | true     | false
        2         | true    | false  | false     | false    | false
                  | true    | false  | false     | false    | false
                  | true    | true   | false     | false    | true
                  | false   | false  | false     | true     | true
                  | true    | true   | true      | true     | false
        """)
    void aFirmSeesWhatItsCompanyHasHeld(
            Long heldBy, boolean manages, boolean urgent, boolean complaint, boolean assigned, boolean seen) {
        Scope scope = Scope.EVERYWHERE.employedBy(
                new Scope.Firm(new OrganisationId(1), manages ? Set.of(HERE) : Set.of(), Set.of(ME)));
        Ticket ticket = ticketOf(assigned ? ME : COLLEAGUE)
                .withCompany(heldBy == null ? null : new OrganisationId(heldBy))
                .withUrgent(urgent)
                .withAboutCompany(complaint);

        assertThat(new TicketVisibility(ME, Role.DISPATCHER, scope).covers(ticket))
                .isEqualTo(seen);
    }

    @Test
    void anUnknownPlaceIsInNoScope() {
        Ticket nowhere = ticketOf(COLLEAGUE).withPlace(null, "河边");

        assertThat(new TicketVisibility(ME, Role.DISPATCHER, MINE).covers(nowhere))
                .isFalse();
        assertThat(TicketVisibility.ALL.covers(nowhere)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"STEWARD, ''", "VIEWER, 请打138****5678", "HANDLER, 请打13812345678"})
    void everyTextOfAnEventIsMasked(Role role, String shown) {
        Ticket ticket = ticketOf(COLLEAGUE);
        TicketEvent note = new TicketEvent(1, TicketAction.NOTE, Actor.SYSTEM, ticket, null, WORDS, true);

        TicketEvent seen = new TicketVisibility(ME, role, MINE).mask(ticket, note);

        assertThat(List.of(
                        seen.note(),
                        seen.ticket().summary(),
                        seen.ticket().words(),
                        seen.ticket().placeText()))
                .containsOnly(shown);
    }

    @ParameterizedTest
    @CsvSource({"我不想活了, OUTLINE", "我老公在打我 不让我出门, OUTLINE", "楼道着火了, MASKED"})
    void aViewerReadsNothingOfSelfHarmOrViolence(String words, Access seen) {
        Ticket ticket = ticketOf(COLLEAGUE).withCategory("emergency").withWords(words);

        assertThat(new TicketVisibility(ME, Role.VIEWER, MINE).accessTo(ticket)).isEqualTo(seen);
    }

    @Test
    void aPastAssignmentDoesNotUnmaskTheHistory() {
        TicketEvent earlier = new TicketEvent(1, TicketAction.NOTE, Actor.SYSTEM, ticketOf(ME), null, WORDS, true);

        assertThat(new TicketVisibility(ME, Role.VIEWER, MINE)
                        .mask(ticketOf(COLLEAGUE), earlier)
                        .note())
                .isEqualTo("请打138****5678");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # category        | words              | the script says | a viewer gets
            neighbour-dispute | 他骂人             |                 | OUTLINE
            noise             | 半夜唱歌           |                 | OUTLINE
            noise             | 半夜唱歌           | false           | MASKED
            sanitation        | 楼上302往下扔垃圾  |                 | OUTLINE
            sanitation        | 楼下垃圾没人清     |                 | MASKED
            sanitation        | 楼下垃圾没人清     | true            | OUTLINE
            """)
    void complaintsAboutNeighboursAreConfidentialByDefault(String category, String words, Boolean stated, Access seen) {
        Ticket ticket = ticketOf(COLLEAGUE).withCategory(category).withWords(words);
        Confidentiality rule = new Confidentiality(stated == null ? Map.of() : Map.of(category, stated));

        assertThat(new TicketVisibility(ME, Role.VIEWER, MINE, rule, place -> "").accessTo(ticket))
                .isEqualTo(seen);
        assertThat(new TicketVisibility(ME, Role.HANDLER, MINE, rule, place -> "").accessTo(ticket))
                .isEqualTo(Access.FULL);
    }

    private static Ticket ticketOf(StaffId assignee) {
        return SampleTickets.standing(TicketStatus.DISPATCHED, assignee)
                .withPlace(HERE, "")
                .mapTexts(text -> WORDS);
    }
}
