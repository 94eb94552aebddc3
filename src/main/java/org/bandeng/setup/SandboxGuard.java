package org.bandeng.setup;

import java.time.Duration;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.bandeng.wechat.PlaceQrCodes;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Refuses to start a sandbox on the data of a real account. Its simulator needs no login, and the messages that wait for real
 * residents would count as delivered.
 */
@Component
@RequiredArgsConstructor
class SandboxGuard implements InitializingBean {

    /** Stored once the data have been used with an account from the environment. */
    static final String USED_WITH_ACCOUNT = "wechat.used-with-account";

    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final StoredSettings settings;
    private final SandboxDataRepository data;
    private final PlaceQrCodes doorCodes;
    private final AccountRights rights;

    /** Blocks the startup thread, before any demo is imported and any job runs. */
    @Override
    public void afterPropertiesSet() {
        boolean marked = !settings.get(USED_WITH_ACCOUNT).isEmpty();
        if (settings.isSandbox()) {
            (marked ? Mono.just(true) : hasTracesOfRealAccount())
                    .flatMap(real -> real ? Mono.error(missingAccount()) : Mono.empty())
                    .block(STARTUP_TIMEOUT);
        } else if (!marked && settings.isFromEnvironment(WeChatAccount.APP_ID)) {
            settings.save(Map.of(USED_WITH_ACCOUNT, "true")).block(STARTUP_TIMEOUT);
        }
    }

    /** Earlier releases stored no marker. */
    private Mono<Boolean> hasTracesOfRealAccount() {
        return Flux.concat(data.hasRealResidents(), doorCodes.hasRealCodes(), rights.knowsRealAccount())
                .reduce(false, Boolean::logicalOr);
    }

    private static CannotStartException missingAccount() {
        return new CannotStartException(
                new BilingualText(
                        "These data belong to a real official account, but bandeng.wechat.app-id is not set.",
                        "这份数据属于正式公众号，但没有设置 bandeng.wechat.app-id。"),
                new BilingualText(
                        "Set BANDENG_WECHAT_APP_ID, _SECRET, _TOKEN and _ENCODING_AES_KEY as before."
                                + " A sandbox needs data of its own: --bandeng.data-dir=/another/folder, without spring.r2dbc.url.",
                        "请照原样设置 BANDENG_WECHAT_APP_ID、_SECRET、_TOKEN 和 _ENCODING_AES_KEY。如果只想试用，请去掉 spring.r2dbc.url，另用一个数据目录：--bandeng.data-dir=/another/folder"));
    }
}
