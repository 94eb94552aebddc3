package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class SendFailuresTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "unknown", textBlock = """
            sent              | ''
            http              | unknown
            http http         | HTTP 503
            http token        | HTTP 503
            http timeout      | TimeoutException
            busy busy         | errcode -1
            http sent http    | unknown
            http http sent    | ''
            http http refused | ''
            """)
    void twoFailuresInARowAreAnOutage(String results, String outage) {
        SendFailures failures = new SendFailures();

        for (String result : results.split(" ", -1)) {
            failures.watch(sending(result)).onErrorComplete().block();
        }

        assertThat(failures.outage().orElse(null)).isEqualTo(outage);
    }

    private static Mono<String> sending(String result) {
        WeChatException unavailable = new WeChatException("/send", 503, WeChatException.NO_ERRCODE, "");
        return switch (result) {
            case "http" -> Mono.error(unavailable);
            case "token" -> Mono.error(new WeChatApi.NoTokenException(unavailable));
            case "timeout" -> Mono.error(new TimeoutException("/send?access_token=secret"));
            case "busy" -> Mono.error(new WeChatException("/send", 200, -1, "system busy"));
            case "refused" -> Mono.error(new WeChatException("/send", 200, 45015, "out of time"));
            default -> Mono.just("ok");
        };
    }
}
