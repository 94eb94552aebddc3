package org.bandeng.portal;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.ResidentId;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.notification.PictureLinks;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.ticket.routing.Referral;
import org.bandeng.ticket.routing.ReferralLinks;
import org.springframework.stereotype.Service;

/**
 * Creates and verifies the signed links for residents and outside parties. There is no link without a public address. Each kind
 * has its own purpose, so that its token opens nothing else. The purposes and texts are part of links that were already sent.
 */
@Service
@RequiredArgsConstructor
public class SignedLinkService implements TicketLinks, ReferralLinks, PictureLinks {

    private static final String TICKET = "ticket";
    private static final String REFERRAL = "referral";
    private static final String LOGIN = "login";
    private static final String PICTURE = "picture";

    /** Whoever has the link is logged in, and a chat can be forwarded. The notice {@code mine-with-login} names this time. */
    private static final Duration LOGIN_LIFE = Duration.ofMinutes(30);

    private final SignedTokens signedTokens;
    private final PortalProperties properties;
    private final PublicAddress address;
    private final Clock clock;

    /** The resident and ticket that a link refers to. */
    public record LinkTarget(ResidentId resident, TicketNumber ticket) {}

    @Override
    public Optional<String> pageOf(Ticket ticket) {
        return address.get().map(here -> here + "/r/t/" + token(ticket));
    }

    /** Returns the signed token that ends the URL of a ticket's page. */
    public String token(Ticket ticket) {
        return signedTokens.sign(
                TICKET, ticket.number() + ":" + ticket.resident().value(), properties.linkLife());
    }

    /** Returns the token's resident and ticket, or empty if the token is invalid or expired. */
    public Optional<LinkTarget> ticketOf(String token) {
        return signedTokens.verify(TICKET, token).map(text -> {
            String[] parts = text.split(":", 2);
            return new LinkTarget(new ResidentId(Long.parseLong(parts[1])), new TicketNumber(Long.parseLong(parts[0])));
        });
    }

    @Override
    public Optional<String> pageOf(Referral referral) {
        return link("/r/referrals/", REFERRAL, referral.id(), Duration.between(clock.instant(), referral.expiresAt()));
    }

    /** Returns the id of an outside party's referral, which says whether it was withdrawn. */
    public Optional<Long> referralOf(String token) {
        return signedTokens.verify(REFERRAL, token).map(Long::valueOf);
    }

    /** Returns a link that logs the resident in, for an account that may not do so itself. */
    Optional<String> loginFor(ResidentId resident) {
        return link("/r/login/", LOGIN, resident.value(), LOGIN_LIFE);
    }

    /** Returns whom a login link is for; empty if it is invalid or expired. */
    public Optional<ResidentId> residentOf(String token) {
        return signedTokens.verify(LOGIN, token).map(id -> new ResidentId(Long.parseLong(id)));
    }

    @Override
    public Optional<String> linkTo(long picture) {
        return link("/r/pictures/", PICTURE, picture, properties.linkLife());
    }

    /** Returns the picture that a link shows; empty if it is invalid or expired. */
    public Optional<Long> pictureOf(String token) {
        return signedTokens.verify(PICTURE, token).map(Long::valueOf);
    }

    private Optional<String> link(String path, String purpose, long id, Duration life) {
        return address.get().map(here -> here + path + signedTokens.sign(purpose, String.valueOf(id), life));
    }
}
