package org.bandeng.wechat;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.NoneNestedConditions;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** Provides the configured account. If there is none, the sandbox provides its own. */
@Configuration(proxyBeanMethods = false)
@Conditional(WeChatConfiguration.NoSandbox.class)
class WeChatConfiguration {

    @Bean
    WeChatAccount weChatAccount(WeChatProperties properties) {
        List<String> tokens = Stream.of(properties.token(), properties.previousToken())
                .filter(token -> !token.isBlank())
                .toList();
        // A previous key alone does not enable safe mode, which would unexpectedly reject plain messages.
        List<MessageCrypto> cryptos = properties.encodingAesKey().isBlank()
                ? List.of()
                : Stream.of(properties.encodingAesKey(), properties.previousEncodingAesKey())
                        .filter(key -> !key.isBlank())
                        .map(key -> new MessageCrypto(key, properties.appId()))
                        .toList();
        return new WeChatAccount(
                properties.appId(),
                properties.secret(),
                tokens,
                cryptos,
                properties::apiBaseUrl,
                properties::pageBaseUrl);
    }

    /** Matches when an official account is configured. */
    static final class NoSandbox extends NoneNestedConditions {
        NoSandbox() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @Conditional(SandboxMode.class)
        static class InSandbox {}
    }
}
