package org.bandeng.account;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.text.Normalizer;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.RequiredSecondFactorFilter;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.crypto.RandomCodes;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Generates TOTP keys and verifies codes (RFC 6238: six digits, new every 30 seconds). {@link RequiredSecondFactorFilter} decides who
 * needs a second factor.
 */
@Component
@RequiredArgsConstructor
public class TotpService {

    /** The key length in bytes that RFC 4226 recommends. */
    private static final int KEY_LENGTH = 20;

    /** The number of time steps accepted before and after the current one, to allow for clock drift and slow typing. */
    private static final int TOLERATED_STEPS = 1;

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int BITS = 5;

    private final TimeBasedOneTimePasswordGenerator generator = new TimeBasedOneTimePasswordGenerator();
    private final StaffRepository accounts;
    private final Clock clock;

    /** Generates a random key. */
    public byte[] generateKey() {
        return RandomCodes.bytes(KEY_LENGTH);
    }

    /** Returns whether a code is currently valid. */
    public boolean isValid(byte[] key, String code) {
        return matchingTimeStep(key, code).isPresent();
    }

    /**
     * Verifies a code and marks it as used, so that an observer cannot replay it. Accepts any code if the user has no second
     * factor.
     */
    Mono<Boolean> verifyAndConsume(StaffId id, String code) {
        return accounts.totpKey(id)
                .flatMap(key -> Mono.justOrEmpty(matchingTimeStep(key, code))
                        .flatMap(step -> accounts.useTotpStep(id, step))
                        .defaultIfEmpty(false))
                .defaultIfEmpty(true);
    }

    /** Returns the time step of a code; empty if the code is not currently valid. */
    Optional<Long> matchingTimeStep(byte[] key, String code) {
        String typed = Normalizer.normalize(code, Normalizer.Form.NFKC).replaceAll("\\s", "");
        Instant now = Instant.now(clock);
        for (int step = -TOLERATED_STEPS; step <= TOLERATED_STEPS; step++) {
            Instant then = now.plus(generator.getTimeStep().multipliedBy(step));
            if (code(key, then).equals(typed)) {
                return Optional.of(
                        then.getEpochSecond() / generator.getTimeStep().toSeconds());
            }
        }
        return Optional.empty();
    }

    private String code(byte[] key, Instant when) {
        try {
            return generator.generateOneTimePasswordString(
                    new SecretKeySpec(key, generator.getAlgorithm()), when, Locale.ROOT);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the URI that authenticator apps read from a QR code. */
    public static String provisioningUri(byte[] key, String account) {
        String name = URLEncoder.encode(account, StandardCharsets.UTF_8).replace("+", "%20");
        return "otpauth://totp/Bandeng:%s?secret=%s&issuer=Bandeng".formatted(name, base32(key));
    }

    /** Encodes a key in Base32 for manual entry. */
    public static String base32(byte[] key) {
        StringBuilder text = new StringBuilder();
        int buffer = 0;
        int bits = 0;
        for (byte each : key) {
            buffer = buffer << Byte.SIZE | each & 0xff;
            bits += Byte.SIZE;
            while (bits >= BITS) {
                bits -= BITS;
                text.append(BASE32.charAt(buffer >> bits & BASE32.length() - 1));
            }
        }
        return text.toString();
    }
}
