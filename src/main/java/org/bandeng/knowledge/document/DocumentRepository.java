package org.bandeng.knowledge.document;

import java.time.Clock;
import java.time.LocalDate;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the documents' texts. The uploaded files are not kept. */
@Repository
@RequiredArgsConstructor
class DocumentRepository {

    private static final String SELECT = "select id, title, content, valid_until, updated_at from document ";

    private final Sql sql;
    private final Clock clock;

    /** What all documents but one take up, and whether one of them has a title. */
    record Others(long documents, long characters, boolean sameTitle) {}

    Flux<Document> all() {
        return sql.query(Document.class, SELECT + "order by updated_at desc, id desc");
    }

    Mono<Document> find(long id) {
        return sql.queryFirst(Document.class, SELECT + "where id = $1", id);
    }

    /** Returns a text that differs after each change of any document. */
    Mono<String> revision() {
        return sql.queryFirst(
                String.class, "select coalesce(string_agg(id || ':' || revision, ',' order by id), '') from document");
    }

    /** Lets no other transaction change a document until this one ends, so that the limits hold. */
    Mono<Others> lockOthers(long id, String title) {
        return sql.execute("lock table document in share row exclusive mode")
                .then(sql.queryFirst(Others.class, """
                        select count(*) as documents, coalesce(sum(length(content)), 0) as characters,
                            coalesce(bool_or(title = $2), false) as same_title
                        from document where id <> $1""", id, title));
    }

    Mono<Long> add(String title, String content, @Nullable LocalDate validUntil) {
        return sql.queryFirst(Long.class, """
                insert into document (title, content, valid_until, updated_at) values ($1, $2, $3, $4)
                returning id""", title, content, validUntil, clock.instant());
    }

    /** Returns the id; empty if the document is gone. */
    Mono<Long> replace(long id, String title, String content, @Nullable LocalDate validUntil) {
        return sql.queryFirst(Long.class, """
                update document set title = $2, content = $3, valid_until = $4, updated_at = $5, revision = revision + 1
                where id = $1 returning id""", id, title, content, validUntil, clock.instant());
    }

    /** Returns the title; empty if the document is gone already. */
    Mono<String> delete(long id) {
        return sql.queryFirst(String.class, "delete from document where id = $1 returning title", id);
    }
}
