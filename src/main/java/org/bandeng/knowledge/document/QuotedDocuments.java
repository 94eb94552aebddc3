package org.bandeng.knowledge.document;

import java.util.Map;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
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
    public Mono<Boolean> hasDocuments() {
        return Mono.just(!index.isEmpty());
    }

    @Override
    public Mono<FoundAnswer> answer(Enquiry enquiry, TextVectorizer vectorizer, Mono<Clearance> clearance) {
        return Mono.justOrEmpty(DocumentAnswers.quotation(index, enquiry));
    }
}
