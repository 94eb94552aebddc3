package org.bandeng.media;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MediaFormatTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IMAGE | GIF89a | image/gif
            IMAGE | RIFF....WEBPVP8 | image/webp
            IMAGE | ....ftypheic | image/heic
            IMAGE | ....ftypmif1 | image/heif
            VOICE | #!AMR | audio/amr
            VOICE | ID3 | audio/mpeg
            VIDEO | ....ftypisom | video/mp4
            """)
    void detectsTheTypeFromTheLeadingBytes(MediaFormat.Kind kind, String start, String type) {
        assertThat(typeOf(kind, start)).contains(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<svg onload=alert(1)>", "RIFF....WAVE", "....ftypisom", "RIFF....WEB", ""})
    void otherOrTruncatedFilesAreNoPictures(String start) {
        assertThat(typeOf(MediaFormat.Kind.IMAGE, start)).isEmpty();
    }

    @Test
    void anUnknownRecordingIsOnlyADownload() {
        assertThat(typeOf(MediaFormat.Kind.VOICE, "<html>")).contains("application/octet-stream");
    }

    private static Optional<String> typeOf(MediaFormat.Kind kind, String start) {
        return MediaFormat.of(kind, start.getBytes(StandardCharsets.US_ASCII)).map(MediaFormat::contentType);
    }
}
