package org.bandeng.conversation.reply;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.conversation.Processed;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.OutageAlarm;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.notification.Outbox;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Decides what the response to a webhook call says, once its turn is stored. */
@Component
@RequiredArgsConstructor
@Slf4j
public class PassiveReplies {

    private final Outbox outbox;
    private final HeldUpdates heldUpdates;
    private final TurnAdmission admission;
    private final OutageAlarm outageAlarm;
    private final Clock clock;

    public Mono<Reply> to(InboundMessage message, Processed done) {
        boolean emergency = done.after().isInEmergency(clock.instant());
        if (emergency || done.after().asksAboutDanger()) {
            admission.noteEmergency(message.openId());
        }
        if (emergency) {
            outageAlarm.note(message, done.reader());
        } else if (done.after().emergency() != null) {
            outageAlarm.forget(message.openId());
        }
        if (done.again()) {
            return repeat(done.reply(), message);
        }
        return (emergency ? Mono.just(done.reply()) : inOrder(done))
                .flatMap(reply -> heldUpdates.addTo(reply, message, done.sender(), done.after()));
    }

    /** Returns the reply to a call that WeChat repeats, unless it has been pushed. */
    public Mono<Reply> repeat(Reply reply, InboundMessage message) {
        return Mono.justOrEmpty(reply.messageId())
                .flatMap(outbox::takeAsPassiveReply)
                .doOnError(problem -> log.warn("A reply could not be claimed and may arrive twice", problem))
                // The claim may be stored all the same, and then nobody else would deliver the reply.
                .onErrorReturn(true)
                .defaultIfEmpty(true)
                .flatMap(ours -> heldUpdates.addAgain(ours ? reply : Reply.NONE, message))
                .map(whole -> new Reply(whole.text(), whole.messageId(), true));
    }

    /** A passive reply would overtake the pushed reply to a slow earlier message, so it is pushed behind that one. */
    private Mono<Reply> inOrder(Processed done) {
        Long id = done.reply().messageId();
        if (id == null || !done.waited() || heldUpdates.onlyReplies()) {
            return Mono.just(done.reply());
        }
        return outbox.isBehindPushedReply(done.sender(), id)
                .flatMap(behind ->
                        behind ? outbox.pushNow(id, false, false).thenReturn(Reply.NONE) : Mono.just(done.reply()))
                .onErrorReturn(done.reply());
    }
}
