package org.bandeng.wechat.webhook;

import java.util.List;
import java.util.Optional;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.wechat.AccountEventRepository;
import org.bandeng.wechat.ErrorCategory;
import org.bandeng.wechat.rights.DoorCode;

/** Maps WeChat's messages and events to inbound messages and determines which messaging window they open. */
final class InboundMessageMapper {

    private InboundMessageMapper() {}

    /** Maps a call to an inbound message; empty if it does not concern the conversation. */
    static Optional<InboundMessage> toInboundMessage(WeChatMessage call) {
        WeChatMessage.Body body = call.body();
        if (body instanceof WeChatMessage.UserAuthorization authorization) {
            return authorization.withdrawn()
                    ? Optional.of(toInboundMessage(
                            call,
                            authorization.openId(),
                            MessagingWindow.NONE,
                            new Content.ConsentWithdrawn(authorization.event())))
                    : Optional.empty();
        }
        return mapped(body).map(each -> toInboundMessage(call, call.fromUserName(), each.interaction, each.content));
    }

    private static InboundMessage toInboundMessage(
            WeChatMessage call, OpenId from, MessagingWindow messagingWindow, Content content) {
        return new InboundMessage(from, call.toUserName(), call.key(), call.createTime(), messagingWindow, content);
    }

    private record Mapped(MessagingWindow interaction, Content content) {
        static Optional<Mapped> message(Content content) {
            return Optional.of(new Mapped(MessagingWindow.MESSAGE, content));
        }

        static Optional<Mapped> tap(Content content) {
            return Optional.of(new Mapped(MessagingWindow.TAP, content));
        }

        static Optional<Mapped> report(Content content) {
            return Optional.of(new Mapped(MessagingWindow.NONE, content));
        }
    }

    private static Optional<Mapped> mapped(WeChatMessage.Body body) {
        if (body instanceof WeChatMessage.Text text) {
            return text(text);
        }
        if (body instanceof WeChatMessage.Image image) {
            return Mapped.message(
                    image.mediaId().isEmpty()
                            ? new Content.Unsupported("image without MediaId")
                            : new Content.Picture(image.mediaId()));
        }
        if (body instanceof WeChatMessage.Voice voice) {
            return Mapped.message(new Content.Voice(voice.mediaId(), voice.mediaId16K(), voice.recognition()));
        }
        if (body instanceof WeChatMessage.Video video) {
            return Mapped.message(
                    video.mediaId().isEmpty()
                            ? new Content.Unsupported("video without MediaId")
                            : new Content.Video(video.mediaId()));
        }
        if (body instanceof WeChatMessage.Location location) {
            return Mapped.message(new Content.Position(location.locationX(), location.locationY(), location.label()));
        }
        if (body instanceof WeChatMessage.Link link) {
            return Mapped.message(new Content.Link(link.title(), link.url()));
        }
        if (body instanceof WeChatMessage.File file) {
            return Mapped.message(new Content.Unsupported(("file " + file.title()).strip()));
        }
        if (body instanceof WeChatMessage.NotPassedOn) {
            return Mapped.message(new Content.Unsupported("sticker"));
        }
        if (body instanceof WeChatMessage.UnknownMessage unknown) {
            return Mapped.message(new Content.Unsupported(unknown.msgType()));
        }
        return event(body);
    }

    private static Optional<Mapped> text(WeChatMessage.Text text) {
        if (text.content().isEmpty()) {
            return Mapped.message(new Content.Unsupported("text"));
        }
        Optional<String> door = DoorCode.sceneOf(text.content());
        if (door.isPresent()) {
            return Mapped.message(new Content.Scanned(door.get()));
        }
        Content words = new Content.Text(text.content(), text.bizMsgMenuId());
        return text.bizMsgMenuId().isEmpty() ? Mapped.message(words) : Mapped.tap(words);
    }

    private static Optional<Mapped> event(WeChatMessage.Body body) {
        if (body instanceof WeChatMessage.Subscribe subscribe) {
            return Mapped.tap(new Content.Subscribed(subscribe.scene()));
        }
        if (body instanceof WeChatMessage.Unsubscribe) {
            return Mapped.report(new Content.Unsubscribed());
        }
        if (body instanceof WeChatMessage.Scan scan) {
            return Mapped.tap(new Content.Scanned(scan.scene()));
        }
        if (body instanceof WeChatMessage.Click click) {
            return Mapped.tap(new Content.Text(click.eventKey(), click.eventKey()));
        }
        if (body instanceof WeChatMessage.ScanCode scan) {
            return Mapped.tap(
                    scan.waits() && !scan.scanResult().isEmpty()
                            ? new Content.Text(scan.scanResult(), "")
                            : new Content.Silent("scan " + scan.scanResult()));
        }
        if (body instanceof WeChatMessage.TemplateSendJobFinish finish) {
            return Mapped.report(new Content.DeliveryReports(List.of(new Content.DeliveryReport(
                    finish.msgId(), finish.problem(), finish.problem().contains("user block")))));
        }
        if (body instanceof WeChatMessage.SubscribeChoices choices) {
            return Mapped.report(new Content.TemplateChoices(choices.choices().stream()
                    .map(each -> new Content.TemplateChoice(each.templateId(), each.accepted()))
                    .toList()));
        }
        if (body instanceof WeChatMessage.SubscribeMsgSent sent) {
            return Mapped.report(new Content.DeliveryReports(
                    sent.sent().stream().map(InboundMessageMapper::report).toList()));
        }
        // Other known events are followed by a separate message, are shown to staff or are irrelevant.
        return body instanceof WeChatMessage.UnknownEvent unknown
                ? Mapped.report(new Content.Silent("event " + unknown.event()))
                : Optional.empty();
    }

    private static Content.DeliveryReport report(WeChatMessage.Sent sent) {
        String problem = sent.errorCode() == 0 ? "" : "%d %s".formatted(sent.errorCode(), sent.errorStatus());
        return new Content.DeliveryReport(
                sent.msgId(), problem, ErrorCategory.of(sent.errorCode()) == ErrorCategory.REFUSED);
    }

    /** Maps a call to an account event for staff; empty if it is not one. */
    static Optional<AccountEventRepository.AccountEvent> toAccountEvent(WeChatMessage call) {
        if (call.body() instanceof WeChatMessage.Verification verification) {
            return Optional.of(new AccountEventRepository.AccountEvent(
                    verification.event(),
                    (verification.time() + " " + verification.failReason()).strip(),
                    call.createTime()));
        }
        if (call.body() instanceof WeChatMessage.MassSendJobFinish finish) {
            return Optional.of(new AccountEventRepository.AccountEvent(
                    "masssendjobfinish",
                    "%s %s/%s".formatted(finish.status(), finish.sentCount(), finish.totalCount()),
                    call.createTime()));
        }
        return Optional.empty();
    }
}
