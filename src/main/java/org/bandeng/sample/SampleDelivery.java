package org.bandeng.sample;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.OpenId;
import org.bandeng.notification.Delivery;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.PendingMessage;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes the messages for the sample's people, who have no simulated phone, and passes all others on. */
@Component
@Primary
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class SampleDelivery implements Delivery {
    private final Delivery weChat;

    @Override
    public Mono<Delivery.Outcome> deliver(PendingMessage message, DeliveryRoute route) {
        return message.openId().value().startsWith(SandboxCleanup.SAMPLE_OPEN_ID)
                ? Mono.just(new Delivery.Outcome.Sent(""))
                : weChat.deliver(message, route);
    }

    @Override
    public Mono<Boolean> isBlocked(DeliveryRoute route) {
        return weChat.isBlocked(route);
    }

    @Override
    public Mono<Void> typing(OpenId openId) {
        return weChat.typing(openId);
    }
}
