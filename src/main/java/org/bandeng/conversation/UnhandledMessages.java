package org.bandeng.conversation;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Keeps for staff what the bot cannot process. */
@Service
@RequiredArgsConstructor
@Slf4j
public class UnhandledMessages {

    private final ArrivalSource arrivals;
    private final InboundMessageWriter messages;
    private final ResidentRepository residents;
    private final Transcript transcript;
    private final TurnRepository turns;
    private final Outbox outbox;
    private final HeldUpdates heldUpdates;
    private final TransactionalOperator transaction;
    private final ConversationProperties properties;

    /** Stores a message that the bot keeps failing on, and hands it to staff. */
    public Mono<Reply> giveToStaff(InboundMessage message) {
        return messages.lockSender(message, ResidentRepository.NEXT_FENCE)
                .then(arrivals.lookUp(message))
                .filter(arrival -> !arrival.duplicate())
                .delayUntil(arrival -> messages.write(message, arrival, ResidentRepository.NEXT_FENCE))
                .delayUntil(arrival -> residents.handOver(arrival.sender().id()))
                .flatMap(arrival -> outbox.put(OutgoingMessage.reply(
                        arrival.sender().id(),
                        heldUpdates.replyOf("busy"),
                        Map.of(),
                        arrival.messageId(),
                        properties.replyGrace())))
                .then(turns.replyTo(message.key()))
                .as(transaction::transactional);
    }

    /** Stores a body whose sender cannot be identified. Never fails. */
    public Mono<Void> storeUnreadable(String raw) {
        return transcript
                .storeUnreadable(null, raw)
                .doOnError(problem -> log.error("An unreadable body could not be kept", problem))
                .onErrorComplete();
    }
}
