package org.bandeng.conversation;

import java.time.Instant;
import org.bandeng.dialog.Input;
import reactor.core.publisher.Mono;

/** The port for residents' requests. It gets what no chat command has taken, and decides whether that is about an earlier request or a new one. */
public interface RequestHandler {

    /** Handles a tapped rating, or a command of somebody who works on requests; empty for anything else. */
    Mono<TurnResult> command(MessageContext context, String words, String choice);

    /** Loads the recent requests of the sender. */
    Mono<Requests> requestsOf(MessageContext context);

    /** The recent requests of one resident. */
    interface Requests {

        boolean isEmpty();

        /** When the resident was last asked to rate one; {@link Instant#MIN}: never. */
        Instant lastQuestion();

        /** When an open one was last spoken of; {@link Instant#MIN}: never. */
        Instant lastNews();

        /** Handles words that belong to an open emergency; empty if they do not. */
        Mono<TurnResult> emergency(MessageContext context, Input.Words input);

        /** Handles any other words. It always answers. */
        Mono<TurnResult> words(MessageContext context, Input.Words input);

        /** Handles a picture. It always answers. */
        Mono<TurnResult> picture(MessageContext context);
    }
}
