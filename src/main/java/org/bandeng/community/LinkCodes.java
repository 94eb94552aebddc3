package org.bandeng.community;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/**
 * Codes with which staff link their own WeChat. A code expires after a week, and only its hash is stored. So each print has new
 * codes, and a colleague may have several. Using one ends them all.
 */
@Repository
@RequiredArgsConstructor
public class LinkCodes {

    /** How long a code is valid. */
    public static final Duration VALIDITY = Duration.ofDays(7);

    /** The name of the chat command that a scanned code runs. */
    public static final String SCAN = "link";

    /** Omits characters that are easily confused when read out. */
    private static final String ALPHABET = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";

    private static final int LENGTH = 8;

    private final Sql sql;
    private final DirectoryCache cache;
    private final StaffRepository staff;
    private final StaffLinks links;
    private final Clock clock;

    private record Issued(StaffId staffId, @Nullable StaffId issuerId) {}

    /** Issues a code such as K7FM-9Q2T without asking who may, and invalidates the staff member's previous codes. */
    public Mono<String> issue(StaffId colleague) {
        return revoke(colleague).then(add(List.of(colleague), null)).mapNotNull(codes -> codes.get(colleague));
    }

    /** Issues a code in place of a colleague's previous ones; empty if the rule forbids it. */
    public Mono<String> replace(StaffMember colleague, LinkRule rule) {
        return rule.mayInvite(colleague)
                ? revoke(colleague.id())
                        .then(issueFurther(List.of(colleague), rule))
                        .mapNotNull(codes -> codes.get(colleague.id()))
                : Mono.empty();
    }

    /** Issues a code for each colleague for whom the rule allows it. Their previous codes stay valid. */
    public Mono<Map<StaffId, String>> issueFurther(List<StaffMember> colleagues, LinkRule rule) {
        return add(
                colleagues.stream().filter(rule::mayInvite).map(StaffMember::id).toList(),
                rule.issuer().role() == StaffMember.Role.ADMIN
                        ? null
                        : rule.issuer().id());
    }

    private Mono<Void> revoke(StaffId colleague) {
        return sql.execute("delete from link_code where staff_id = $1", colleague);
    }

    private Mono<Map<StaffId, String>> add(List<StaffId> colleagues, @Nullable StaffId issuer) {
        List<String> codes = colleagues.stream()
                .map(_ ->
                        new StringBuilder(randomCode()).insert(LENGTH / 2, '-').toString())
                .toList();
        List<String> hashes = codes.stream().map(LinkCodes::hash).toList();
        Instant now = clock.instant();
        return sql.query(StaffId.class, """
                        with expired as (delete from link_code where valid_until <= $3)
                        insert into link_code (hash, staff_id, valid_until, issuer_id)
                        select hash, id, $4, $5::bigint from unnest($1::bigint[], $2::text[]) code(id, hash) join staff using (id)
                        where left_at is null returning staff_id""", colleagues, hashes, now, now.plus(VALIDITY), issuer)
                .collectMap(id -> id, id -> codes.get(colleagues.indexOf(id)));
    }

    /** Returns the scene value of a code's QR code. */
    public static String sceneOf(String code) {
        return SCAN + ":0:" + code.replace("-", "");
    }

    /** Returns whether a scene value holds a code. */
    public static boolean isInScene(String scene) {
        return scene.contains(sceneOf(""));
    }

    /**
     * Links a resident's WeChat to the staff member for whom the code was issued. A resident without a name gets theirs.
     *
     * @return the staff member; empty if the code is invalid or the WeChat is linked to another member
     */
    public Mono<StaffMember> redeem(ResidentId resident, String code) {
        return sql.queryFirst(
                        Issued.class,
                        "select * from link_code where hash = $1 and valid_until > $2",
                        hash(code),
                        clock.instant())
                .filterWhen(this::isStillAllowed)
                .flatMap(issued -> sql.queryFirst(
                        StaffMember.class, """
                        with used as (delete from link_code where staff_id = $3
                            and not exists (select from staff where resident_id = $1 and id <> $3) returning hash)
                        update staff set resident_id = $1,
                            link_version = link_version + case when resident_id <> $1 then 1 else 0 end
                        where id = $3 and left_at is null and $2 in (table used)
                        returning""" + StaffRepository.COLUMNS, resident, hash(code), issued.staffId))
                .delayUntil(bound -> sql.execute(
                        "update resident set name = $2 where id = $1 and name = ''", resident, bound.name()))
                .delayUntil(bound -> cache.changed(Part.STAFF));
    }

    /** Since the print, the code's owner may have gained rights, or its issuer may have lost some. */
    private Mono<Boolean> isStillAllowed(Issued issued) {
        return issued.issuerId == null
                ? Mono.just(true)
                : links.ruleFor(issued.issuerId)
                        .flatMap(rule -> staff.find(issued.staffId).map(rule::mayInvite));
    }

    private static String hash(String code) {
        String plain = code.replace("-", "").strip().toUpperCase(Locale.ROOT);
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(plain.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }

    /** Generates eight random capitals and digits that are easy to read out. */
    public String randomCode() {
        return RandomCodes.of(ALPHABET, LENGTH);
    }
}
