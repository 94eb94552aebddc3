package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.bandeng.community.OpenId;
import org.bandeng.notification.MessagingWindow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundMessageTest {

    private static final Instant NOW = Instant.parse("2026-11-24T02:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MESSAGE | 2026-11-24T01:00:00Z | 2026-11-26T01:00:00Z
            MESSAGE | 2026-11-24T09:00:00Z | 2026-11-26T02:00:00Z
            TAP | 2026-11-24T01:59:30Z | 2026-11-24T02:00:30Z
            """)
    void theWindowOpensNoLaterThanNow(MessagingWindow window, Instant sent, Instant ends) {
        assertThat(new InboundMessage(
                                new OpenId("auntie-li"),
                                "gh_1",
                                "1",
                                sent,
                                window,
                                new InboundMessage.Content.Text("灯坏了", ""))
                        .windowEnds(NOW))
                .isEqualTo(ends);
    }

    @Test
    void aLongTextKeepsItsBeginningAndEnd() {
        assertThat(analyzed("3号楼" + "啊".repeat(2000) + "着火了"))
                .hasSize(1000)
                .startsWith("3号楼")
                .endsWith("着火了");
    }

    @Test
    void aTextAtTheLimitStaysWhole() {
        assertThat(analyzed("啊".repeat(1000))).isEqualTo("啊".repeat(1000));
    }

    private static String analyzed(String text) {
        return ((InboundMessage.Content.Text) new InboundMessage.Content.Text(text, "").forAnalysis()).text();
    }
}
