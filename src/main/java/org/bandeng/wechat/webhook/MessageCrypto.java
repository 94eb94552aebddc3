package org.bandeng.wechat.webhook;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.BilingualText;
import org.bandeng.data.InvalidSettingException;

/**
 * The cipher of the safe mode: AES-256-CBC over 16 random bytes, the length in 4 bytes, the message and the app id, padded
 * to blocks of 32 ("消息加解密说明", WeChat docs).
 */
public final class MessageCrypto {

    private static final int BLOCK = 32;
    private static final int RANDOM = 16;
    private static final int LENGTH = 4;

    private final byte[] key;
    private final byte[] appId;

    /**
     * Creates the cipher.
     *
     * @param encodingAesKey the 43-character key from the WeChat console
     * @throws IllegalArgumentException if the key is not 43 Base64 characters
     */
    public MessageCrypto(String encodingAesKey, String appId) {
        if (!encodingAesKey.matches("[A-Za-z0-9+/]{43}")) {
            throw new InvalidSettingException(new BilingualText(
                            "The EncodingAESKey must have 43 letters and digits, this one has %d characters; copy it again from the console",
                            "EncodingAESKey 应为 43 位字母和数字，现在是 %d 位，需要从微信开发者平台重新复制")
                    .formatted(encodingAesKey.length()));
        }
        // The last character often has spare bits set; Base64 lets them pass, stricter decoders do not.
        this.key = Base64.getDecoder().decode(encodingAesKey + "=");
        this.appId = appId.getBytes(StandardCharsets.UTF_8);
    }

    /** A fresh random key in the console's form, for a sandbox. */
    public static String randomKey() {
        return Base64.getEncoder().withoutPadding().encodeToString(RandomCodes.bytes(32));
    }

    /** Encrypts a message to Base64. The result differs on every call. */
    public String encrypt(String message) {
        return encrypt(message, RandomCodes.bytes(RANDOM));
    }

    String encrypt(String message, byte[] random) {
        byte[] text = message.getBytes(StandardCharsets.UTF_8);
        int length = RANDOM + LENGTH + text.length + appId.length;
        int padding = BLOCK - length % BLOCK;
        ByteBuffer clear = ByteBuffer.allocate(length + padding)
                .put(random)
                .putInt(text.length)
                .put(text)
                .put(appId);
        while (clear.hasRemaining()) {
            clear.put((byte) padding);
        }
        return Base64.getEncoder().encodeToString(run(Cipher.ENCRYPT_MODE, clear.array()));
    }

    /**
     * Decrypts a message.
     *
     * @throws DecryptionException if it was not encrypted with our key for our app id
     */
    public String decrypt(String base64) {
        byte[] sealed;
        try {
            sealed = Base64.getDecoder().decode(base64.strip());
        } catch (IllegalArgumentException e) {
            throw new DecryptionException("Encrypt is not base64", e);
        }
        if (sealed.length == 0 || sealed.length % 16 != 0) {
            throw new DecryptionException("Encrypt has " + sealed.length + " bytes, not a multiple of 16", null);
        }
        byte[] clear = withoutPadding(run(Cipher.DECRYPT_MODE, sealed));
        if (clear.length < RANDOM + LENGTH) {
            throw new DecryptionException("The decrypted message is too short", null);
        }
        int length = ByteBuffer.wrap(clear, RANDOM, LENGTH).getInt();
        int start = RANDOM + LENGTH;
        if (length < 0 || length > clear.length - start) {
            throw new DecryptionException("The decrypted length does not fit; is the EncodingAESKey right?", null);
        }
        byte[] id = Arrays.copyOfRange(clear, start + length, clear.length);
        if (!MessageDigest.isEqual(id, appId)) {
            throw new DecryptionException("The message was encrypted for another app id", null);
        }
        return new String(clear, start, length, StandardCharsets.UTF_8);
    }

    private static byte[] withoutPadding(byte[] padded) {
        int padding = padded[padded.length - 1];
        if (padding < 1 || padding > BLOCK || padding > padded.length) {
            throw new DecryptionException("The padding is wrong; is the EncodingAESKey right?", null);
        }
        for (int i = padded.length - padding; i < padded.length; i++) {
            if (padded[i] != padding) {
                throw new DecryptionException("The padding is wrong; is the EncodingAESKey right?", null);
            }
        }
        return Arrays.copyOf(padded, padded.length - padding);
    }

    private byte[] run(int mode, byte[] bytes) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new IvParameterSpec(key, 0, 16));
            return cipher.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has AES", e);
        }
    }

    /** Signals that a message was not encrypted for this account. */
    public static final class DecryptionException extends RuntimeException {
        DecryptionException(String message, @org.jspecify.annotations.Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
