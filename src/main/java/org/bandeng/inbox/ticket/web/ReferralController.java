package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.ticket.routing.Referral;
import org.bandeng.ticket.routing.ReferralLinks;
import org.bandeng.ticket.routing.ReferralService;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Shows a ticket's outside parties, and creates and withdraws their links. */
@Controller
@RequiredArgsConstructor
class ReferralController implements TicketPanel {

    private static final int MAX_DAYS = 90;
    private static final int MAX_PARTY_LENGTH = 40;
    private static final int MAX_REQUEST_LENGTH = 500;

    private final ReferralService referrals;
    private final ReferralLinks links;
    private final TicketActions actions;
    private final Clock clock;

    /** A referral with its link, which is empty if it no longer works or there is no public address. */
    record Row(Referral referral, String state, boolean valid, String link) {}

    @PostMapping("/inbox/tickets/{number}/referrals")
    Mono<String> refer(@PathVariable TicketNumber number, Form form) {
        String party = form.value("party");
        String request = form.value("request");
        ValidationException.require(
                !party.isEmpty()
                        && party.length() <= MAX_PARTY_LENGTH
                        && !request.isEmpty()
                        && request.length() <= MAX_REQUEST_LENGTH,
                "referral-text",
                "");
        int days = form.number("days");
        ValidationException.require(days >= 1 && days <= MAX_DAYS, "referral-days", "");
        return after(
                number,
                referrals.refer(
                        number,
                        party,
                        request,
                        Duration.ofDays(days),
                        form.user().id()));
    }

    @PostMapping("/inbox/tickets/{number}/referrals/{id}/withdraw")
    Mono<String> withdraw(@PathVariable TicketNumber number, @PathVariable long id, Form form) {
        return after(number, referrals.withdraw(number, id, form.user().id()));
    }

    private Mono<String> after(TicketNumber number, Mono<Ticket> change) {
        return actions.refreshPagesAfter(change).thenReturn("redirect:/inbox/tickets/" + number);
    }

    /** A viewer gets no section, because whoever has a link can answer. */
    @Override
    public Mono<Section> of(Ticket ticket) {
        Instant now = clock.instant();
        return StaffUser.current()
                .filter(user -> user.role().isAtLeast(StaffMember.Role.HANDLER))
                .flatMap(user -> referrals
                        .of(ticket.id())
                        .map(each -> new Row(
                                each,
                                each.state(now),
                                each.isValid(now),
                                each.isValid(now) ? links.pageOf(each).orElse("") : ""))
                        .collectList())
                .map(rows -> new Section("ticket/referrals", rows));
    }
}
