package org.bandeng.wechat;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bandeng.data.Settings;
import org.bandeng.wechat.webhook.MessageCrypto;
import org.bandeng.wechat.webhook.MessageSignature;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * The official account that the application serves now: the one in the environment, or else the one that was entered in the
 * browser, or else the sandbox's.
 */
@Component
public class WeChatAccount {

    public static final String APP_ID = "bandeng.wechat.app-id";
    public static final String SECRET = "bandeng.wechat.secret";
    public static final String TOKEN = "bandeng.wechat.token";
    public static final String AES_KEY = "bandeng.wechat.encoding-aes-key";

    private static final String REPLACED_TOKEN = "wechat.replaced-token";
    private static final String REPLACED_AES_KEY = "wechat.replaced-encoding-aes-key";
    private static final String REPLACED_UNTIL = "wechat.replaced-until";

    /** The time for entering a new token or key at WeChat too. */
    private static final Duration ROTATION = Duration.ofDays(1);

    private final WeChatProperties properties;
    private final Settings settings;
    private final ObjectProvider<Credentials> sandbox;
    private final Clock clock;
    private final @Nullable Credentials configured;

    WeChatAccount(WeChatProperties properties, Settings settings, ObjectProvider<Credentials> sandbox, Clock clock) {
        this.properties = properties;
        this.settings = settings;
        this.sandbox = sandbox;
        this.clock = clock;
        this.configured = configured(properties).orElse(null);
    }

    /**
     * What identifies an account and lets us speak for it. The only bean of this type is the sandbox's.
     *
     * @param tokens the accepted signing tokens, current one first; the previous one stays valid during rotation
     * @param cryptos the accepted ciphers, current one first; empty in plain mode
     * @param apiBaseUrl the API's base URL; resolved per call, because the sandbox's port is known late
     * @param pageBaseUrl the base URL for web sign-in; also resolved per call
     */
    public record Credentials(
            String appId,
            String secret,
            List<String> tokens,
            List<MessageCrypto> cryptos,
            Supplier<URI> apiBaseUrl,
            Supplier<URI> pageBaseUrl) {

        public Credentials {
            tokens = List.copyOf(tokens);
            cryptos = List.copyOf(cryptos);
        }

        private static Credentials of(
                String appId, String secret, List<String> tokens, List<String> keys, WeChatProperties properties) {
            // A previous key alone does not enable safe mode, which would unexpectedly reject plain messages.
            List<MessageCrypto> cryptos = keys.stream()
                    .filter(key -> !key.isBlank() && !keys.get(0).isBlank())
                    .map(key -> new MessageCrypto(key, appId))
                    .toList();
            return new Credentials(
                    appId,
                    secret,
                    tokens.stream().filter(token -> !token.isBlank()).toList(),
                    cryptos,
                    properties::apiBaseUrl,
                    properties::pageBaseUrl);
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
        public Optional<String> tokenOf(String signature, String... parts) {
            return tokens.stream()
                    .filter(token -> MessageSignature.matches(
                            signature,
                            Stream.concat(Stream.of(token), Stream.of(parts)).toArray(String[]::new)))
                    .findFirst();
        }

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Credentials[" + appId + "]";
        }
    }

    /**
     * Returns the account in the environment; empty if there is none. Stored values never mix with it, because they may be those
     * of another account.
     *
     * @throws IllegalArgumentException if a key is malformed
     */
    public static Optional<Credentials> configured(WeChatProperties properties) {
        return properties.appId().isBlank()
                ? Optional.empty()
                : Optional.of(Credentials.of(
                        properties.appId(),
                        properties.secret(),
                        List.of(properties.token(), properties.previousToken()),
                        List.of(properties.encodingAesKey(), properties.previousEncodingAesKey()),
                        properties));
    }

    /** Returns the credentials of the moment. Do not keep them. */
    public Credentials credentials() {
        if (configured != null) {
            return configured;
        }
        return isSandbox() ? sandbox.getObject() : stored();
    }

    private Credentials stored() {
        return Credentials.of(
                settings.get(APP_ID),
                settings.get(SECRET),
                List.of(settings.get(TOKEN), properties.previousToken(), replaced(REPLACED_TOKEN)),
                List.of(settings.get(AES_KEY), properties.previousEncodingAesKey(), replaced(REPLACED_AES_KEY)),
                properties);
    }

    private String replaced(String name) {
        String until = settings.get(REPLACED_UNTIL);
        return !until.isEmpty() && clock.instant().isBefore(Instant.parse(until)) ? settings.get(name) : "";
    }

    /** Returns what to store beside new credentials, so that the same account's present token and key work for another day. */
    public Map<String, String> rotationTo(String appId, String token, String aesKey) {
        if (!appId.equals(settings.get(APP_ID))) {
            return Map.of(REPLACED_TOKEN, "", REPLACED_AES_KEY, "", REPLACED_UNTIL, "");
        }
        if (token.equals(settings.get(TOKEN)) && aesKey.equals(settings.get(AES_KEY))) {
            return Map.of();
        }
        return Map.of(
                REPLACED_TOKEN,
                token.equals(settings.get(TOKEN)) ? replaced(REPLACED_TOKEN) : settings.get(TOKEN),
                REPLACED_AES_KEY,
                aesKey.equals(settings.get(AES_KEY)) ? replaced(REPLACED_AES_KEY) : settings.get(AES_KEY),
                REPLACED_UNTIL,
                clock.instant().plus(ROTATION).toString());
    }

    public boolean isSandbox() {
        return settings.isSandbox();
    }

    public String appId() {
        return credentials().appId();
    }
}
