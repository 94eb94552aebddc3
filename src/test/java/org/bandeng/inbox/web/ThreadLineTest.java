package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.bandeng.conversation.history.Transcript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadLineTest {

    @Test
    void staffNeverSeeTheResidentsPrivateLink() {
        assertThat(line(false, "text", "请<a href=\"https://example.org/t/secret\">评价</a>")
                        .words())
                .isEqualTo("请【评价】");
    }

    @Test
    void aResidentsTextIsShownAsTyped() {
        assertThat(line(true, "text", "<a>灯坏了</a>").words()).isEqualTo("<a>灯坏了</a>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            东门 (28.2, 113.01) | coord:28.2,113.01;title:%E4%B8%9C%E9%97%A8&
            A&B;C（28.2，113.01） | coord:28.2,113.01;title:A%26B%3BC&
            28.2,113.01 | coord:28.2,113.01;title:28.2%2C113.01&
            """)
    void aSharedPositionLinksToTheMap(String text, String marker) {
        assertThat(line(true, "position", text).map())
                .startsWith("https://apis.map.qq.com/")
                .contains(marker);
    }

    @Test
    void typedNumbersAreNoPosition() {
        assertThat(line(true, "text", "水费 28.2, 113.01").map()).isEmpty();
    }

    private static ThreadLine line(boolean inbound, String kind, String text) {
        return new ThreadLine(
                new Transcript.Line(1, inbound, "", null, kind, text, null, "", "", "", "", "", "", "", Instant.EPOCH),
                "09:00",
                false);
    }
}
