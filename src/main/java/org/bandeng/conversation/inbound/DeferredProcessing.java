package org.bandeng.conversation.inbound;

import reactor.core.publisher.Mono;

/**
 * The port that stores a webhook call which is acknowledged before it is processed, so that it survives a crash. The webhook
 * adapter implements it.
 */
public interface DeferredProcessing {

    /** Stores the call in the database, where any instance finds it. WeChat gets "success" only after that, so this fails if it is slow. */
    Mono<Void> store();

    /** Stores the call on disk, from where it is processed as soon as the database works. */
    Mono<Void> spool();

    /** Deletes the stored call after processing. Never fails. */
    Mono<Void> markProcessed();

    /** For a body that cannot be parsed, and so cannot be processed later. */
    DeferredProcessing NONE = new DeferredProcessing() {
        @Override
        public Mono<Void> store() {
            return Mono.empty();
        }

        @Override
        public Mono<Void> spool() {
            return Mono.error(new IllegalStateException("An unreadable body is not kept on disk"));
        }

        @Override
        public Mono<Void> markProcessed() {
            return Mono.empty();
        }
    };
}
