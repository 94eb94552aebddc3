package org.bandeng.conversation;

import reactor.core.publisher.Mono;

/**
 * The port that stores a webhook call which is acknowledged before it is processed, so that it survives a crash. The webhook
 * adapter implements it.
 */
public interface DeferredProcessing {

    /** Stores the call. WeChat gets "success" only after that. */
    Mono<Void> store();

    /** Deletes the stored call after processing. Never fails. */
    Mono<Void> markProcessed();

    /** Does nothing; for calls that are already stored. */
    DeferredProcessing ALREADY_STORED = new DeferredProcessing() {
        @Override
        public Mono<Void> store() {
            return Mono.empty();
        }

        @Override
        public Mono<Void> markProcessed() {
            return Mono.empty();
        }
    };
}
