package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every type of message gets a reply or "success" in time. */
@Isolated("Each call must be answered in five seconds")
@Tag(Tags.SLOW)
class WebhookTimingIT {

    /** The longest acceptable wait for a chat reply. */
    private static final Duration AT_ONCE = Duration.ofSeconds(5);

    private final TestProgram program = TestEnvironment.program();

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @TestFactory
    Stream<DynamicTest> everyOfficialSampleIsTaken() throws IOException {
        try (InputStream samples = WebhookTimingIT.class.getResourceAsStream("/wechat/inbound.json")) {
            return new JsonMapper()
                    .readTree(samples).path("samples").valueStream().toList().stream()
                            .map(sample ->
                                    DynamicTest.dynamicTest(sample.path("id").asString(""), () -> isTaken(sample)));
        }
    }

    @Test
    void aSenderFieldWithManySpacesIsHandledQuickly() {
        Instant begin = Instant.now();

        TestResident.of(program).posts("<xml><FromUserName>" + " ".repeat(60_000) + "<");

        assertThat(Duration.between(begin, Instant.now())).isLessThan(AT_ONCE);
    }

    private void isTaken(JsonNode sample) throws Exception {
        String body;
        try (InputStream file = WebhookTimingIT.class.getResourceAsStream(
                "/wechat/" + sample.path("file").asString(""))) {
            body = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        TestResident sender = TestResident.known(
                sample.path("expect").path("fromUser").asString(""), program.address(), TestTime.CLOCK);

        long start = System.nanoTime();
        HttpResponse<String> answer = sender.posts(body);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).matches("(?s)success|<xml>.*</xml>");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(AT_ONCE);
    }
}
