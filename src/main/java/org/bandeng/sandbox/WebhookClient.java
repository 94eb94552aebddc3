package org.bandeng.sandbox;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.wechat.SandboxMode;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.webhook.MessageCrypto;
import org.bandeng.wechat.webhook.MessageSignature;
import org.bandeng.wechat.webhook.MessageXml;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;

/** Posts the phones' messages to the webhook as WeChat does: signed and encrypted, with a 5 s timeout and up to three attempts. */
@Component
@Conditional(SandboxMode.class)
@Slf4j
public class WebhookClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int RETRIES = 2;
    private static final String NO_REPLY = "success";

    /** The text that real phones show when the webhook fails. */
    private static final String OUT_OF_SERVICE = "该公众号提供的服务出现故障，请稍后再试";

    private final WeChatAccount.Credentials account;
    private final Phones phones;
    private final Environment environment;
    private final Clock clock;
    private final WebClient client;
    private final AtomicLong lastMsgId;

    WebhookClient(
            WeChatAccount.Credentials account,
            Phones phones,
            Environment environment,
            Clock clock,
            WebClient.Builder builder) {
        this.account = account;
        this.phones = phones;
        this.environment = environment;
        this.clock = clock;
        this.client = builder.clone().build();
        this.lastMsgId = new AtomicLong(clock.millis() * 1_000_000);
    }

    /** Sends a message and shows the reply on the phone. */
    public Mono<Void> sendMessage(Phone phone, String type, Map<String, String> elements) {
        return deliver(phone, body(phone, type, elements) + "<MsgId>" + lastMsgId.incrementAndGet() + "</MsgId></xml>");
    }

    /** Sends an event and shows the reply on the phone. */
    public Mono<Void> sendEvent(Phone phone, Map<String, String> elements) {
        return deliver(phone, body(phone, "event", elements) + "</xml>");
    }

    /** Lets the resident allow a template for subscription notices, and reports that. */
    public Mono<Void> sendConsent(Phone phone, String template) {
        phone.consent(template);
        phones.addSystemNotice(phone, "同意接收通知");
        String nested = "<SubscribeMsgPopupEvent><List>" + MessageXml.element("TemplateId", template)
                + MessageXml.element("SubscribeStatusString", "accept") + MessageXml.element("PopupScene", "2")
                + "</List></SubscribeMsgPopupEvent>";
        return deliver(phone, body(phone, "event", Map.of("Event", "subscribe_msg_popup_event")) + nested + "</xml>");
    }

    private String body(Phone phone, String type, Map<String, String> elements) {
        StringBuilder body = new StringBuilder("<xml>")
                .append(MessageXml.element("ToUserName", "gh_sandbox"))
                .append(MessageXml.element("FromUserName", phone.openId()))
                .append("<CreateTime>" + clock.instant().getEpochSecond() + "</CreateTime>")
                .append(MessageXml.element("MsgType", type));
        elements.forEach((name, text) -> body.append(MessageXml.element(name, text)));
        return body.toString();
    }

    private Mono<Void> deliver(Phone phone, String body) {
        return Mono.defer(() -> post(phone, body))
                .timeout(TIMEOUT)
                .retry(RETRIES)
                .map(this::replyText)
                .doOnNext(text -> {
                    if (!text.isEmpty()) {
                        phones.addAccountText(phone, text, Map.of());
                    }
                })
                .onErrorResume(problem -> {
                    log.warn("The webhook did not take a message of the sandbox", problem);
                    phones.addSystemNotice(phone, OUT_OF_SERVICE);
                    return Mono.empty();
                })
                .then();
    }

    private Mono<String> post(Phone phone, String body) {
        String timestamp = String.valueOf(clock.instant().getEpochSecond());
        String nonce = UUID.randomUUID().toString().substring(0, 8);
        String encrypt = crypto().encrypt(body);
        URI uri = UriComponentsBuilder.fromUriString(SandboxConfiguration.loopbackUrl(environment) + "/wechat")
                .queryParam("signature", MessageSignature.of(account.token(), timestamp, nonce))
                .queryParam("timestamp", timestamp)
                .queryParam("nonce", nonce)
                .queryParam("openid", phone.openId())
                .queryParam("encrypt_type", "aes")
                .queryParam("msg_signature", MessageSignature.of(account.token(), timestamp, nonce, encrypt))
                .build()
                .toUri();
        String sealed = "<xml>" + MessageXml.element("ToUserName", "gh_sandbox")
                + MessageXml.element("Encrypt", encrypt) + "</xml>";
        return client.post()
                .uri(uri)
                .contentType(MediaType.TEXT_XML)
                .bodyValue(sealed)
                .retrieve()
                .bodyToMono(String.class)
                .defaultIfEmpty("");
    }

    private MessageCrypto crypto() {
        return account.crypto().orElseThrow();
    }

    /**
     * Returns the text of the webhook's reply. Like WeChat, it rejects a reply unless it is a signed message, "success" or
     * empty.
     */
    private String replyText(String answer) {
        if (answer.equals(NO_REPLY) || answer.isEmpty()) {
            return "";
        }
        MessageXml sealed = MessageXml.read(answer);
        String encrypt = sealed.get("Encrypt");
        if (!MessageSignature.matches(
                sealed.get("MsgSignature"), account.token(), sealed.get("TimeStamp"), sealed.get("Nonce"), encrypt)) {
            throw new IllegalStateException("The answer's signature is wrong");
        }
        return MessageXml.read(crypto().decrypt(encrypt)).get("Content");
    }
}
