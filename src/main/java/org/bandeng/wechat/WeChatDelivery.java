package org.bandeng.wechat;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.media.MediaService;
import org.bandeng.notification.Channel;
import org.bandeng.notification.Delivery;
import org.bandeng.notification.Delivery.Outcome;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.NoticeHistory;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.staff.MaskedNumbers;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Mono;

/**
 * Sends customer-service, subscription and template messages.
 *
 * <p>Only template messages have an idempotency key. Others are retried only if the previous attempt definitely failed: WeChat
 * rejected it, or no connection was made. If a call breaks off after sending, the result is {@link Outcome.Unconfirmed}.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class WeChatDelivery implements Delivery {

    private static final int SERVICE_UNAVAILABLE = 503;
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofMinutes(1);
    private static final Duration UNAVAILABLE_DELAY = Duration.ofMinutes(5);
    private static final Duration RECIPIENT_DELAY = Duration.ofHours(1);

    private final WeChatApi api;
    private final MessageTemplates templates;
    private final MediaService media;
    private final MaskedNumbers maskedNumbers;
    private final NoticeSource texts;
    private final AccountRights rights;
    private final RepairLinks repairLinks;
    private final NoticeHistory history;
    private final StoreTimeouts timeouts;

    @Override
    public Mono<Outcome> deliver(PendingMessage pendingMessage, DeliveryRoute route) {
        return maskedNumbers
                .complete(pendingMessage)
                .flatMap(message -> send(message, pendingMessage, route))
                .<Outcome>map(Outcome.Sent::new)
                .onErrorResume(problem -> isChannelDenied(problem)
                        ? rights.deny(route.channel())
                                .onErrorComplete()
                                .thenReturn(new Outcome.Closed(
                                        String.valueOf(problem.getMessage()), MessageQuota.ClosedReason.NO_RIGHT))
                        : Mono.just(outcome(problem, pendingMessage, route)));
    }

    /** The right to upload a picture is another one, and says nothing about texts. */
    private static boolean isChannelDenied(Throwable problem) {
        return problem instanceof WeChatException answer
                && answer.lacksRight()
                && answer.path().startsWith("/cgi-bin/message/");
    }

    /** Sends a message and returns WeChat's message id, or an empty string if there is none. */
    private Mono<String> send(PendingMessage pendingMessage, PendingMessage stored, DeliveryRoute route) {
        boolean urgent = pendingMessage.urgent();
        return switch (route.channel()) {
            case TEMPLATE, SUBSCRIBE -> sendCard(pendingMessage, stored, route);
            case SERVICE ->
                message(pendingMessage)
                        .flatMap(message -> api.send(pendingMessage.openId(), message, pendingMessage.aiMade(), urgent))
                        .thenReturn("");
            case PASSIVE, WECOM ->
                Mono.error(new IllegalArgumentException("The official account does not push by " + route.channel()));
        };
    }

    /** Records the card for staff if it has arrived or may have. A failure of that record must not cause a second card. */
    private Mono<String> sendCard(PendingMessage message, PendingMessage stored, DeliveryRoute route) {
        TemplateMessage card = templates.fill(TemplateLabels.addTo(message, texts.notices()), route);
        String fields = MaskedNumbers.maskedIn(String.join("\n", card.data().values()), stored);
        Mono<Void> recorded = Mono.defer(() -> history.recordCard(message.messageId(), fields))
                .timeout(timeouts.delivery())
                .doOnError(problem -> log.warn(
                        "The card of message {} could not be recorded for staff", message.messageId(), problem))
                .onErrorComplete();
        return (route.channel() == Channel.TEMPLATE
                        ? api.sendTemplate(card, "m" + message.messageId(), message.urgent())
                        : api.sendSubscribe(card, message.urgent()))
                .onErrorResume(
                        problem -> mayHaveArrived(outcome(problem, message, route)),
                        problem -> recorded.then(Mono.error(problem)))
                .delayUntil(id -> recorded);
    }

    private static boolean mayHaveArrived(Outcome outcome) {
        return outcome instanceof Outcome.Sent
                || outcome instanceof Outcome.Unconfirmed
                || outcome instanceof Outcome.InReview;
    }

    private Mono<ServiceMessage> message(PendingMessage pendingMessage) {
        Long picture = pendingMessage.media();
        if (picture != null) {
            return media.load(picture)
                    .switchIfEmpty(Mono.error(() -> new UnsendableException("the picture is not there")))
                    .flatMap(kept -> api.uploadImage(kept.name(), kept.bytes()))
                    .onErrorMap(WeChatDelivery::isTransportError, BeforeSendingException::new)
                    .map(ServiceMessage.Image::new);
        }
        return Mono.just(
                pendingMessage.choices().isEmpty()
                        ? new ServiceMessage.Text(repairLinks.addTo(pendingMessage.text()))
                        : new ServiceMessage.Menu(pendingMessage.text(), pendingMessage.choices(), ""));
    }

    /** Returns whether a picture upload failed because of a possibly temporary transport error. */
    private static boolean isTransportError(Throwable problem) {
        boolean answered = problem instanceof WeChatException answer && answer.errcode() != WeChatException.NO_ERRCODE;
        return !answered
                && !(problem instanceof ApiCircuitBreaker.BlockedException)
                && !(problem instanceof WeChatApi.NoTokenException)
                && !(problem instanceof UnsendableException);
    }

    @Override
    public Mono<Boolean> isBlocked(DeliveryRoute route) {
        return api.isBlocked(route);
    }

    @Override
    public Mono<Void> typing(OpenId openId) {
        return api.typing(openId).onErrorComplete();
    }

    private static Outcome outcome(Throwable problem, PendingMessage message, DeliveryRoute route) {
        String words = String.valueOf(problem.getMessage());
        if (problem instanceof ApiCircuitBreaker.BlockedException) {
            return new Outcome.Unavailable(words, LATER);
        }
        if (problem instanceof WeChatApi.NoTokenException) {
            return new Outcome.Retry(words, problem.getCause() instanceof WeChatException ? LATER : SOON);
        }
        if (problem instanceof BeforeSendingException) {
            return new Outcome.Retry(words, SOON);
        }
        if (problem instanceof TemplateField.UnfitException || problem instanceof UnsendableException) {
            return new Outcome.Failed(words);
        }
        boolean repeatable = route.channel() == Channel.TEMPLATE;
        if (problem instanceof WeChatException answer) {
            return answer.errcode() == WeChatException.NO_ERRCODE
                    ? httpErrorOutcome(answer, repeatable)
                    : errcodeOutcome(answer, message, route);
        }
        if (problem instanceof WebClientRequestException request && neverConnected(request)) {
            return new Outcome.Retry("the platform cannot be reached", SOON);
        }
        if (problem instanceof TimeoutException) {
            return new Outcome.Unconfirmed("the platform did not answer in time", repeatable);
        }
        return new Outcome.Unconfirmed("the connection broke before the platform had answered", repeatable);
    }

    private static Outcome errcodeOutcome(WeChatException answer, PendingMessage message, DeliveryRoute route) {
        boolean menu = route.channel() == Channel.SERVICE && !message.choices().isEmpty();
        String words = String.valueOf(answer.getMessage());
        return switch (ErrorCategory.of(answer.errcode())) {
            case RETRY, REFRESH_TOKEN -> new Outcome.Retry(words, SOON);
            case SLOW_DOWN -> new Outcome.Retry(words, LATER);
            case DAILY_QUOTA, TELL_STAFF, TEMPLATE_GONE -> new Outcome.Unavailable(words, UNAVAILABLE_DELAY);
            case WINDOW_CLOSED -> new Outcome.Closed(words, MessageQuota.ClosedReason.WINDOW);
            case USED_UP -> new Outcome.Closed(words, MessageQuota.ClosedReason.USED_UP);
            case UNFOLLOWED -> new Outcome.Closed(words, MessageQuota.ClosedReason.UNFOLLOWED);
            case REFUSED -> new Outcome.Closed(words, MessageQuota.ClosedReason.REFUSED);
            case RECIPIENT_LIMIT -> new Outcome.Unavailable(words, RECIPIENT_DELAY);
            // A second alarm must ring again, even if it looks like the first.
            case DUPLICATE -> message.urgent() ? new Outcome.Retry(words, LATER) : new Outcome.Sent("");
            case IN_REVIEW -> new Outcome.InReview(words);
            case ACCOUNT_TYPE -> menu ? new Outcome.MenuRefused(words) : new Outcome.Failed(words);
            case CONTENT_BLOCKED, GIVE_UP, LOGIN_AGAIN, BAD_REQUEST -> new Outcome.Failed(words);
        };
    }

    /** 503 means rejected. With any other status or a non-JSON body, the message may have been accepted. */
    private static Outcome httpErrorOutcome(WeChatException answer, boolean repeatable) {
        String words = String.valueOf(answer.getMessage());
        return answer.httpStatus() == SERVICE_UNAVAILABLE
                ? new Outcome.Retry(words, SOON)
                : new Outcome.Unconfirmed(words, repeatable);
    }

    private static boolean neverConnected(WebClientRequestException request) {
        Throwable cause = request.getCause();
        return cause instanceof ConnectException
                || cause instanceof UnknownHostException
                || cause instanceof io.netty.channel.ConnectTimeoutException;
    }

    /** Signals that the content to send is missing. */
    private static final class UnsendableException extends RuntimeException {
        UnsendableException(String message) {
            super(message);
        }
    }

    /** Signals a failure before the message itself was sent. */
    private static final class BeforeSendingException extends RuntimeException {
        BeforeSendingException(Throwable cause) {
            super("its picture could not be brought to the platform: " + cause.getMessage(), cause);
        }
    }
}
