package org.bandeng.knowledge;

import org.bandeng.nlu.TextVectorizer;
import reactor.core.publisher.Mono;

/** The office's documents, as the conversation needs them. */
public interface DocumentSource {

    /** Returns whether any document is valid today. It rarely needs a query. */
    Mono<Boolean> hasDocuments();

    /**
     * Answers a question; empty if no document surely does, and {@link FoundAnswer#REJECTED} if staff must answer.
     *
     * @param clearance empty if the question must not be sent to a language model; asked only if there is one
     */
    Mono<FoundAnswer> answer(Enquiry enquiry, TextVectorizer vectorizer, Mono<Clearance> clearance);

    /**
     * The permission to send a question to a language model.
     *
     * @param senderName must be masked; empty if it is not known
     */
    record Clearance(String senderName) {}
}
