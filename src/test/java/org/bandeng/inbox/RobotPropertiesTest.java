package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a mistyped robot address is noticed at the start and not at the first emergency. */
class RobotPropertiesTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=693a-91f6"})
    void aWholeAddressOrNoneIsAccepted(String url) {
        assertThatCode(() -> robot(url)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "693a-91f6",
                "qyapi.weixin.qq.com/send?key=693a-91f6",
                "https://",
                "https://qyapi.weixin.qq.com/send?key=693a-91f6 ",
                "https://qyapi.weixin.qq.com/send？key=693a-91f6"
            })
    void anythingElseIsRefusedWithoutShowingTheKey(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> robot(url))
                .withMessageContaining("bandeng.robot.url")
                .withMessageNotContaining("693a");
    }

    private static RobotProperties robot(String url) {
        return new RobotProperties(url, "", Duration.ofMinutes(5), List.of());
    }
}
