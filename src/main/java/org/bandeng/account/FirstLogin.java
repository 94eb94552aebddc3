package org.bandeng.account;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.settings.StoredSettings;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Decides whether a login opens the set-up guide. That happens once in a new installation, and once more after the first password
 * was changed, because the change ends the session. The first login to a sandbox opens the inbox instead, because it is for
 * trying. An installation that was updated is never sent to the guide.
 */
@Component
@RequiredArgsConstructor
public class FirstLogin {

    /** The stored setting; empty when the guide no longer opens by itself. */
    public static final String SETTING = "setup.opens-at";

    static final String FIRST_LOGIN = "first-login";
    private static final String NEW_PASSWORD = "new-password";

    private final StoredSettings settings;
    private final FirstAccount firstAccount;

    /** Returns whether this login opens the guide, and remembers that it did. */
    public Mono<Boolean> opensGuide(StaffUser user) {
        String due = settings.get(SETTING);
        if (!user.isAdmin() || due.isEmpty()) {
            return Mono.just(false);
        }
        boolean changed = firstAccount.password().isEmpty();
        boolean first = due.equals(FIRST_LOGIN);
        return changed || first
                ? settings.save(Map.of(SETTING, changed ? "" : NEW_PASSWORD))
                        .thenReturn(!first || !settings.isSandbox())
                : Mono.just(false);
    }
}
