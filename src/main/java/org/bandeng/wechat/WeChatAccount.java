package org.bandeng.wechat;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The official account that the application serves.
 *
 * @param tokens the accepted signing tokens, current one first; the previous one stays valid during rotation
 * @param cryptos the accepted ciphers, current one first; empty in plain mode
 * @param apiBaseUrl the API's base URL; resolved per call, because the sandbox's port is known late
 * @param pageBaseUrl the base URL for web sign-in; also resolved per call
 */
public record WeChatAccount(
        String appId,
        String secret,
        List<String> tokens,
        List<MessageCrypto> cryptos,
        Supplier<URI> apiBaseUrl,
        Supplier<URI> pageBaseUrl) {

    public WeChatAccount {
        tokens = List.copyOf(tokens);
        cryptos = List.copyOf(cryptos);
    }

    /** The current token. */
    public String token() {
        return tokens.get(0);
    }

    /** Returns the current cipher; empty in plain mode. */
    public Optional<MessageCrypto> crypto() {
        return cryptos.stream().findFirst();
    }

    /** Finds the token that a call is signed with; empty if none matches. */
    Optional<String> tokenOf(String signature, String... parts) {
        return tokens.stream()
                .filter(token -> MessageSignature.matches(
                        signature,
                        Stream.concat(Stream.of(token), Stream.of(parts)).toArray(String[]::new)))
                .findFirst();
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "WeChatAccount[" + appId + "]";
    }
}
