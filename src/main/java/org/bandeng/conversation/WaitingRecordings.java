package org.bandeng.conversation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The voice messages in work on this instance. Each learns what its sender types meanwhile, so that it can give way to an emergency. */
final class WaitingRecordings {

    private record Recording(OpenId sender, Sinks.Many<InboundMessage> laterTexts) {}

    private final Set<Recording> recordings = ConcurrentHashMap.newKeySet();

    /** Runs the processing of any message. That of a voice message is given the sender's later texts. */
    <T> Mono<T> track(InboundMessage message, Function<Flux<InboundMessage>, Mono<T>> processing) {
        if (message.content().forAnalysis() instanceof InboundMessage.Content.Voice) {
            return Mono.using(
                    () -> add(message.openId()),
                    recording -> processing.apply(recording.laterTexts.asFlux()),
                    recordings::remove);
        }
        if (!recordings.isEmpty() && message.content().forAnalysis() instanceof InboundMessage.Content.Text) {
            announce(message);
        }
        return processing.apply(Flux.empty());
    }

    private Recording add(OpenId sender) {
        Recording recording = new Recording(sender, Sinks.many().replay().all());
        recordings.add(recording);
        return recording;
    }

    /** A sink takes one signal at a time. */
    private synchronized void announce(InboundMessage text) {
        recordings.stream()
                .filter(recording -> recording.sender.equals(text.openId()))
                .forEach(recording -> recording.laterTexts.tryEmitNext(text));
    }
}
