package org.bandeng.api.webhook;

import java.net.URI;
import java.util.Base64;
import org.bandeng.community.StaffId;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.RandomCodes;

/**
 * An address that is told of ticket events.
 *
 * @param account decides which tickets it hears of, and how much of each
 * @param secret {@code whsec_} and the signing key in Base64, as standardwebhooks.com has it
 */
public record Webhook(long id, StaffId account, String name, URI url, String secret) {

    private static final String SECRET_PREFIX = "whsec_";

    static String newSecret() {
        return SECRET_PREFIX + Base64.getEncoder().encodeToString(RandomCodes.bytes(32));
    }

    /** Returns the value of the header {@code webhook-signature}. */
    String signature(String messageId, long epochSecond, String body) {
        byte[] key = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
        return "v1,"
                + Base64.getEncoder().encodeToString(Encryption.hmac(key, messageId + "." + epochSecond + "." + body));
    }

    /** Returns the address without its query, which may hold the receiver's own token. */
    public String shownUrl() {
        return url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath();
    }

    @Override
    public String toString() {
        return "Webhook " + id;
    }
}
