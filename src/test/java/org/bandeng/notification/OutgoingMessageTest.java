package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.junit.jupiter.api.Test;

class OutgoingMessageTest {

    @Test
    void storedChoicesKeepTheirOrderAndCaptions() {
        Map<String, String> choices = new LinkedHashMap<>();
        choices.put("vote:1:3", "周六\t上午");
        choices.put("vote:1:1", "");
        choices.put("vote:1:2", "不同意");
        assertThat(PendingMessage.choices(reply(choices).storedChoices())).containsExactlyEntriesOf(choices);
    }

    @Test
    void onlyAReplyWithChoicesIsAMenu() {
        assertThat(reply(Map.of("yes", "同意")).kind()).isEqualTo("menu");
        assertThat(reply(Map.of()).kind()).isEqualTo("text");
    }

    private static OutgoingMessage reply(Map<String, String> choices) {
        return OutgoingMessage.reply(new ResidentId(1), "请选择", choices, 0, Duration.ZERO);
    }

    @Test
    void aCaptionStaysOnOneLine() {
        assertThat(OutgoingMessage.serializeChoices(Map.of("topic:1", "停车\n问题")))
                .isEqualTo("topic:1\t停车 问题");
    }
}
