package org.bandeng.wechat.wecom;

import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.bandeng.wechat.WeChatAccount;
import org.springframework.stereotype.Component;

/** The self-built app of 企业微信 that is in use: the one in the environment, or else the stored one, or else the sandbox's. */
@Component
@RequiredArgsConstructor
public class WeComApp {

    public static final String CORP_ID = "bandeng.wecom.corp-id";
    public static final String AGENT_ID = "bandeng.wecom.agent-id";
    public static final String SECRET = "bandeng.wecom.secret";
    public static final String API_BASE_URL = "bandeng.wecom.api-base-url";

    /** The prefix of the user ids that the sandbox makes up. */
    public static final String SIMULATED_USER = "sandbox-";

    private final Settings settings;
    private final WeChatAccount account;

    /** What lets us speak as an app. */
    public record Credentials(String corpId, String agentId, String secret, String baseUrl) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "Credentials[" + corpId + ", " + agentId + "]";
        }
    }

    /** Returns whether there is an app, be it simulated. */
    public boolean isConnected() {
        return isReal() || settings.isSandbox();
    }

    public boolean isReal() {
        return Stream.of(CORP_ID, AGENT_ID, SECRET)
                .noneMatch(name -> settings.get(name).isEmpty());
    }

    /** Returns the credentials of the moment; empty without an app. */
    public Optional<Credentials> credentials() {
        if (isReal()) {
            return Optional.of(of(settings.get(CORP_ID), settings.get(AGENT_ID), settings.get(SECRET)));
        }
        return Optional.of(account)
                .filter(WeChatAccount::isSandbox)
                .map(WeChatAccount::credentials)
                .map(own -> new Credentials(
                        own.appId(), "1", own.secret(), own.apiBaseUrl().get() + "/wecom"));
    }

    /** Returns credentials for the real platform. */
    public Credentials of(String corpId, String agentId, String secret) {
        String base = settings.get(API_BASE_URL).replaceFirst("/+$", "");
        return new Credentials(corpId, agentId, secret, base.isEmpty() ? "https://qyapi.weixin.qq.com" : base);
    }
}
