package org.bandeng.sandbox;

import java.time.Clock;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.bandeng.wechat.WeChatAccount;
import org.springframework.core.env.Environment;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** Holds back the events that the sandbox sends by itself, such as the report on a template message, until a test posts them. */
public class QueuedEvents extends WebhookClient {

    private final Queue<Mono<Void>> events = new ConcurrentLinkedQueue<>();

    public QueuedEvents(WeChatAccount.Credentials account, Phones phones, Environment environment, Clock clock) {
        super(account, phones, environment, clock, WebClient.builder());
    }

    @Override
    public Mono<Void> sendEvent(Phone phone, Map<String, String> elements) {
        return Mono.fromRunnable(() -> events.add(super.sendEvent(phone, elements)));
    }

    public void postAll() {
        while (!events.isEmpty()) {
            events.remove().block();
        }
    }
}
