package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.conversation.history.Transcript.LinkedMessage;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A conversation is written as AUTHOR:MARKS for each message. {@code lamp} and {@code noise} attach it to the visible and to the
 * hidden ticket, {@code waits} leaves a dialog unfinished, {@code answers} continues one. Anything else is its text.
 */
class ConversationVisibilityTest {

    private static final StaffId ME = new StaffId(7);
    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");
    private static final TicketVisibility HANDLER =
            new TicketVisibility(ME, Role.HANDLER, Scope.of(Set.of(new PlaceId(3))));
    private static final Ticket LAMP = ticket(1010, 3, "楼道灯坏了", TicketStatus.DISPATCHED, NOW);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # conversation                                                        | visible
            resident:lamp bot: resident:noise bot:                                | yes yes no no
            resident:waits bot: resident:answers,noise bot:                       | no no no no
            resident:waits bot: resident:answers,lamp bot:                        | yes yes yes yes
            resident:lamp,waits resident:answers,waits resident:answers,noise     | yes no no
            resident:lamp,waits resident:answers                                  | yes yes
            resident:lamp,waits resident:answers,waits                            | yes no
            resident:lamp,灯坏了另外楼上半夜砸墙 bot:                                 | no no
            resident:查进度 bot:编号1010和编号1444                                   | no no
            resident:查进度 bot:编号1010                                            | yes yes
            resident:编号1010不急先办楼上的事                                         | no
            system:lamp system:noise colleague:noise colleague:lamp               | yes no no yes
            resident:人工 resident:还在吵 colleague:我去问问                          | no no no
            colleague:lamp resident:在家 colleague:noise resident:还在吵            | yes yes no no
            me:您好 resident:在家 resident:noise resident:还在吵                     | yes yes no no
            """)
    void aHiddenTicketHidesWhatMayBeAboutIt(String conversation, String visible) {
        Ticket noise = ticket(1444, 5, "楼上半夜砸墙", TicketStatus.DISPATCHED, NOW);

        assertThat(seen(conversation, List.of(LAMP, noise))).isEqualTo(visible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resident:人工 resident:有事 colleague:请讲 | yes yes yes
            resident:waits bot: bot:还在吗            | no no no
            resident:waits resident:answers,人工      | yes yes
            resident:voice,waits bot:                | yes yes
            """)
    void otherwiseOnlyUnfinishedReportsAreHidden(String conversation, String visible) {
        assertThat(seen(conversation, List.of(LAMP))).isEqualTo(visible);
    }

    @ParameterizedTest
    @CsvSource({"29, no no", "31, no yes"})
    void anEndedTicketStopsHidingNewMessages(int daysAgo, String visible) {
        Ticket noise = ticket(1444, 5, "楼上半夜砸墙", TicketStatus.CLOSED, NOW.minus(Duration.ofDays(daysAgo)));

        assertThat(seen("system:noise resident:人工", List.of(noise))).isEqualTo(visible);
    }

    private static String seen(String conversation, List<Ticket> tickets) {
        List<LinkedMessage> messages = new ArrayList<>();
        for (String written : conversation.split(" ", -1)) {
            messages.add(message(messages.size(), written));
        }
        Set<Long> visible = new ConversationVisibility(HANDLER, tickets).visibleAmong(messages);
        return String.join(
                " ",
                messages.stream()
                        .map(each -> visible.contains(each.id()) ? "yes" : "no")
                        .toList());
    }

    private static LinkedMessage message(long id, String written) {
        String author = written.substring(0, written.indexOf(':'));
        boolean byStaff = author.equals("me") || author.equals("colleague");
        Long lamp = written.contains("lamp") ? Long.valueOf(1010) : null;
        return new LinkedMessage(
                id,
                byStaff ? "staff" : author,
                author.equals("me") ? ME : null,
                written.contains("voice") ? "voice" : "text",
                written.contains("voice") ? "" : written,
                written.contains("noise") ? Long.valueOf(1444) : lamp,
                null,
                written.contains("answers"),
                written.contains("waits"),
                false,
                NOW);
    }

    private static Ticket ticket(long number, long place, String words, TicketStatus status, Instant at) {
        return new Ticket(
                new TicketId(number),
                new TicketNumber(number),
                new ResidentId(1),
                "other",
                "其他事项",
                words,
                words,
                "",
                new PlaceId(place),
                "",
                ParkingDetails.NONE,
                false,
                status,
                new Assignment(Level.COMMUNITY, "社区服务中心", null, null, null, null),
                null,
                null,
                Labels.NONE,
                null,
                null,
                null,
                1,
                at,
                at,
                null,
                false);
    }
}
