package org.bandeng.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.encrypt.Encryptors;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Encrypts text columns. The key is stored in another table, so a copy of one table is not enough to read them. */
public final class Encryption {

    private static final int KEY_BYTES = 32;
    private static final int SALT_BYTES = 8;

    private final Secrets secrets;
    private final String name;
    private final AtomicReference<@Nullable BytesEncryptor> encryptor = new AtomicReference<>();
    private volatile byte[] hashKey = {};

    /** @param name the key's name in {@link Secrets} */
    public Encryption(Secrets secrets, String name) {
        this.secrets = secrets;
        this.name = name;
    }

    /** Loads or creates the key. Must complete before any encryption or decryption. */
    public Mono<Void> initialize() {
        return secrets.key(name, KEY_BYTES + SALT_BYTES)
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(key -> hashKey = hmac(key, "search"))
                .doOnNext(key -> encryptor.set(encryptor(HexFormat.of().formatHex(key))))
                .then();
    }

    public ByteBuffer encrypt(String words) {
        return ByteBuffer.wrap(requireEncryptor().encrypt(words.getBytes(StandardCharsets.UTF_8)));
    }

    public String decrypt(ByteBuffer kept) {
        byte[] bytes = new byte[kept.remaining()];
        kept.get(bytes);
        return new String(requireEncryptor().decrypt(bytes), StandardCharsets.UTF_8);
    }

    private BytesEncryptor requireEncryptor() {
        BytesEncryptor secret = encryptor.get();
        if (secret == null) {
            throw new IllegalStateException("The key \"%s\" is not there yet".formatted(name));
        }
        return secret;
    }

    private static BytesEncryptor encryptor(String key) {
        int salt = key.length() - 2 * SALT_BYTES;
        return Encryptors.stronger(key.substring(0, salt), key.substring(salt));
    }

    /** Returns a keyed hash for finding equal values without decrypting them. */
    public String hash(String words) {
        return HexFormat.of().formatHex(hmac(hashKey, words));
    }

    /** Returns the HMAC-SHA256 of a text in UTF-8. */
    public static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has HmacSHA256", e);
        }
    }
}
