package org.bandeng.conversation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The messages on this instance that may wait for an outside service. Each learns what its sender says meanwhile, so that it can give way. */
final class WaitingTurns {

    private record Waiting(OpenId sender, String key, Sinks.Many<InboundMessage> later) {}

    private final Set<Waiting> turns = ConcurrentHashMap.newKeySet();

    /**
     * Runs the processing of any message. That of a voice message is given the sender's later texts and voice messages.
     *
     * @param mayBeReworded whether that of any other message is given them too
     */
    <T> Mono<T> track(
            InboundMessage message, boolean mayBeReworded, Function<Flux<InboundMessage>, Mono<T>> processing) {
        InboundMessage.Content content = message.content().forAnalysis();
        boolean spoken = content instanceof InboundMessage.Content.Voice;
        if (!turns.isEmpty() && (spoken || content instanceof InboundMessage.Content.Text)) {
            announce(message);
        }
        return mayBeReworded || spoken
                ? Mono.using(() -> add(message), turn -> processing.apply(turn.later.asFlux()), turns::remove)
                : processing.apply(Flux.empty());
    }

    private Waiting add(InboundMessage message) {
        Waiting turn = new Waiting(
                message.openId(), message.key(), Sinks.many().replay().all());
        turns.add(turn);
        return turn;
    }

    /** A sink takes one signal at a time. A call that WeChat repeats is no later message. */
    private synchronized void announce(InboundMessage message) {
        turns.stream()
                .filter(turn -> turn.sender.equals(message.openId()) && !turn.key.equals(message.key()))
                .forEach(turn -> turn.later.tryEmitNext(message));
    }
}
