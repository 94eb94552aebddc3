package org.bandeng.wechat;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Creates QR codes that expire, for example for signing in at a meeting. */
@Service
@RequiredArgsConstructor
public class TemporaryQrCodes {

    /** The maximum lifetime of a code ("生成带参数的二维码", WeChat docs). */
    private static final Duration MAX_LIFETIME = Duration.ofDays(30);

    private final WeChatApi api;

    /**
     * Creates a QR code and returns the URL to encode.
     *
     * @param scene the value that WeChat sends us on a scan; 1 to 64 characters
     * @param life the lifetime, capped at 30 days
     */
    public Mono<String> create(String scene, Duration life) {
        return api.createQrCode(scene, life.compareTo(MAX_LIFETIME) > 0 ? MAX_LIFETIME : life)
                .map(WeChatApi.QrCode::url);
    }
}
