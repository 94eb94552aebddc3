package org.bandeng.wechat.rights;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.notification.Channel;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.WeChatApi;
import org.bandeng.wechat.rights.AccountStatus.SubscriptionTemplate;
import org.bandeng.wechat.webhook.MessageSignature;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Prepares WeChat's prompt for subscription notices: the tag {@code wx-open-subscribe} of its JS-SDK. */
@Service
@RequiredArgsConstructor
public class SubscriptionPrompts {

    private static final String SDK_PATH = "/open/js/jweixin-1.6.0.js";

    /** A ticket lasts two hours, and WeChat allows few calls for one. */
    private final Cache<String, String> tickets =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofHours(1)).build();

    private final AccountRights rights;
    private final MessageTemplates templates;
    private final WeChatAccount account;
    private final WeChatApi api;
    private final Clock clock;

    /**
     * The arguments of {@code wx.config}.
     *
     * @param script the address of the JS-SDK
     */
    public record SdkConfig(String script, String appId, long timestamp, String nonce, String signature) {}

    /** Returns the templates that the account has and that carry a notice. */
    public List<SubscriptionTemplate> offered() {
        Set<String> used = templates.usable().stream()
                .filter(each -> each.channel() == Channel.SUBSCRIBE)
                .map(MessageTemplates.Definition::id)
                .collect(Collectors.toSet());
        return rights.status().subscriptions().stream()
                .filter(each -> rights.allows(AccountRight.SUBSCRIPTIONS) && used.contains(each.id()))
                .toList();
    }

    /**
     * Signs a page for the JS-SDK.
     *
     * @param url the address of one of our pages as the browser has it, without a fragment
     */
    public Mono<SdkConfig> configFor(String url) {
        String appId = account.appId();
        long timestamp = clock.instant().getEpochSecond();
        String nonce = RandomCodes.hex(8);
        return Mono.justOrEmpty(tickets.getIfPresent(appId))
                .switchIfEmpty(Mono.defer(api::jsTicket).doOnNext(ticket -> tickets.put(appId, ticket)))
                .map(ticket -> MessageSignature.of(
                        "jsapi_ticket=%s&noncestr=%s&timestamp=%s&url=%s".formatted(ticket, nonce, timestamp, url)))
                .map(signature -> new SdkConfig(script(), appId, timestamp, nonce, signature));
    }

    /** A platform that stands in for WeChat brings its own script. */
    private String script() {
        URI pages = account.credentials().pageBaseUrl().get();
        return ("open.weixin.qq.com".equals(pages.getHost()) ? "https://res.wx.qq.com" : pages.toString()) + SDK_PATH;
    }
}
