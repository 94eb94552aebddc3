package org.bandeng.api.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import org.bandeng.community.StaffId;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookTest {

    /** It has no threads, so it can only parse. */
    private final WebhookSender client = new WebhookSender(null, name -> "", TestTime.CLOCK);

    @Test
    void signsLikeTheStandardsLibraries() {
        Webhook webhook = new Webhook(
                1, new StaffId(1), "物业", URI.create("https://example.org"), "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

        assertThat(webhook.signature("msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330, "{\"test\": 2432232314}"))
                .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    @ParameterizedTest
    @CsvSource({"1, PT10S", "2, PT1M", "9, PT24H", "10, "})
    void waitsLongerAndThenGivesUp(int attempts, Duration wait) {
        assertThat(WebhookDelivery.waitAfter(attempts).orElse(null)).isEqualTo(wait);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            example.org/in,             webhook-url
            ftp://example.org,          webhook-url
            https://example.org/a b,    webhook-url
            https://me:pw@example.org,  webhook-url
            https://example.org:70000,  webhook-url
            http://example.org,         webhook-needs-https
            https://192.168.1.5/in,     webhook-local
            https://[::1]:8443,         webhook-local
            https://224.0.0.1,          webhook-reserved
            """)
    void refusesAnAddressThatCanNeverWork(String typed, String code) {
        assertThatThrownBy(() -> client.parse(typed)).hasFieldOrPropertyWithValue("code", code);
    }
}
