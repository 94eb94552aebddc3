package org.bandeng.community.household;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.Scope;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Stores the register's people. All about them is encrypted, and they are found by keyed hashes. */
@Repository
public class OccupantRepository {

    private static final int ROWS_IN_BATCH = 2_000;

    private final Sql sql;
    private final Encryption encryption;

    OccupantRepository(Sql sql, Secrets secrets) {
        this.sql = sql;
        this.encryption = new Encryption(secrets, "household");
    }

    /** An occupant of a flat. The id is 0 until it is stored. */
    public record Entry(long id, long flat, Occupant occupant) {}

    private record Row(long id, long flatId, ByteBuffer sealed) {}

    /** Loads or creates the key. Must complete before anything is read or written. */
    public Mono<Void> initialize() {
        return encryption
                .initialize()
                .thenMany(Mono.defer(this::addMissingKeys).repeat().takeWhile(rows -> rows > 0))
                .then();
    }

    /** Earlier releases stored no hashes. */
    private Mono<Long> addMissingKeys() {
        return decrypted(sql.query(
                        Row.class,
                        "select id, flat_id, sealed from flat_occupant where keys is null limit " + ROWS_IN_BATCH))
                .collectList()
                .flatMap(entries ->
                        sql.update("""
                        update flat_occupant o set keys = given.keys::bigint[] from unnest($1::bigint[], $2::text[]) given(id, keys)
                        where o.id = given.id and o.keys is null""", entries.stream().map(Entry::id).toList(), hashesOf(entries)));
    }

    private List<String> hashesOf(List<Entry> entries) {
        return entries.stream().map(entry -> hashes(entry.occupant.keys())).toList();
    }

    /** Returns the first 64 bits of each hash, as an array literal. */
    private String hashes(Set<SearchKey> keys) {
        return keys.stream()
                .map(key -> String.valueOf(HexFormat.fromHexDigitsToLong(encryption.hash(key.value()), 0, 16)))
                .collect(Collectors.joining(",", "{", "}"));
    }

    Flux<Flat> flatsWith(Set<SearchKey> keys) {
        return sql.query(
                Flat.class,
                "select * from flat where id in (select flat_id from flat_occupant where keys && $1::text::bigint[]) order by id",
                hashes(keys));
    }

    Flux<Entry> in(List<Flat> flats) {
        return decrypted(sql.query(
                Row.class,
                "select id, flat_id, sealed from flat_occupant where flat_id = any($1::bigint[]) order by id",
                flats.stream().map(Flat::id).toList()));
    }

    Flux<Entry> within(Scope scope) {
        return decrypted(sql.query(Row.class, """
                select o.id, flat_id, sealed from flat_occupant o join flat f on f.id = o.flat_id
                where $1 or door_id = any($2) order by o.id""", scope.isEverywhere(), scope.ids()));
    }

    /** A register has tens of thousands of people, which are too many to decrypt on an event loop. */
    private Flux<Entry> decrypted(Flux<Row> rows) {
        return rows.publishOn(Schedulers.boundedElastic())
                .map(row -> new Entry(row.id, row.flatId, Occupant.fromLine(encryption.decrypt(row.sealed))));
    }

    public Mono<Void> add(List<Entry> entries) {
        return Mono.fromCallable(() -> entries.stream()
                        .map(entry -> seal(entry.occupant.toLine()))
                        .toList())
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(texts ->
                        sql.execute("""
                        insert into flat_occupant (flat_id, sealed, keys) select id, decode(sealed, 'base64'), keys::bigint[]
                        from unnest($1::bigint[], $2::text[], $3::text[]) given(id, sealed, keys)""", entries.stream().map(Entry::flat).toList(), texts, hashesOf(entries)));
    }

    public Mono<Void> update(Entry entry) {
        return sql.execute(
                "update flat_occupant set sealed = $3, keys = $4::text::bigint[] where id = $1 and flat_id = $2",
                entry.id,
                entry.flat,
                encryption.encrypt(entry.occupant.toLine()),
                hashes(entry.occupant.keys()));
    }

    public Mono<Void> delete(long flat, long id) {
        return sql.execute("delete from flat_occupant where flat_id = $1 and id = $2", flat, id);
    }

    /** Replaces all people of some flats, in the caller's transaction. */
    public Mono<Void> replace(List<Long> flats, List<Entry> entries) {
        return sql.execute("delete from flat_occupant where flat_id = any($1::bigint[])", flats)
                .then(add(entries));
    }

    /** Encrypts a text with the register's key, as Base64. */
    public String seal(String text) {
        return Base64.getEncoder().encodeToString(encryption.encrypt(text).array());
    }

    public String unseal(String sealed) {
        return encryption.decrypt(ByteBuffer.wrap(Base64.getDecoder().decode(sealed)));
    }
}
