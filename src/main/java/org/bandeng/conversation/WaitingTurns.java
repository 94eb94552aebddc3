package org.bandeng.conversation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The messages on this instance that may wait for an outside service. Each learns what its sender types meanwhile, so that it can give way. */
final class WaitingTurns {

    private record Waiting(OpenId sender, String key, Sinks.Many<InboundMessage> laterTexts) {}

    private final Set<Waiting> turns = ConcurrentHashMap.newKeySet();

    /**
     * Runs the processing of any message. That of a voice message is given the sender's later texts.
     *
     * @param mayBeReworded whether that of any other message is given them too
     */
    <T> Mono<T> track(
            InboundMessage message, boolean mayBeReworded, Function<Flux<InboundMessage>, Mono<T>> processing) {
        InboundMessage.Content content = message.content().forAnalysis();
        if (!turns.isEmpty() && content instanceof InboundMessage.Content.Text) {
            announce(message);
        }
        return mayBeReworded || content instanceof InboundMessage.Content.Voice
                ? Mono.using(() -> add(message), turn -> processing.apply(turn.laterTexts.asFlux()), turns::remove)
                : processing.apply(Flux.empty());
    }

    private Waiting add(InboundMessage message) {
        Waiting turn = new Waiting(
                message.openId(), message.key(), Sinks.many().replay().all());
        turns.add(turn);
        return turn;
    }

    /** A sink takes one signal at a time. A call that WeChat repeats is no later text. */
    private synchronized void announce(InboundMessage text) {
        turns.stream()
                .filter(turn -> turn.sender.equals(text.openId()) && !turn.key.equals(text.key()))
                .forEach(turn -> turn.laterTexts.tryEmitNext(text));
    }
}
