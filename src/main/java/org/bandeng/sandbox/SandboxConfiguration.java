package org.bandeng.sandbox;

import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.bandeng.account.web.UploadPermission;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.wechat.SandboxMode;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.webhook.MessageCrypto;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Configures the simulated official account, with random secrets and encrypted messages (safe mode). */
@Configuration(proxyBeanMethods = false)
@Conditional(SandboxMode.class)
class SandboxConfiguration {

    /** The simulator holds only these credentials, so it can never sign a message for a real account. */
    @Bean
    WeChatAccount.Credentials sandboxCredentials(Environment environment) {
        String appId = "wxsandbox" + secret().substring(0, 9);
        MessageCrypto crypto = new MessageCrypto(MessageCrypto.randomKey(), appId);
        Supplier<URI> platform = () -> URI.create(loopbackUrl(environment) + "/sandbox");
        return new WeChatAccount.Credentials(
                appId, secret(), List.of(secret()), List.of(crypto), platform, () -> URI.create("/sandbox"));
    }

    /** Lets simulated phones upload pictures without logging in. */
    @Bean
    UploadPermission simulatorUploads() {
        return new PermitAll("/simulator/");
    }

    @Bean
    UploadPermission platformUploads() {
        return new PermitAll("/sandbox/");
    }

    private record PermitAll(String pathPrefix) implements UploadPermission {
        @Override
        public Mono<Boolean> isAllowed(ServerWebExchange exchange) {
            return Mono.just(true);
        }
    }

    /** Returns this application's loopback URL. */
    static String loopbackUrl(Environment environment) {
        return "http://127.0.0.1:" + environment.getRequiredProperty("local.server.port");
    }

    private static String secret() {
        return RandomCodes.hex(16);
    }
}
