package org.bandeng.community;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores staff members and their accounts. It handles passwords only as hashes and encrypts TOTP keys.
 * Names and recipients come from memory. Whatever admits somebody to a page is read from the database. */
@Repository
public class StaffRepository implements PersonalDataStore {

    static final String COLUMNS =
            " id, coalesce(username, '') as username, name, role, password_hash, resident_id as we_chat, case when wecom_user is not null then stand_in_id end as we_com, credentials_version as credentials, totp_key is not null as second_factor ";

    /** The length in bytes of an unencrypted key from an earlier release. An encrypted key is longer. */
    private static final int PLAIN_TOTP_KEY = 20;

    private final Sql sql;
    private final Encryption totpKeys;
    private final Clock clock;
    private final DirectoryCache cache;
    private final LeaveRepository leaves;
    private final Mono<Roster> roster;

    StaffRepository(Sql sql, Secrets secrets, Clock clock, DirectoryCache cache, LeaveRepository leaves) {
        this.leaves = leaves;
        this.sql = sql;
        this.totpKeys = new Encryption(secrets, "totp");
        this.clock = clock;
        this.cache = cache;
        this.roster = cache.cached(
                Part.STAFF,
                () -> sql.query(
                                Row.class,
                                "select" + COLUMNS + ", left_at is null as active, stand_in_id from staff order by id")
                        .collectList()
                        .map(Roster::of));
    }

    private record Row(
            StaffMember member, boolean active, @Nullable ResidentId standIn) {}

    private record Roster(
            Map<StaffId, StaffMember> all, List<StaffMember> active, Map<ResidentId, StaffMember> byResident) {
        static Roster of(List<Row> rows) {
            Roster roster = new Roster(new LinkedHashMap<>(), new ArrayList<>(), new HashMap<>());
            for (Row row : rows) {
                roster.all.put(row.member.id(), row.member);
                if (row.active) {
                    roster.active.add(row.member);
                    Stream.concat(Stream.ofNullable(row.member.weChat()), Stream.ofNullable(row.standIn))
                            .forEach(resident -> roster.byResident.put(resident, row.member));
                }
            }
            return roster;
        }
    }

    /**
     * Loads the encryption key and encrypts TOTP keys that an earlier release stored in plain text. Must complete before TOTP
     * keys are read or changed.
     */
    public Mono<Void> initialize() {
        return totpKeys.initialize()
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
        return totpKeys.encrypt(HexFormat.of().formatHex(totpKey));
    }

    /** A staff member with their password hash and authentication state. */
    public record Account(StaffMember member, String passwordHash, AuthState standing) {}

    /**
     * An account's authentication state. Its sessions end when this changes.
     *
     * @param credentials a version that increases with each change of password, second factor or role
     * @param secondFactor whether a second factor is set up
     */
    public record AuthState(StaffMember.Role role, long credentials, boolean secondFactor) {}

    public Mono<Account> findByUsername(String username) {
        return sql.queryFirst(
                Account.class, "select" + COLUMNS + "from staff where username = $1 and left_at is null", username);
    }

    public Mono<StaffMember> find(StaffId id) {
        return roster.mapNotNull(known -> known.all.get(id))
                .switchIfEmpty(sql.queryFirst(StaffMember.class, "select" + COLUMNS + "from staff where id = $1", id));
    }

    /** Returns all staff, including former members, who still appear in the history. */
    public Flux<StaffMember> all() {
        return roster.flatMapIterable(known -> known.all.values());
    }

    /** Returns all active staff. */
    public Flux<StaffMember> findActive() {
        return roster.flatMapIterable(Roster::active);
    }

    /** Deactivates a staff member, who can then neither log in nor receive assignments. A trigger deletes their API tokens and webhooks. */
    public Mono<Void> deactivate(StaffId id) {
        return sql.execute("""
                        with codes as (delete from link_code where staff_id = $2)
                        update staff set left_at = $1, resident_id = null,
                            former_resident_id = null, phone = null, wecom_user = null, link_version = link_version + 1
                        where id = $2 and left_at is null""", clock.instant(), id).then(cache.changed(Part.STAFF));
    }

    /** Returns the staff who have left since the given time, most recent first. */
    public Flux<StaffMember> leftSince(Instant since) {
        return sql.query(
                StaffMember.class, "select" + COLUMNS + "from staff where left_at >= $1 order by left_at desc", since);
    }

    /** Reactivates a staff member, who must link their WeChat again. */
    public Mono<Void> reactivate(StaffId id) {
        return sql.execute("""
                        update staff set left_at = null, credentials_version = credentials_version + 1
                        where id = $1 and left_at is not null""", id).then(cache.changed(Part.STAFF));
    }

    /** Returns whether the staff member exists and has not left. */
    public Mono<Boolean> isActive(StaffId id) {
        return sql.queryFirst(
                Boolean.class, "select exists (select 1 from staff where id = $1 and left_at is null)", id);
    }

    /** Returns the version that a member's signed links must carry; empty if the member is not active. */
    public Mono<Long> linkVersion(StaffId id) {
        return sql.queryFirst(Long.class, "select link_version from staff where id = $1 and left_at is null", id);
    }

    /** Returns whether the staff member can work on a ticket. A viewer can do so only in WeChat. */
    public Mono<Boolean> isAssignable(StaffId id) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from staff where id = $1 and left_at is null and (role <> 'viewer' or resident_id is not null))",
                id);
    }

    /** Returns whether the staff member {@linkplain #isAssignable can work on a ticket} and is not on leave. */
    public Mono<Boolean> isAvailable(StaffId id) {
        return leaves.backOn(id).map(back -> false).switchIfEmpty(isAssignable(id));
    }

    /** Returns a staff member's TOTP key; empty if they have none. */
    public Mono<byte[]> totpKey(StaffId id) {
        return sql.queryFirst(ByteBuffer.class, "select totp_key from staff where id = $1 and totp_key is not null", id)
                .map(kept -> HexFormat.of().parseHex(totpKeys.decrypt(kept)));
    }

    /** Returns the ids of staff who have a second factor. */
    public Mono<Set<StaffId>> withSecondFactor() {
        return sql.query(StaffId.class, "select id from staff where totp_key is not null")
                .collect(Collectors.toSet());
    }

    /** Marks a TOTP time step as used. Returns false if this or a later step was already used. */
    public Mono<Boolean> useTotpStep(StaffId id, long step) {
        return sql.update("update staff set totp_last_step = $1 where id = $2 and totp_last_step < $1", step, id)
                .map(rows -> rows > 0);
    }

    /** Sets the TOTP key. Null disables the second factor. */
    public Mono<Void> changeTotpKey(StaffId id, byte @Nullable [] key) {
        return sql.execute(
                "update staff set totp_key = $1, credentials_version = credentials_version + 1 where id = $2",
                key == null ? null : encrypted(key),
                id);
    }

    /** Returns a staff member's authentication state; empty if the member is not active. */
    public Mono<AuthState> findAuthState(StaffId id) {
        return sql.queryFirst(AuthState.class, "select" + COLUMNS + "from staff where id = $1 and left_at is null", id);
    }

    /** Returns the active staff who have an account. */
    public Flux<StaffMember> withAccounts() {
        return findActive().filter(member -> !member.username().isEmpty());
    }

    /** Returns the active staff, except stewards, who have linked their WeChat. */
    public Flux<StaffMember> findOfficeStaffWithWeChat() {
        return findActive().filter(member -> member.role() != StaffMember.Role.STEWARD && member.weChat() != null);
    }

    /**
     * Returns the active staff, except stewards, who get pushes in WeChat or 企业微信. Those on leave are left out, except
     * dispatchers, because nobody else may hear of an emergency in their area.
     */
    public Flux<StaffMember> findOfficeStaffWithPushes() {
        return leaves.all()
                .flatMapMany(away -> findActive()
                        .filter(member -> member.role() != StaffMember.Role.STEWARD && member.recipient() != null)
                        .filter(member -> member.role().isAtLeast(StaffMember.Role.DISPATCHER)
                                || !away.isAway(member.id(), LocalDate.now(clock))));
    }

    /** Finds active staff with this name who can be notified. */
    public Flux<StaffMember> findByName(String name, int limit) {
        return sql.query(StaffMember.class, "select" + COLUMNS + """
                        from staff where name = $1 and left_at is null and (username is not null or resident_id is not null or wecom_user is not null)
                        order by id limit $2""", name, limit);
    }

    /** Finds the active staff member linked to a resident's WeChat, or with this stand-in; empty if there is none. */
    public Mono<StaffMember> findByResident(ResidentId resident) {
        return roster.mapNotNull(known -> known.byResident.get(resident));
    }

    /** Adds an account; {@link DuplicateKeyException} if the username is taken. */
    public Mono<StaffMember> add(String username, String name, StaffMember.Role role, String passwordHash) {
        return sql.queryFirst(StaffMember.class, """
                        insert into staff (username, name, role, password_hash)
                        values ($1, $2, $3, $4) returning""" + COLUMNS, username, name, role, passwordHash)
                .delayUntil(added -> cache.changed(Part.STAFF));
    }

    /** Gives a colleague their first login; empty if they have one or have left. Fails like {@link #add}. */
    public Mono<StaffMember> addLogin(StaffId id, String username, StaffMember.Role role, String passwordHash) {
        return sql.queryFirst(StaffMember.class, """
                        update staff set username = $2, role = $3, password_hash = $4
                        where id = $1 and username is null and left_at is null returning""" + COLUMNS, id, username, role, passwordHash)
                .delayUntil(added -> cache.changed(Part.STAFF));
    }

    /** Changes an account's role and invalidates its sessions. */
    public Mono<Void> changeRole(StaffId id, StaffMember.Role role) {
        return sql.execute("""
                        update staff set role = $1, credentials_version = credentials_version + 1
                        where id = $2 and username is not null and role <> $1""", role.code(), id).then(cache.changed(Part.STAFF));
    }

    /** Changes an account's password and invalidates its sessions. */
    public Mono<Void> changePassword(StaffId id, String passwordHash) {
        return sql.execute("""
                        update staff set password_hash = $1, credentials_version = credentials_version + 1
                        where id = $2 and username is not null""", passwordHash, id);
    }

    /** Returns the names of all staff, also of those who have left. */
    public Mono<Map<StaffId, String>> names() {
        return all().collectMap(StaffMember::id, StaffMember::name);
    }

    /** Unlinks the WeChat of staff whose openid begins with a prefix. */
    public Mono<Void> unlinkWeChat(String openIdPrefix) {
        return sql.execute(
                        "update staff set resident_id = null where resident_id in (select id from resident where starts_with(open_id, $1))",
                        openIdPrefix)
                .then(cache.changed(Part.STAFF));
    }

    /** {@link ResidentRepository#anonymize} unlinks the resident's WeChat in the same transaction. */
    @Override
    public Mono<Void> erase(long residentId) {
        return sql.execute("update staff set former_resident_id = null where former_resident_id = $1", residentId)
                .then(findByResident(new ResidentId(residentId)))
                .flatMap(linked -> cache.changed(Part.STAFF));
    }
}
