package org.bandeng.community;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores how staff are reached: their telephone number, which is encrypted, and their user in 企业微信. */
@Repository
public class StaffContacts {

    private final Sql sql;
    private final Encryption encryption;
    private final DirectoryCache cache;
    private final Mono<Map<StaffId, Row>> active;

    StaffContacts(Sql sql, Secrets secrets, DirectoryCache cache) {
        this.sql = sql;
        this.encryption = new Encryption(secrets, "staff-phone");
        this.cache = cache;
        this.active = cache.cached(
                Part.STAFF, () -> sql.query(Row.class, """
                        select id, name, phone, coalesce(wecom_user, '') as wecom_user from staff where left_at is null order by id""").collectMap(Row::id, row -> row, LinkedHashMap::new));
    }

    /** A colleague's details. A value that is not known is empty. */
    public record Contact(StaffId id, String name, String phone, String weComUser) {}

    private record Row(StaffId id, String name, @Nullable ByteBuffer phone, String wecomUser) {}

    /** Loads or creates the key. Must complete before a number is read or stored. */
    public Mono<Void> initialize() {
        return encryption.initialize();
    }

    /** Returns one number in any spelling as it is stored; empty if nobody could dial it. */
    public static Optional<String> numberIn(String written) {
        return Optional.of(PhoneNumber.allIn(written))
                .filter(numbers -> numbers.size() == 1 && numbers.get(0).isDomestic())
                .map(PhoneNumber::join);
    }

    /** Returns the details of those who have not left, in the given order. */
    public Flux<Contact> of(List<StaffId> staff) {
        return active.flatMapMany(all -> Flux.fromIterable(staff).distinct().mapNotNull(all::get))
                .map(this::toContact);
    }

    /** Returns everybody who has a user in 企业微信. */
    public Flux<Contact> withWeCom() {
        return active.flatMapIterable(Map::values)
                .filter(row -> !row.wecomUser.isEmpty())
                .map(this::toContact);
    }

    private Contact toContact(Row row) {
        return new Contact(row.id, row.name, decrypt(row.phone), row.wecomUser);
    }

    /** Returns a member's user id in 企业微信; empty if they have none. */
    public Mono<String> weComUser(StaffId id) {
        return active.mapNotNull(all -> all.get(id)).map(Row::wecomUser).filter(user -> !user.isEmpty());
    }

    String decrypt(@Nullable ByteBuffer phone) {
        return phone == null ? "" : encryption.decrypt(phone.duplicate());
    }

    /** Stores numbers in one statement. An empty one is removed. */
    public Mono<Void> savePhones(Map<StaffId, String> phones) {
        List<String> encrypted = phones.values().stream()
                .map(phone -> phone.isEmpty()
                        ? ""
                        : HexFormat.of().formatHex(encryption.encrypt(phone).array()))
                .toList();
        return sql.execute("""
                update staff set phone = decode(nullif(given.phone, ''), 'hex')
                from unnest($1::text[]::bigint[], $2::text[]) given (id, phone) where staff.id = given.id and left_at is null""", phones.keySet(), encrypted).then(cache.changed(Part.STAFF));
    }

    /**
     * Sets a member's user in 企业微信; an empty one removes it. The links that an earlier user got stop working. Fails with a {@link
     * DuplicateKeyException} if a colleague has this user.
     */
    public Mono<Void> saveWeComUser(StaffId id, String user) {
        return sql.execute("""
                with made as (
                    insert into resident (open_id, account, followed)
                    select $3 || gen_random_uuid(), '', false from staff where id = $1 and stand_in_id is null and $2 <> '' returning id)
                update staff set wecom_user = nullif($2, ''), stand_in_id = coalesce(stand_in_id, (select id from made)),
                    link_version = link_version + case when wecom_user <> $2 then 1 else 0 end
                where id = $1 and left_at is null""", id, user, OpenId.STAND_IN).then(cache.changed(Part.STAFF));
    }

    /** Removes the users whose id begins with a prefix; all of them for an empty one. */
    public Mono<Void> removeWeComUsers(String prefix) {
        return sql.execute(
                        "update staff set wecom_user = null, link_version = link_version + 1 where starts_with(wecom_user, $1)",
                        prefix)
                .then(cache.changed(Part.STAFF));
    }
}
