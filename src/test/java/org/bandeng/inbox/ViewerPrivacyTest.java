package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.web.SampleUsers;
import org.bandeng.web.StaffUser;
import org.junit.jupiter.api.Test;

class ViewerPrivacyTest {

    private static final String WORDS = "请打13812345678";
    private final TicketEvent note = new TicketEvent(
            1,
            TicketAction.NOTE,
            Actor.SYSTEM,
            SampleTown.complaint(TicketStatus.OPENED, null, false).mapTexts(text -> WORDS),
            null,
            WORDS,
            true);

    @Test
    void aViewerSeesThePhoneNumberNowhere() {
        TicketEvent seen = ViewerPrivacy.maskFor(note, SampleUsers.withRole(Role.VIEWER));
        assertThat(List.of(
                        seen.note(),
                        seen.ticket().summary(),
                        seen.ticket().words(),
                        seen.ticket().placeText()))
                .allSatisfy(text -> assertThat(text).startsWith("请打").doesNotContain("1234"));
    }

    @Test
    void aHandlerSeesTheNumberToCall() {
        StaffUser handler = SampleUsers.withRole(Role.HANDLER);
        assertThat(ViewerPrivacy.maskFor(note, handler).note()).isEqualTo(WORDS);
        assertThat(ViewerPrivacy.maskFor(note.ticket(), handler).words()).isEqualTo(WORDS);
    }
}
