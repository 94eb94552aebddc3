package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TranscriptFormatTest {

    @ParameterizedTest
    @MethodSource("messages")
    void recordsTheKindAndOnlyReadableText(Content content, String kind, String text) {
        assertThat(TranscriptFormat.kind(content)).isEqualTo(kind);
        assertThat(TranscriptFormat.of(content)).isEqualTo(text);
    }

    static Stream<Arguments> messages() {
        return Stream.of(
                arguments(new Content.Text("路灯", "street"), "text", "路灯"),
                arguments(new Content.Link("停水通知", "https://example.org/1"), "text", "停水通知 https://example.org/1"),
                arguments(new Content.Link("", "https://example.org/1"), "text", "https://example.org/1"),
                arguments(new Content.Voice("media-1", "灯坏了"), "voice", "灯坏了"),
                arguments(new Content.Picture("media-2"), "image", ""),
                arguments(new Content.Video("media-3"), "video", ""),
                arguments(new Content.Position(28.228209, 112.938814, "西门"), "position", "西门 (28.228209, 112.938814)"),
                arguments(new Content.Subscribed("place-7"), "event", "subscribe"),
                arguments(new Content.Scanned("place-7"), "event", "scan"),
                arguments(new Content.DeliveryReports(List.of()), "report", ""),
                arguments(new Content.Unreadable("<xml>"), "unreadable", ""));
    }
}
