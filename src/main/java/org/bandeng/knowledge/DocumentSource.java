package org.bandeng.knowledge;

import java.util.Set;
import java.util.function.Predicate;
import lombok.With;
import org.bandeng.community.Owner;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.passage.Passage;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The office's documents, as the conversation needs them. */
public interface DocumentSource {

    /** Returns the owners of the documents that are valid today. It rarely needs a query. */
    Mono<Set<Owner>> owners();

    /**
     * Answers a question from one owner's documents; empty if no document surely does, and {@link FoundAnswer#REJECTED} if staff must answer.
     *
     * @param clearance empty if the question must not be sent to a language model; asked only if there is one
     */
    Mono<FoundAnswer> answer(Enquiry enquiry, Owner owner, TextVectorizer vectorizer, Mono<Clearance> clearance);

    /** Returns an owner's passages that may have to do with a question. A language model would be given these. */
    Flux<Passage> related(Enquiry enquiry, Owner owner, TextVectorizer vectorizer);

    boolean hasModel();

    /**
     * The permission to send a question to a language model.
     *
     * @param senderName must be masked; empty if it is not known
     * @param readable the passages that the model may get
     */
    record Clearance(String senderName, @With Predicate<Passage> readable) {

        public Clearance(String senderName) {
            this(senderName, _ -> true);
        }
    }
}
