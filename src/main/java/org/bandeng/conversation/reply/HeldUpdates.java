package org.bandeng.conversation.reply;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.bandeng.conversation.reply.CombinedReply.Occasion;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.notification.AccountChannels;
import org.bandeng.notification.HeldMessage;
import org.bandeng.notification.HeldMessages;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.Promises;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Makes the passive reply do the work of pushes. It changes nothing while the account can push. */
@Component
@RequiredArgsConstructor
@Slf4j
public class HeldUpdates {

    private final AccountChannels account;
    private final HeldMessages held;
    private final Outbox outbox;
    private final Promises promises;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** Returns whether nothing can be pushed, because of the kind of account or because WeChat refuses it for now. */
    public boolean onlyReplies() {
        return account.carriesInReplies();
    }

    /** Turns 消息 into an event, so that it answers no question and staff need not reply to it. */
    public InboundMessage recognizeRequest(InboundMessage message) {
        return onlyReplies()
                        && message.content() instanceof Content.Text text
                        && dialogs.notices().isListed("held", text.text().replaceAll("[?？]", ""))
                ? message.with(request())
                : message;
    }

    private Content request() {
        return new Content.Silent(dialogs.notices().render("held-requested", Map.of()));
    }

    /** Returns the composer that promises only what the account can do. */
    public ReplyComposer composer() {
        return new ReplyComposer(dialogs.notices(), promises.rights());
    }

    /** Returns the reply that consists of one notice. */
    public String replyOf(String notice) {
        ReplyPart part = dialogs.notices().part(ReplyPart.Kind.RECEIPT, notice, Map.of());
        return ReplyComposer.join(composer().compose(List.of(part)));
    }

    /**
     * Adds the messages that wait for the sender, and records them as sent. If that fails, they wait for the next reply.
     *
     * @param after the state after the turn
     */
    public Mono<Reply> addTo(Reply reply, InboundMessage message, ResidentId sender, StoredConversation after) {
        if (!canCarry(message)) {
            return Mono.just(reply);
        }
        return held.findWaiting(sender)
                .collectList()
                .filter(waiting -> !waiting.isEmpty())
                .zipWhen(
                        waiting -> occasion(message, after),
                        (waiting, occasion) -> CombinedReply.of(reply.text(), occasion, waiting))
                .flatMap(combined -> held.markCarried(
                                sender,
                                combined.carried().stream().map(HeldMessage::id).toList(),
                                message.key())
                        .map(combined::keeping))
                .delayUntil(combined ->
                        combined.waiting() > 0 ? outbox.releaseUncarried(sender).onErrorComplete() : Mono.empty())
                .map(combined -> new Reply(combined.text(dialogs.notices()), reply.messageId()))
                .defaultIfEmpty(withNothingHeld(reply, message))
                .doOnError(problem -> log.warn("Held messages could not be added to a reply", problem))
                .onErrorReturn(reply);
    }

    /**
     * Adds the same messages to the reply to a call that WeChat repeats, because the first response was lost. It looks for them on any
     * account, because the first call may have met a refusal that has ended or that this instance has not seen.
     */
    public Mono<Reply> addAgain(Reply reply, InboundMessage message) {
        return held.findCarried(message.key())
                .collectList()
                .filter(carried -> !carried.isEmpty())
                .map(carried -> new CombinedReply(reply.text(), Occasion.FREE, carried, 0))
                .map(combined -> new Reply(combined.text(dialogs.notices()), reply.messageId()))
                .defaultIfEmpty(reply)
                .onErrorReturn(problem -> !canCarry(message), reply);
    }

    /** Holds the messages again that were added to a reply which missed its call. */
    public Mono<Void> putBack(InboundMessage message) {
        return held.putBack(message.key());
    }

    /** WeChat shows no reply to reports and silent events, and none can be addressed to an unreadable message. */
    private boolean canCarry(InboundMessage message) {
        Content content = message.content();
        return onlyReplies()
                && message.interaction() != MessagingWindow.NONE
                && !(content instanceof Content.Unreadable)
                && (!(content instanceof Content.Silent) || isRequest(message));
    }

    private boolean isRequest(InboundMessage message) {
        return message.content().equals(request());
    }

    private Mono<Occasion> occasion(InboundMessage message, StoredConversation after) {
        if (isRequest(message)) {
            return Mono.just(Occasion.FREE);
        }
        if (after.confirmation() != null) {
            return Mono.just(Occasion.CONFIRMATION);
        }
        if (after.isInEmergency(clock.instant())) {
            return Mono.just(Occasion.EMERGENCY);
        }
        DialogFrame top = after.dialogState().top();
        return top != null && !isAboutStrayDigit(top)
                ? Mono.just(Occasion.QUESTION)
                : held.replyAsks(message.key()).map(asks -> asks ? Occasion.QUESTION : Occasion.FREE);
    }

    /** A digit that fits nothing may be meant for a question that is still held, so that one must not wait behind ours. */
    private static boolean isAboutStrayDigit(DialogFrame frame) {
        return frame.answered().isEmpty() && frame.opening().text().strip().matches("\\p{Nd}");
    }

    private Reply withNothingHeld(Reply reply, InboundMessage message) {
        return isRequest(message) ? new Reply(dialogs.notices().render("held-none", Map.of()), null) : reply;
    }
}
