package org.bandeng.wechat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.bandeng.data.RedisScripts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Remembers the unencrypted calls. Their signature does not cover the body: whoever has seen one could send words of somebody else under it.
 * WeChat itself repeats a call with the same body.
 */
@Component
class SeenCalls {

    private static final Logger LOG = LoggerFactory.getLogger(SeenCalls.class);

    /** WeChat waits five seconds for the whole answer. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private static final RedisScript<?> REMEMBER = RedisScripts.read("remember-call");

    private final RedisScripts scripts;
    private final Duration remembered;

    SeenCalls(RedisScripts scripts, WeChatProperties properties) {
        this.scripts = scripts;
        // A timestamp may be as far ahead as behind.
        this.remembered = properties.maxClockSkew().multipliedBy(2).plusMinutes(1);
    }

    private static String digest(String body) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(body.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }

    /** Whether no other body came under this signature. While Redis is away, every call is taken. */
    Mono<Boolean> isOwnBody(String signature, String body) {
        return scripts.succeeds(
                        REMEMBER,
                        List.of("bandeng:call:" + signature),
                        List.of(digest(body), String.valueOf(remembered.toMillis())))
                .timeout(PATIENCE)
                .publishOn(Schedulers.parallel())
                .onErrorResume(problem -> {
                    LOG.warn("It is not known whether a call came before", problem);
                    return Mono.just(true);
                });
    }
}
