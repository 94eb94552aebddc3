package org.bandeng.setup;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.wechat.PlaceQrCodes;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Follows a change of the AppID. Openids and door codes are valid for one account only. They are set aside instead of deleted,
 * because the new AppID may be a slip.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class AccountSwitch implements InitializingBean {

    /** The account to which the links and door codes in use belong. */
    private static final String SERVED = "wechat.served-app-id";

    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final StoredSettings settings;
    private final AccountRights rights;
    private final StaffRepository staff;
    private final StaffLinks links;
    private final PlaceQrCodes doorCodes;

    /** Blocks the startup thread, so that no job is offered to an openid of the other account. */
    @Override
    public void afterPropertiesSet() {
        if (!settings.isSandbox()) {
            startWith(settings.get(WeChatAccount.APP_ID)).block(STARTUP_TIMEOUT);
        }
    }

    /** Earlier releases did not record the account. If nothing tells whose their links are, these stay. */
    Mono<Void> startWith(String appId) {
        return Mono.just(settings.get(SERVED))
                .filter(served -> !served.isEmpty())
                .switchIfEmpty(rights.lastAcceptedAppId())
                .switchIfEmpty(staff.findActive()
                        .all(member -> member.weChat() == null)
                        .filter(unlinked -> unlinked)
                        .map(unlinked -> appId))
                .filter(served -> !appId.equals(settings.get(SERVED)))
                .flatMap(served -> change(served, appId, Map.of()));
    }

    /** Changes the account and stores further settings, in one transaction. */
    Mono<Void> change(String from, String to, Map<String, String> further) {
        Map<String, String> values = new HashMap<>(further);
        values.put(SERVED, to);
        if (from.equals(to)) {
            return settings.save(values);
        }
        log.warn(
                "The AppID has changed from {} to {}. Staff who are not linked at this account need new codes from /inbox/staff,"
                        + " and doors from /inbox/qr. Going back to the former AppID restores both",
                from,
                to);
        return settings.save(values, links.switchAccount(from, to).then(doorCodes.switchAccount(from, to)));
    }
}
