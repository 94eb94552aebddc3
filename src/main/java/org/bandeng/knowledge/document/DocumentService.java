package org.bandeng.knowledge.document;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.data.ReadThroughCache;
import org.bandeng.data.ValidationException;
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
    private final TransactionalOperator transaction;
    private final Clock clock;
    private final ReadThroughCache<LocalDate, PassageIndex> indexes = new ReadThroughCache<>(MAX_AGE, this::load);
    private final AtomicReference<Built> latest = new AtomicReference<>(new Built("", new PassageIndex(List.of())));

    private record Built(String revision, PassageIndex index) {}

    DocumentService(DocumentRepository documents, TransactionalOperator transaction, Clock clock) {
        this.documents = documents;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Returns all documents, the one changed last first. */
    public Flux<Document> all() {
        return documents.all();
    }

    public Mono<Document> find(long id) {
        return documents.find(id);
    }

    /**
     * Adds or replaces a document. Fails with a {@link ValidationException} beyond the limits.
     *
     * @param id 0 for a new one
     * @return its id; empty if the document to replace is gone
     */
    public Mono<Long> save(long id, String title, String content, @Nullable LocalDate validUntil) {
        return transaction
                .transactional(documents.lockOthers(id, title).flatMap(others -> {
                    ValidationException.require(!others.sameTitle(), "document-title-taken", "title");
                    ValidationException.require(
                            others.documents() < MAX_DOCUMENTS
                                    && others.characters() + content.length() <= MAX_TOTAL_CHARACTERS,
                            "documents-full",
                            "");
                    return id == 0
                            ? documents.add(title, content, validUntil)
                            : documents.replace(id, title, content, validUntil);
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
    public Mono<PassageIndex> index() {
        return Mono.defer(() -> indexes.get(today()));
    }

    private Mono<PassageIndex> load(LocalDate day) {
        return documents.revision().map(revision -> day + " " + revision).flatMap(revision -> {
            Built built = Objects.requireNonNull(latest.get());
            return built.revision.equals(revision) ? Mono.just(built.index) : build(day, revision);
        });
    }

    private Mono<PassageIndex> build(LocalDate day, String revision) {
        return documents
                .all()
                .filter(document -> document.isValidOn(day))
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .map(valid -> new PassageIndex(valid.stream()
                        .flatMap(document -> document.passages().stream())
                        .toList()))
                .doOnNext(index -> latest.set(new Built(revision, index)));
    }
}
