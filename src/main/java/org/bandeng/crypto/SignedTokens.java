package org.bandeng.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Signs short texts as expiring tokens that cannot be forged or changed. All instances share one key, stored in the database. */
@Component
@RequiredArgsConstructor
public class SignedTokens {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final int MAC_BYTES = 16;
    private static final int TIME_BYTES = 8;

    /** Anybody can play in a sandbox, so what it has signed is void once the account is real. */
    private static final String SANDBOX = "sandbox ";

    private final Secrets secrets;
    private final Settings settings;
    private final Clock clock;
    private final AtomicReference<@Nullable SecretKeySpec> key = new AtomicReference<>();

    /** Loads the key, creating it if there is none. Must complete before any token is signed or verified. */
    public Mono<Void> loadKey() {
        return secrets.key("seals", KEY_BYTES)
                .doOnNext(kept -> key.set(new SecretKeySpec(kept, ALGORITHM)))
                .then();
    }

    /**
     * Returns a signed token that contains the text.
     *
     * @param purpose the only purpose for which the token is valid
     * @return a token of letters, digits, - and _
     */
    public String sign(String purpose, String text, Duration life) {
        byte[] words = text.getBytes(StandardCharsets.UTF_8);
        byte[] sealed = ByteBuffer.allocate(TIME_BYTES + words.length)
                .putLong(Instant.now(clock).plus(life).getEpochSecond())
                .put(words)
                .array();
        byte[] mac = mac(settings.isSandbox() ? SANDBOX + purpose : purpose, sealed);
        byte[] all = ByteBuffer.allocate(MAC_BYTES + sealed.length)
                .put(mac)
                .put(sealed)
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(all);
    }

    /** The content of a valid token. Its end is cut to whole seconds. */
    public record Content(String text, Instant until) {}

    /** Returns the token's text, or empty if the token is invalid or expired. */
    public Optional<String> verify(String purpose, String token) {
        return read(purpose, token).map(Content::text);
    }

    /** Returns empty if the token is invalid or expired. */
    public Optional<Content> read(String purpose, String token) {
        byte[] all;
        try {
            all = Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (all.length < MAC_BYTES + TIME_BYTES) {
            return Optional.empty();
        }
        byte[] sealed = Arrays.copyOfRange(all, MAC_BYTES, all.length);
        byte[] given = Arrays.copyOf(all, MAC_BYTES);
        if (!MessageDigest.isEqual(mac(purpose, sealed), given)
                && !(settings.isSandbox() && MessageDigest.isEqual(mac(SANDBOX + purpose, sealed), given))) {
            return Optional.empty();
        }
        ByteBuffer buffer = ByteBuffer.wrap(sealed);
        Instant until = Instant.ofEpochSecond(buffer.getLong());
        return until.isAfter(Instant.now(clock))
                ? Optional.of(new Content(
                        new String(sealed, TIME_BYTES, sealed.length - TIME_BYTES, StandardCharsets.UTF_8), until))
                : Optional.empty();
    }

    private byte[] mac(String purpose, byte[] sealed) {
        SecretKeySpec secret = key.get();
        if (secret == null) {
            throw new IllegalStateException("The key of the seals is not there yet");
        }
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(secret);
            mac.update(purpose.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return Arrays.copyOf(mac.doFinal(sealed), MAC_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has " + ALGORITHM, e);
        }
    }
}
