package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.bandeng.api.ApiClient;
import org.bandeng.api.rest.ApiTokenRepository;
import org.bandeng.api.webhook.WebhookRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an account has opened ends with its rights. The changes are made in the database, as another instance makes them. */
@Isolated("A stream must end within seconds")
@Tag(Tags.SLOW)
class RevokedAccessIT {

    private final TestProgram program = TestEnvironment.program();
    private final ApiClient client = ApiClient.as(program, StaffMember.Role.DISPATCHER);
    private final Clerk clerk = new Clerk(program);

    @AfterEach
    void leave() {
        client.leave();
    }

    @ParameterizedTest
    @ValueSource(strings = {"left_at = now()", "role = 'viewer'", "credentials_version = credentials_version + 1"})
    void aStreamEndsWithItsRights(String change) throws Exception {
        try (InputStream stream = openStream()) {
            set(change);

            assertEnds(stream);
        }
    }

    @Test
    void aStreamEndsAtLogout() throws Exception {
        try (InputStream stream = openStream()) {
            clerk.submit(Jsoup.parse(clerk.get("/inbox/account").body()), "/logout", Map.of());

            assertEnds(stream);
        }
    }

    @Test
    void aRestoredAccountHasNoTokensOrWebhooks() {
        assertThat(client.get("/places").status()).isEqualTo(200);
        WebhookRepository webhooks = program.bean(WebhookRepository.class);
        long webhook = webhooks.add(
                        client.account().id(),
                        "物业",
                        URI.create(TestEnvironment.weChat().address()))
                .block()
                .id();

        set("left_at = now()");
        set("left_at = null");

        assertThat(client.get("/places").status()).isEqualTo(401);
        assertThat(webhooks.all().block()).noneMatch(each -> each.id() == webhook);
    }

    @Test
    void aTokenThatAnEarlierReleaseKeptStaysDead() {
        set("left_at = now()");
        String kept = program.bean(ApiTokenRepository.class)
                .create(client.account().id(), "热线")
                .block();

        set("left_at = null");

        assertThat(new ApiClient(program, client.account(), kept).get("/places").status())
                .isEqualTo(401);
    }

    private InputStream openStream() throws Exception {
        clerk.logIn(client.account().username(), "never-used");
        InputStream stream = clerk.open("/inbox/live");
        assertThat(stream.read()).as("the first heartbeat").isEqualTo(':');
        return stream;
    }

    private static void assertEnds(InputStream stream) {
        await("the end of the stream").atMost(Duration.ofSeconds(20)).until(() -> stream.read(new byte[4096]) < 0);
    }

    private void set(String change) {
        program.rows("update staff set %s where id = %d"
                .formatted(change, client.account().id().value()));
    }
}
