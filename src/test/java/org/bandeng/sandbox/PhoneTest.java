package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhoneTest {

    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");
    private final Phone phone = new Phone("o-zhang", List.of(), true);

    @Test
    void writingTwiceStillAllowsOnlyFiveMessages() {
        phone.renewQuota(Phone.Interaction.WROTE, NOW);
        phone.renewQuota(Phone.Interaction.WROTE, NOW);
        assertThat(send(6)).containsExactly(0, 0, 0, 0, 0, 45047);
    }

    @Test
    void aTapAllowsThreeMessages() {
        phone.renewQuota(Phone.Interaction.TAPPED_OR_FOLLOWED, NOW);
        assertThat(send(4)).containsExactly(0, 0, 0, 45047);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WROTE | PT47H59M | 0
            WROTE | PT48H | 45015
            TAPPED_OR_FOLLOWED | PT59S | 0
            TAPPED_OR_FOLLOWED | PT1M | 45015
            """)
    void theWindowDependsOnTheInteraction(Phone.Interaction interaction, Duration later, int errcode) {
        phone.renewQuota(interaction, NOW);
        assertThat(phone.consumeQuota(NOW.plus(later))).isEqualTo(errcode);
    }

    @Test
    void unfollowingClosesAnOpenWindow() {
        phone.renewQuota(Phone.Interaction.WROTE, NOW);
        phone.setFollowing(false);
        assertThat(send(1)).containsExactly(43004);
    }

    @Test
    void aConsentCoversOneMessageOfOneTemplate() {
        phone.consent("resolved");
        assertThat(Stream.of("progress", "resolved", "resolved").map(phone::consumeConsent))
                .containsExactly(false, true, false);
    }

    private List<Integer> send(int messages) {
        return Stream.generate(() -> phone.consumeQuota(NOW)).limit(messages).toList();
    }
}
