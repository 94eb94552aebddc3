package org.bandeng.conversation;

import java.time.Instant;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.dialog.Input;
import reactor.core.publisher.Mono;

/**
 * The port for residents' requests. It receives messages that no chat command handled and decides whether they concern an
 * earlier request or a new one.
 */
public interface RequestHandler {

    /** Handles a tapped rating or an assignee's command. Returns empty for anything else. */
    Mono<TurnResult> handleCommand(MessageContext context, String words, String choice);

    /** Handles the answer to a question about a request. Returns empty if the text is about something else. */
    Mono<TurnResult> handleConfirmation(MessageContext context, Confirmation asked, String words);

    /** Loads the recent requests of the sender. */
    Mono<Requests> requestsOf(MessageContext context);

    /** The recent requests of one resident. */
    interface Requests {

        boolean isEmpty();

        /** Returns when the resident was last asked to rate a request; {@link Instant#MIN} if never. */
        Instant lastSurveyAt();

        /** Returns when an open request was last mentioned; {@link Instant#MIN} if never. */
        Instant lastMentionedAt();

        /** Handles a text about an open emergency. Returns empty for any other text. */
        Mono<TurnResult> handleEmergency(MessageContext context, Input.Words input);

        /** Handles any other text. Never returns empty. */
        Mono<TurnResult> handleText(MessageContext context, Input.Words input);

        /** Handles a picture. Never returns empty. */
        Mono<TurnResult> handlePicture(MessageContext context);
    }
}
