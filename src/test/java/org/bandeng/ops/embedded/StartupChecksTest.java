package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.bandeng.data.CannotStartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.mock.env.MockEnvironment;

/** Tests that a wrong setting stops the start with a message that says what to change. */
class StartupChecksTest {

    private final MockEnvironment settings = new MockEnvironment()
            .withProperty("server.port", "0")
            .withProperty("bandeng.wechat.app-id", "wx1")
            .withProperty("bandeng.wechat.secret", "secret")
            .withProperty("bandeng.wechat.token", "token");

    @Test
    void aCompleteAccountPasses() {
        assertThatCode(() -> StartupChecks.check(settings)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            bandeng.wechat.secret,    ' ',                 bandeng.wechat.secret, developers.weixin.qq.com
            bandeng.wechat.token,     '',                  bandeng.wechat.token,  developers.weixin.qq.com
            bandeng.wechat.tokn,      abc,                 bandeng.wechat.tokn,   bandeng.wechat.token
            bandeng.dialogs.path,     pom.xml,             pom.xml,               bandeng.dialogs.path
            bandeng.community.import, 'pom.xml,lost.csv',  lost.csv,              bandeng.community.import
            """)
    void aWrongSettingIsNamedWithItsRemedy(String name, String value, String problem, String remedy) {
        settings.setProperty(name, value);

        assertThatThrownBy(() -> StartupChecks.check(settings))
                .isInstanceOfSatisfying(CannotStartException.class, refused -> {
                    assertThat(refused).hasMessageContaining(problem);
                    assertThat(refused.explanation().english()).contains(remedy);
                    assertThat(refused.getExitCode()).isEqualTo(CannotStartException.WRONG_CONFIGURATION);
                });
    }

    @Test
    void anUnreadableValueIsRefused() {
        settings.setProperty("bandeng.wait-for-stores", "两分钟");

        assertThatThrownBy(() -> StartupChecks.check(settings))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("bandeng.wait-for-stores");
    }

    @Test
    void aPortInUseIsWorthAnotherTry() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            settings.setProperty("server.address", taken.getInetAddress().getHostAddress());
            settings.setProperty("server.port", String.valueOf(taken.getLocalPort()));

            assertThatThrownBy(() -> StartupChecks.check(settings))
                    .hasMessageContaining("Port " + taken.getLocalPort())
                    .hasFieldOrPropertyWithValue("exitCode", 75);
        }
    }
}
