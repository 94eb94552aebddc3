package org.bandeng.knowledge;

import java.util.Set;
import java.util.function.Predicate;
import lombok.With;
import org.bandeng.community.Owner;
import org.bandeng.interpreter.llm.Background;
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

    /** Returns whether a language model may be given all that is known in an estate. */
    default boolean converses() {
        return false;
    }

    /**
     * Has the language model answer from all that is known in an estate. The answer's owner is that of its first source.
     *
     * @return {@link FoundAnswer#REJECTED} if it finds no answer that may be sent; empty if it fails
     */
    default Mono<FoundAnswer> answerIn(
            EstateKnowledge known, Enquiry enquiry, TextVectorizer vectorizer, Clearance clearance) {
        return Mono.empty();
    }

    /**
     * The permission to send a question to a language model.
     *
     *
     * @param readable the passages that the model may get
     */
    record Clearance(Background background, @With Predicate<EstateKnowledge.Item> readable) {

        public Clearance(Background background) {
            this(background, _ -> true);
        }
    }
}
