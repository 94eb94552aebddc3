package org.bandeng.portal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.ResidentId;
import org.bandeng.crypto.Secrets;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.data.Settings;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;
import reactor.core.publisher.Mono;

/** The tokens have the format of release 0.3.0, with a key of zeros. Never change them: such links are in residents' chats. */
class SignedLinkServiceTest {

    private static final Instant SENT = Instant.ofEpochSecond(1_800_000_000);
    private static final String TICKET = "JKl6y4mIa_uEWhrrCbvtYAAAAABrcV8AMTAxMDo3";
    private static final String REFERRAL = "TYybuc7mId4v16yf9PU8fwAAAABrcV8ANQ";
    private static final String LOGIN = "9IUtBRSSnNxwasvF1jxR8wAAAABrSdkINw";
    private static final String PICTURE = "vfNk550h2AQjFslOT7jMCQAAAABrcV8AOQ";

    private final SignedLinkService links = linksAt(SENT);

    @Test
    void linksAlreadySentStillOpen() {
        assertThat(links.ticketOf(TICKET))
                .contains(new SignedLinkService.LinkTarget(new ResidentId(7), new TicketNumber(1010)));
        assertThat(links.referralOf(REFERRAL)).contains(5L);
        assertThat(links.residentOf(LOGIN)).contains(new ResidentId(7));
        assertThat(links.pictureOf(PICTURE)).contains(9L);
    }

    @Test
    void newLinksKeepTheFormat() {
        assertThat(links.loginFor(new ResidentId(7))).contains("https://example.org/r/login/" + LOGIN);
        assertThat(links.linkTo(9)).contains("https://example.org/r/pictures/" + PICTURE);
    }

    @Test
    void aTokenOpensOnlyItsOwnKind() {
        assertThat(links.residentOf(PICTURE)).isEmpty();
        assertThat(links.pictureOf(REFERRAL)).isEmpty();
        assertThat(links.ticketOf(LOGIN)).isEmpty();
    }

    @Test
    void aLoginEndsAfterHalfAnHour() {
        assertThat(linksAt(SENT.plus(Duration.ofMinutes(30))).residentOf(LOGIN)).isEmpty();
    }

    private static SignedLinkService linksAt(Instant now) {
        Secrets zeros = new Secrets(null, null) {
            @Override
            public Mono<byte[]> key(String name, int bytes) {
                return Mono.just(new byte[bytes]);
            }
        };
        Settings settings = Map.of("bandeng.wechat.app-id", "wx1", PublicAddress.SETTING, "https://example.org")::get;
        Clock clock = Clock.fixed(now, ZoneOffset.UTC);
        SignedTokens tokens = new SignedTokens(zeros, settings, clock);
        tokens.loadKey().block();
        Duration month = Duration.ofDays(30);
        return new SignedLinkService(
                tokens, new PortalProperties(month, month), new PublicAddress(settings, new MockEnvironment()), clock);
    }
}
