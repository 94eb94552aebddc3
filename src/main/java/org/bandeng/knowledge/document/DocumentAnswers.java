package org.bandeng.knowledge.document;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Owner;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.DocumentSource.Clearance;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.EstateKnowledge.Item;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.SearchResult;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Answers from the documents: in a language model's words if there is one and it works, or else with a sure quotation. */
@Component
@RequiredArgsConstructor
class DocumentAnswers implements DocumentSource {

    private static final int PASSAGES_FOR_MODEL = 6;

    private final DocumentService documents;
    private final ModelAnswers model;

    @Override
    public Mono<Set<Owner>> owners() {
        return documents.indexes().map(DocumentIndexes::owners);
    }

    @Override
    public Mono<FoundAnswer> answer(
            Enquiry enquiry, Owner owner, TextVectorizer vectorizer, Mono<Clearance> clearance) {
        // A search through all that may be stored takes too long for a thread that serves connections.
        return documents
                .indexes()
                .map(indexes -> indexes.of(owner))
                .flatMap(index -> (model.isAvailable() ? clearance : Mono.<Clearance>empty())
                        .singleOptional()
                        .publishOn(Schedulers.parallel())
                        .flatMap(Mono::justOrEmpty)
                        // A model cannot know either which document is in force.
                        .filter(cleared -> !search(index, enquiry).disputed())
                        .flatMap(cleared -> Mono.just(itemsOf(related(index, enquiry, vectorizer), owner).stream()
                                        .filter(cleared.readable())
                                        .toList())
                                .filter(passages -> !passages.isEmpty())
                                .flatMap(passages -> model.ask(
                                        enquiry,
                                        new SourceMaterial(List.of(), passages),
                                        documents.today(),
                                        cleared.background())))
                        .switchIfEmpty(Mono.defer(() -> Mono.justOrEmpty(quotation(index, enquiry))))
                        .filter(answer -> !answer.equals(FoundAnswer.NONE)))
                .map(answer -> answer.withOwner(owner));
    }

    @Override
    public Flux<Passage> related(Enquiry enquiry, Owner owner, TextVectorizer vectorizer) {
        return documents
                .indexes()
                .publishOn(Schedulers.parallel())
                .flatMapIterable(indexes -> related(indexes.of(owner), enquiry, vectorizer));
    }

    @Override
    public boolean hasModel() {
        return model.isAvailable();
    }

    @Override
    public boolean converses() {
        return model.converses();
    }

    @Override
    public Mono<FoundAnswer> answerIn(
            EstateKnowledge known, Enquiry enquiry, TextVectorizer vectorizer, Clearance clearance) {
        return documents
                .indexes()
                .publishOn(Schedulers.parallel())
                // A model cannot know either which document is in force.
                .filter(indexes -> known.owners().stream()
                        .noneMatch(owner -> search(indexes.of(owner), enquiry).disputed()))
                .map(indexes -> SourceMaterial.of(
                        known, indexes, relatedAt(known.owners(), indexes, enquiry, vectorizer), clearance.readable()))
                .flatMap(material -> model.ask(enquiry, material, documents.today(), clearance.background()))
                .map(answer -> answer.equals(FoundAnswer.NONE) ? FoundAnswer.REJECTED : answer);
    }

    private static List<Item> relatedAt(
            List<Owner> owners, DocumentIndexes indexes, Enquiry enquiry, TextVectorizer vectorizer) {
        return DocumentIndexes.byRank(
                owners.stream()
                        .map(owner -> itemsOf(related(indexes.of(owner), enquiry, vectorizer), owner))
                        .toList(),
                2 * PASSAGES_FOR_MODEL);
    }

    private static List<Item> itemsOf(List<Passage> passages, Owner owner) {
        return passages.stream().map(passage -> new Item(passage, owner)).toList();
    }

    static List<Passage> related(PassageIndex index, Enquiry enquiry, TextVectorizer vectorizer) {
        Enquiry.AboutTicket ticket = enquiry.ticket();
        String text = ticket == null ? enquiry.text() : enquiry.words() + " " + ticket.report();
        return index.related(text, vectorizer, PASSAGES_FOR_MODEL);
    }

    static Optional<FoundAnswer> quotation(PassageIndex index, Enquiry enquiry) {
        SearchResult found = search(index, enquiry);
        return found.disputed()
                ? Optional.of(FoundAnswer.REJECTED)
                : found.passage().map(passage -> new FoundAnswer(passage.quotation(), passage.source()));
    }

    private static SearchResult search(PassageIndex index, Enquiry enquiry) {
        Enquiry.AboutTicket ticket = enquiry.ticket();
        if (ticket != null && !ticket.asks().equals("question")) {
            return index.searchForReport(
                    ticket.report() + " " + enquiry.words(), ticket.asks().equals("cost") ? "cost" : "presence");
        }
        return enquiry.isFollowUp()
                ? index.searchFollowUp(enquiry.earlier(), enquiry.words())
                : index.search(enquiry.words());
    }
}
