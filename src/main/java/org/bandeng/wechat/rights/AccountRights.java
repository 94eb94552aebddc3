package org.bandeng.wechat.rights;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.DueJob;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.Channel;
import org.bandeng.notification.Outbox;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountStatusRepository.Stored;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/**
 * Knows what the current account may do. It asks WeChat when it meets an account, and again every hour, because a
 * verification can be granted or run out. A refused message counts at once.
 */
@Service
@RequiredArgsConstructor
@Slf4j
public class AccountRights implements AccountChannels {

    private static final Duration CHECK_LIFE = Duration.ofHours(1);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    private static final Map<Channel, AccountRight> RIGHTS_OF_CHANNELS = Map.of(
            Channel.SERVICE, AccountRight.SERVICE_MESSAGES,
            Channel.TEMPLATE, AccountRight.TEMPLATES,
            Channel.SUBSCRIBE, AccountRight.SUBSCRIPTIONS);

    private final WeChatAccount account;
    private final AccountProbe probe;
    private final ApiCircuitBreaker circuitBreaker;
    private final AccountStatusRepository repository;

    /** The outbox asks for the rights itself. */
    private final ObjectProvider<Outbox> outbox;

    private final Clock clock;
    private final AtomicReference<Stored> known = new AtomicReference<>(new Stored("", 0, AccountStatus.UNKNOWN));

    /** The app ids for which a check was started of late. It keeps a failing check from running with every job. */
    private final Cache<String, Boolean> tried =
            Caffeine.newBuilder().expireAfterWrite(RETRY_DELAY).build();

    /** Returns what is known about the current account, from memory. */
    public AccountStatus status() {
        Stored stored = Objects.requireNonNull(known.get());
        return stored.appId().equals(account.appId()) ? stored.status() : AccountStatus.UNKNOWN;
    }

    public boolean allows(AccountRight right) {
        return status().allows(right);
    }

    /** Asks WeChat now and stores the answer. Fails if WeChat cannot be asked; what was known then stays. */
    public Mono<AccountStatus> check() {
        return Mono.defer(() -> {
            String appId = account.appId();
            boolean couldNotPush = onlyReplies();
            tried.put(appId, true);
            return probe.run()
                    // The credentials may have been changed between two of the calls.
                    .filter(status -> appId.equals(account.appId()))
                    .flatMap(status -> repository.save(appId, status))
                    .then(load())
                    .then(Mono.defer(() ->
                            couldNotPush && !onlyReplies() ? outbox.getObject().releaseForOpenWindows() : Mono.empty()))
                    .then(Mono.fromSupplier(this::status));
        });
    }

    /** Whether the rights of a real account are stored. */
    public Mono<Boolean> knowsRealAccount() {
        return repository.hasRealAccount();
    }

    /** Returns the real account that WeChat has last answered for; empty if there is none. */
    public Mono<String> lastAcceptedAppId() {
        return repository.lastAcceptedAppId();
    }

    /** Records that WeChat has refused the account a channel. */
    public Mono<Void> deny(Channel channel) {
        return Mono.justOrEmpty(RIGHTS_OF_CHANNELS.get(channel))
                .flatMap(right -> repository.deny(account.appId(), right))
                .then(load());
    }

    @Override
    public boolean offers(Channel channel) {
        AccountRight right = RIGHTS_OF_CHANNELS.get(channel);
        return right == null || allows(right);
    }

    @Override
    public boolean isRefused() {
        return circuitBreaker.isRefusingMessages();
    }

    @Override
    public boolean offersChoicesToTap() {
        return allows(AccountRight.MENU_MESSAGES);
    }

    @Override
    public boolean isLasting(String templateId) {
        return status().subscriptions().stream()
                .anyMatch(template -> template.lasting() && template.id().equals(templateId));
    }

    /** Reads what was stored before this start, or by another instance. */
    @EventListener(ApplicationReadyEvent.class)
    Mono<Void> load() {
        return Mono.defer(() -> repository.find(account.appId()))
                .doOnNext(read -> known.updateAndGet(
                        last -> last.appId().equals(read.appId()) && last.version() > read.version() ? last : read))
                .then();
    }

    @DueJob
    Mono<Void> checkIfDue() {
        return load().then(Mono.defer(() -> isDue()
                ? check().doOnError(problem ->
                                log.warn("WeChat did not say what the account may do: {}", problem.getMessage()))
                        .onErrorComplete()
                        .then()
                : Mono.empty()));
    }

    private boolean isDue() {
        Instant last = status().checkedAt();
        return (last == null || last.plus(CHECK_LIFE).isBefore(clock.instant()))
                && tried.getIfPresent(account.appId()) == null;
    }
}
