package org.bandeng.wechat.webhook;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.RedisScripts;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Prevents the reuse of signatures from unencrypted calls. The signature does not cover the body, so an eavesdropper could use
 * it to forge a message. WeChat's own retries have the same body.
 */
@Component
@Slf4j
class ReplayGuard {

    private final RedisScripts scripts;
    private final Duration remembered;
    private final Duration timeout;

    ReplayGuard(RedisScripts scripts, WeChatProperties properties, StoreTimeouts timeouts) {
        this.scripts = scripts;
        this.timeout = timeouts.replayCheck();
        // A timestamp may be as far ahead as behind.
        this.remembered = properties.maxClockSkew().multipliedBy(2).plusMinutes(1);
    }

    private static byte[] digest(String body) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(body.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }

    /** Returns whether the signature has not been used with another body. Accepts every call while Redis is down. */
    Mono<Boolean> claimSignature(String signature, String body) {
        return scripts.claim("bandeng:call:" + signature, digest(body), remembered)
                .timeout(timeout)
                .onErrorResume(problem -> {
                    log.warn("It is not known whether a call came before", problem);
                    return Mono.just(true);
                });
    }
}
