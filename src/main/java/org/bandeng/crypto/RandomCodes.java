package org.bandeng.crypto;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Generates keys and codes that nobody can guess. */
public final class RandomCodes {

    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomCodes() {}

    /** Returns that many random bytes. */
    public static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** Returns two hexadecimal digits for each random byte. */
    public static String hex(int bytes) {
        return HexFormat.of().formatHex(bytes(bytes));
    }

    /** Returns that many random characters of the alphabet. */
    public static String of(String alphabet, int length) {
        return RANDOM.ints(length, 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}
