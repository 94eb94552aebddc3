package org.bandeng.community;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Who works here, and their accounts. Passwords come and go as hashes only; the keys of second factors are encrypted. */
@Repository
public class StaffRepository {

    static final String COLUMNS =
            " id, coalesce(username, '') as username, name, role, password_hash, resident_id as we_chat, credentials_version as credentials, totp_key is not null as second_factor ";

    /** Bytes of a key that an earlier release kept as it was. An encrypted one is longer. */
    private static final int PLAIN_TOTP_KEY = 20;

    private final Sql sql;
    private final Encryption totpKeys;
    private final Clock clock;

    StaffRepository(Sql sql, Secrets secrets, Clock clock) {
        this.sql = sql;
        this.totpKeys = new Encryption(secrets, "totp");
        this.clock = clock;
    }

    /**
     * Fetches the key that the keys of second factors are encrypted with, and encrypts those that an earlier release left in plain text.
     * No second factor can be read or changed before.
     */
    public Mono<Void> ready() {
        return totpKeys.ready()
                .thenMany(sql.query(
                        PlainKey.class,
                        "select id, totp_key from staff where octet_length(totp_key) = $1",
                        PLAIN_TOTP_KEY))
                .concatMap(key -> encryptTotpKey(key.id, key.totpKey))
                .then();
    }

    private record PlainKey(long id, byte[] totpKey) {}

    private Mono<Void> encryptTotpKey(long id, byte[] plain) {
        return sql.execute(
                "update staff set totp_key = $1 where id = $2 and totp_key = $3", encrypted(plain), id, plain);
    }

    private ByteBuffer encrypted(byte[] totpKey) {
        return totpKeys.encrypted(HexFormat.of().formatHex(totpKey));
    }

    /** A member of the staff with the hash of the password, and what a session of theirs rests on. */
    public record Account(StaffMember member, String passwordHash, Standing standing) {}

    /**
     * What a session rests on: it ends when that is no longer so.
     *
     * @param credentials goes up with each change of password, second factor or role
     * @param secondFactor whether they have one
     */
    public record Standing(StaffMember.Role role, long credentials, boolean secondFactor) {}

    public Mono<Account> named(String username) {
        return sql.queryFirst(
                Account.class, "select" + COLUMNS + "from staff where username = $1 and left_at is null", username);
    }

    public Mono<StaffMember> find(StaffId id) {
        return sql.queryFirst(StaffMember.class, "select" + COLUMNS + "from staff where id = $1", id);
    }

    /** Everybody who ever worked here: history names them still. */
    public Flux<StaffMember> all() {
        return sql.query(StaffMember.class, "select" + COLUMNS + "from staff order by id");
    }

    /** Everybody who works here now. */
    public Flux<StaffMember> present() {
        return sql.query(StaffMember.class, "select" + COLUMNS + "from staff where left_at is null order by id");
    }

    /** Notes that somebody works here no longer: they cannot log in, and nothing is given to them. */
    public Mono<Void> left(StaffId id) {
        return sql.execute("""
                        update staff set left_at = $1, resident_id = null, invitation = null, invited_until = null
                        where id = $2 and left_at is null""", clock.instant(), id);
    }

    /** Those who left since then, the latest first. */
    public Flux<StaffMember> leftSince(Instant since) {
        return sql.query(
                StaffMember.class, "select" + COLUMNS + "from staff where left_at >= $1 order by left_at desc", since);
    }

    /** Takes back that somebody left; their WeChat has to be bound again. */
    public Mono<Void> returned(StaffId id) {
        return sql.execute("""
                        update staff set left_at = null, credentials_version = credentials_version + 1
                        where id = $1 and left_at is not null""", id);
    }

    /** Whether somebody works here now. */
    public Mono<Boolean> isHere(StaffId id) {
        return sql.queryFirst(
                Boolean.class, "select exists (select 1 from staff where id = $1 and left_at is null)", id);
    }

    /** The key of somebody's second factor; empty: they have none. */
    public Mono<byte[]> totpKey(StaffId id) {
        return sql.queryFirst(ByteBuffer.class, "select totp_key from staff where id = $1 and totp_key is not null", id)
                .map(kept -> HexFormat.of().parseHex(totpKeys.decrypted(kept)));
    }

    /** Those who have a second factor. */
    public Mono<Set<StaffId>> withSecondFactor() {
        return sql.query(StaffId.class, "select id from staff where totp_key is not null")
                .collect(Collectors.toSet());
    }

    /** Notes that a code was used; false: it, or a later one, was used before. */
    public Mono<Boolean> useTotpStep(StaffId id, long step) {
        return sql.update("update staff set totp_last_step = $1 where id = $2 and totp_last_step < $1", step, id)
                .map(rows -> rows > 0);
    }

    /** Begins a second factor, or ends it with null. */
    public Mono<Void> changeTotpKey(StaffId id, byte @Nullable [] key) {
        return sql.execute(
                "update staff set totp_key = $1, credentials_version = credentials_version + 1 where id = $2",
                key == null ? null : encrypted(key),
                id);
    }

    /** What the sessions of somebody who works here now rest on; empty: they do not work here. */
    public Mono<Standing> standing(StaffId id) {
        return sql.queryFirst(Standing.class, "select" + COLUMNS + "from staff where id = $1 and left_at is null", id);
    }

    /** Those who have an account. */
    public Flux<StaffMember> withAccounts() {
        return sql.query(
                StaffMember.class,
                "select" + COLUMNS + "from staff where username is not null and left_at is null order by id");
    }

    /** Those with a desk who also bound their WeChat. */
    public Flux<StaffMember> atDeskAndInWeChat() {
        return sql.query(StaffMember.class, "select" + COLUMNS + """
                        from staff where role <> 'steward' and resident_id is not null and left_at is null order by id""");
    }

    /** Those of that name who can be told anything. */
    public Flux<StaffMember> named(String name, int limit) {
        return sql.query(StaffMember.class, "select" + COLUMNS + """
                        from staff where name = $1 and left_at is null and (username is not null or resident_id is not null)
                        order by id limit $2""", name, limit);
    }

    /** Who somebody in WeChat is among those who work here; empty: nobody. */
    public Mono<StaffMember> inWeChat(ResidentId resident) {
        return sql.queryFirst(
                StaffMember.class,
                "select" + COLUMNS + "from staff where resident_id = $1 and left_at is null",
                resident);
    }

    /** Adds an account; {@link DuplicateKeyException} if the username is taken. */
    public Mono<StaffMember> add(String username, String name, StaffMember.Role role, String passwordHash) {
        return sql.queryFirst(StaffMember.class, """
                        insert into staff (username, name, role, password_hash)
                        values ($1, $2, $3, $4) returning""" + COLUMNS, username, name, role, passwordHash);
    }

    /** Gives somebody with an account other rights; whoever is logged in has to log in again. */
    public Mono<Void> changeRole(StaffId id, StaffMember.Role role) {
        return sql.execute("""
                        update staff set role = $1, credentials_version = credentials_version + 1
                        where id = $2 and username is not null and role <> $1""", role.code(), id);
    }

    /** Gives somebody with an account another password; whoever is logged in with the old one has to log in again. */
    public Mono<Void> changePassword(StaffId id, String passwordHash) {
        return sql.execute("""
                        update staff set password_hash = $1, credentials_version = credentials_version + 1
                        where id = $2 and username is not null""", passwordHash, id);
    }

    /** Returns the names of all staff, also of those who have left. */
    public Mono<Map<StaffId, String>> names() {
        return all().collectMap(StaffMember::id, StaffMember::name);
    }
}
