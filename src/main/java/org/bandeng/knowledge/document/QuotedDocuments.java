package org.bandeng.knowledge.document;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.Owner;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.DocumentSource.Clearance;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Documents in memory, which answer as the stored ones do without a language model. */
public final class QuotedDocuments implements DocumentSource {

    private final PassageIndex index;

    /** Takes the texts by their titles. */
    public QuotedDocuments(Map<String, String> texts) {
        this.index = new PassageIndex(texts.entrySet().stream()
                .flatMap(document -> Passages.of(document.getKey(), document.getValue()).stream())
                .toList());
    }

    @Override
    public Mono<Set<Owner>> owners() {
        return Mono.just(index.isEmpty() ? Set.of() : Set.of(Owner.EVERYBODY));
    }

    @Override
    public Mono<FoundAnswer> answer(
            Enquiry enquiry, Owner owner, TextVectorizer vectorizer, Mono<Clearance> clearance) {
        return owner.isEverybody() ? Mono.justOrEmpty(DocumentAnswers.quotation(index, enquiry)) : Mono.empty();
    }

    @Override
    public Flux<Passage> related(Enquiry enquiry, Owner owner, TextVectorizer vectorizer) {
        return Flux.fromIterable(owner.isEverybody() ? DocumentAnswers.related(index, enquiry, vectorizer) : List.of());
    }

    @Override
    public boolean hasModel() {
        return false;
    }
}
