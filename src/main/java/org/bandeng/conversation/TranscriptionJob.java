package org.bandeng.conversation;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.DueJob;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Transcribes the voice messages that could not be transcribed in their turn. */
@Component
@RequiredArgsConstructor
@Slf4j
class TranscriptionJob {

    /** A service that has just come back must keep room for new recordings. */
    private static final int SENDERS_AT_ONCE = 4;

    /** An attempt may take two time limits, and its turn may wait for another. */
    private static final int TIME_LIMITS_PER_LEASE = 4;

    private final SpeechToText speech;
    private final PendingTranscripts pending;
    private final LateTranscriptHandler handler;

    @DueJob
    Mono<Void> transcribeDue() {
        return Mono.defer(this::transcribeBatch).repeat().takeWhile(any -> any).then();
    }

    /** Keeps each sender's order. Returns whether anything was due. */
    private Mono<Boolean> transcribeBatch() {
        if (!speech.isAvailable()) {
            return Mono.just(false);
        }
        return pending.claimDue(SENDERS_AT_ONCE, speech.timeLimit().multipliedBy(TIME_LIMITS_PER_LEASE))
                .collectMultimap(PendingTranscripts.Due::resident)
                .delayUntil(senders -> Flux.fromIterable(senders.values())
                        .flatMap(recordings -> Flux.fromIterable(recordings).concatMap(this::transcribe)))
                .map(senders -> !senders.isEmpty());
    }

    private Mono<Void> transcribe(PendingTranscripts.Due due) {
        if (pending.isExpired(due)) {
            return pending.delete(due);
        }
        return speech.transcribeAgain(due.voice(), due.confidential())
                .flatMap(words -> handler.handle(due, words)
                        .doOnError(
                                problem -> log.warn("A late transcript could not be answered, trying again", problem)))
                .then(pending.delete(due))
                .onErrorResume(problem -> pending.postpone(due));
    }
}
