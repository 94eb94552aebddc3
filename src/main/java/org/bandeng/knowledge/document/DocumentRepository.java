package org.bandeng.knowledge.document;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.PlaceListener.Moves;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the documents' texts. The uploaded files are not kept. */
@Repository
@RequiredArgsConstructor
class DocumentRepository implements PlaceListener {

    private static final String SELECT =
            "select id, title, content, valid_until, updated_at, place_id, organisation_id, owner_checked from document ";

    private final Sql sql;
    private final Clock clock;

    /** What all documents but one take up, and whether one of them has its title and owner. */
    record Others(long documents, long characters, boolean sameTitle) {}

    Flux<Document> all() {
        return sql.query(Document.class, SELECT + "order by updated_at desc, id desc");
    }

    /** Returns the titles of the documents whose owner nobody has chosen. */
    Flux<String> uncheckedTitles() {
        return sql.query(String.class, "select title from document where not owner_checked");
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
    Mono<Others> lockOthers(Document document) {
        return sql.execute("lock table document in share row exclusive mode")
                .then(sql.queryFirst(
                        Others.class,
                        """
                        select count(*) as documents, coalesce(sum(length(content)), 0) as characters,
                            coalesce(bool_or(title = $2 and place_id is not distinct from $3
                                and organisation_id is not distinct from $4), false) as same_title
                        from document where id <> $1""",
                        document.id(),
                        document.title(),
                        document.placeId(),
                        document.organisationId()));
    }

    Mono<Long> add(Document document) {
        return sql.queryFirst(
                Long.class,
                """
                insert into document (title, content, valid_until, updated_at, place_id, organisation_id, owner_checked)
                values ($1, $2, $3, $4, $5, $6, $7) returning id""",
                document.title(),
                document.content(),
                document.validUntil(),
                clock.instant(),
                document.placeId(),
                document.organisationId(),
                document.ownerChecked());
    }

    /** Returns the id; empty if the document is gone. */
    Mono<Long> replace(Document document) {
        return sql.queryFirst(
                Long.class,
                """
                update document set title = $2, content = $3, valid_until = $4, updated_at = $5, revision = revision + 1,
                    place_id = $6, organisation_id = $7, owner_checked = $8
                where id = $1 returning id""",
                document.id(),
                document.title(),
                document.content(),
                document.validUntil(),
                clock.instant(),
                document.placeId(),
                document.organisationId(),
                document.ownerChecked());
    }

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return sql.execute(
                "update document set place_id = new_id, revision = revision + 1 from" + Moves.TABLE
                        + "where place_id = old_id",
                moves.merges().parameters());
    }

    /** Returns the title; empty if the document is gone already. */
    Mono<String> delete(long id) {
        return sql.queryFirst(String.class, "delete from document where id = $1 returning title", id);
    }
}
