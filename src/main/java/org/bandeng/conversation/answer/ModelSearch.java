package org.bandeng.conversation.answer;

import java.util.List;
import java.util.Optional;
import org.bandeng.community.Owner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.DocumentSource.Clearance;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.FoundAnswer;
import reactor.core.publisher.Mono;

/** Has a language model answer from all that is known in the resident's estate. Its answer comes before what the bot has found. */
record ModelSearch(DocumentSource documents, MessageContext context) {

    /** While several estates may be meant, the bot first finds out whether their answers differ. */
    boolean isPossible() {
        return documents.converses() && context.estates().candidates().size() <= 1;
    }

    /**
     * Returns a rejected answer if the model finds none, so that the question goes to staff and no fixed answer is guessed.
     *
     * @param quoted what the bot has found in the documents by itself
     * @return empty if the model fails
     */
    Mono<FoundAnswer> answer(Enquiry enquiry, EstateKnowledge known, List<FoundAnswer> quoted, Clearance clearance) {
        List<Owner> owners = known.owners();

        return documents
                .answerIn(
                        known,
                        enquiry,
                        context.release().understanding().vectorizer(),
                        clearance.withReadable(item -> context.estates().mayBeRead(item, enquiry.text())))
                .map(answer -> nearerPrice(answer, quoted, owners)
                        .orElseGet(() -> labelled(answer))
                        .withOwner(owners.getFirst()));
    }

    /** Whatever the model cites, an estate's own price holds before that of its company. */
    private static Optional<FoundAnswer> nearerPrice(FoundAnswer answer, List<FoundAnswer> quoted, List<Owner> owners) {
        return quoted.stream()
                .filter(own -> FoundAnswer.statesPrice(own.text()) && FoundAnswer.statesPrice(answer.text()))
                .filter(own -> owners.indexOf(own.owner()) < owners.indexOf(answer.owner()))
                .findFirst();
    }

    private FoundAnswer labelled(FoundAnswer answer) {
        return new DocumentSearch(documents, answer.owner(), context).labelled(answer);
    }
}
