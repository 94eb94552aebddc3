package org.bandeng.setup;

import static org.bandeng.data.ValidationException.require;

import java.util.HashMap;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.FirstAccount;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.notification.Outbox;
import org.bandeng.wechat.AccountQueries;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Connects the official account that an administrator enters. Nothing is stored until WeChat has accepted the credentials. */
@Service
@RequiredArgsConstructor
@Slf4j
public class AccountConnection {

    private final StoredSettings settings;
    private final WeChatAccount account;
    private final AccountQueries queries;
    private final AccountRights rights;
    private final FirstAccount firstAccount;
    private final SandboxDataRepository leftovers;
    private final SandboxCleanup cleanup;
    private final AccountSwitch accountSwitch;
    private final ApiCircuitBreaker circuitBreaker;
    private final Outbox outbox;

    /**
     * What was typed. For the account that is connected already, an empty secret, token or key means the stored one.
     *
     * @param agreed whether the administrator has agreed to what leaving the sandbox or the present account deletes
     */
    public record Request(
            String appId, String secret, String token, String aesKey, boolean agreed, SandboxCleanup.Choice choice) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Request[" + appId + "]";
        }
    }

    /**
     * Checks the credentials and puts them to use.
     *
     * @return WeChat's refusal; empty if the account is connected. Fails with {@link ValidationException} for wrong input
     */
    public Mono<AccountQueries.Refusal> connect(Request request) {
        return Mono.defer(() -> {
            require(!settings.isFromEnvironment(WeChatAccount.APP_ID), "from-environment", "app-id");
            // The sandbox prints the first password in its log.
            require(!account.isSandbox() || firstAccount.password().isEmpty(), "first-password", "");
            Map<String, String> values = validated(request);
            return queries.check(request.appId, effective(WeChatAccount.SECRET, request.secret, request))
                    .switchIfEmpty(Mono.defer(() -> store(request, values))
                            // The account is connected even if this fails. A job asks again.
                            .then(rights.check().onErrorComplete())
                            .then(circuitBreaker.reset().onErrorComplete())
                            .then(outbox.retryNow())
                            .then(Mono.fromRunnable(() -> log.info("The account {} is connected", request.appId))));
        });
    }

    private Map<String, String> validated(Request request) {
        String secret = effective(WeChatAccount.SECRET, request.secret, request);
        String token = effective(WeChatAccount.TOKEN, request.token, request);
        String aesKey = effective(WeChatAccount.AES_KEY, request.aesKey, request);
        require(request.appId.matches("wx[0-9A-Za-z]{16}"), "app-id", "app-id");
        require(secret.matches("[!-~]{1,128}"), "secret", "secret");
        require(token.matches("[!-~]{3,32}"), "token", "token");
        require(aesKey.matches("|[A-Za-z0-9+/]{43}"), "aes-key", "aes-key");
        Map<String, String> values = new HashMap<>(account.rotationTo(request.appId, token, aesKey));
        values.putAll(Map.of(
                WeChatAccount.APP_ID, request.appId,
                WeChatAccount.SECRET, secret,
                WeChatAccount.TOKEN, token,
                WeChatAccount.AES_KEY, aesKey));
        values.keySet().removeIf(settings::isFromEnvironment);
        return values;
    }

    private String effective(String setting, String typed, Request request) {
        return settings.isFromEnvironment(setting) || (typed.isEmpty() && isPresentAccount(request))
                ? settings.get(setting)
                : typed;
    }

    private boolean isPresentAccount(Request request) {
        return request.appId.equals(settings.get(WeChatAccount.APP_ID));
    }

    private Mono<Void> store(Request request, Map<String, String> values) {
        if (isPresentAccount(request)) {
            return settings.save(values);
        }
        if (account.isSandbox()) {
            return leftovers.find().flatMap(data -> {
                require(request.agreed || !data.isPresent(), "sandbox-agree", "agreed");
                return cleanup.delete(data, request.choice, values, cleanup.unlink());
            });
        }
        require(request.agreed, "other-account", "agreed");
        return accountSwitch.change(account.appId(), request.appId, values);
    }
}
