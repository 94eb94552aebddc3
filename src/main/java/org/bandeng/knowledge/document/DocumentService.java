package org.bandeng.knowledge.document;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.PlaceId;
import org.bandeng.data.ReadThroughCache;
import org.bandeng.data.ValidationException;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Keeps the documents within their limits, and the index of those that are valid today. */
@Service
public class DocumentService {

    public static final int MAX_DOCUMENTS = 200;

    /** Each question is compared with all passages, in memory. */
    public static final int MAX_TOTAL_CHARACTERS = 500_000;

    /** How long a change on another instance may go unnoticed. */
    private static final Duration MAX_AGE = Duration.ofSeconds(20);

    private final DocumentRepository documents;
    private final OwnerRepository owners;
    private final TransactionalOperator transaction;
    private final Clock clock;
    private final ReadThroughCache<LocalDate, DocumentIndexes> indexes = new ReadThroughCache<>(MAX_AGE, this::load);
    private final AtomicReference<Built> latest = new AtomicReference<>(new Built("", new DocumentIndexes(List.of())));

    private record Built(String revision, DocumentIndexes index) {}

    DocumentService(
            DocumentRepository documents, OwnerRepository owners, TransactionalOperator transaction, Clock clock) {
        this.documents = documents;
        this.owners = owners;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Returns all documents, the one changed last first. */
    public Flux<Document> all() {
        return documents.all();
    }

    /** Returns the titles of the documents whose owner nobody has chosen. */
    public Flux<String> uncheckedTitles() {
        return documents.uncheckedTitles();
    }

    public Mono<Document> find(long id) {
        return documents.find(id);
    }

    /**
     * Adds or replaces a document. Fails with a {@link ValidationException} beyond the limits.
     *
     * @return its id; empty if the document to replace is gone
     */
    public Mono<Long> save(Document document) {
        return transaction
                .transactional(documents.lockOthers(document).flatMap(others -> {
                    ValidationException.require(!others.sameTitle(), "document-title-taken", "title");
                    ValidationException.require(
                            others.documents() < MAX_DOCUMENTS
                                    && others.characters() + document.content().length() <= MAX_TOTAL_CHARACTERS,
                            "documents-full",
                            "");
                    return document.id() == 0 ? documents.add(document) : documents.replace(document);
                }))
                .doOnNext(saved -> indexes.invalidate(today()));
    }

    /** Returns the title; empty if the document is gone already. */
    public Mono<String> delete(long id) {
        return documents.delete(id).doOnNext(title -> indexes.invalidate(today()));
    }

    public LocalDate today() {
        return LocalDate.now(clock);
    }

    /** Returns the passages that are valid today. */
    public Mono<DocumentIndexes> indexes() {
        return Mono.defer(() -> indexes.get(today()));
    }

    /** Runs a ranked search for staff in the documents that hold at a place. If it is null, only the common ones do. */
    public Mono<List<Passage>> searchAt(
            @Nullable PlaceId place, int limit, Function<PassageIndex, List<Passage>> search) {
        return owners.current()
                .flatMap(all -> indexes()
                        .publishOn(Schedulers.parallel())
                        .map(indexes -> indexes.search(all.at(all.placeWithId(place)), limit, search)));
    }

    private Mono<DocumentIndexes> load(LocalDate day) {
        return documents.revision().map(revision -> day + " " + revision).flatMap(revision -> {
            Built built = Objects.requireNonNull(latest.get());
            return built.revision.equals(revision) ? Mono.just(built.index) : build(day, revision);
        });
    }

    private Mono<DocumentIndexes> build(LocalDate day, String revision) {
        return documents
                .all()
                .filter(document -> document.isValidOn(day))
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .map(DocumentIndexes::new)
                .doOnNext(index -> latest.set(new Built(revision, index)));
    }
}
