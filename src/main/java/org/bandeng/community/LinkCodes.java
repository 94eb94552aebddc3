package org.bandeng.community;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Codes with which staff link their own WeChat. A code works once and expires after a week. Only its hash is stored. */
@Repository
@RequiredArgsConstructor
public class LinkCodes {

    /** How long a code is valid. */
    public static final Duration VALIDITY = Duration.ofDays(7);

    /** Omits characters that are easily confused when read out. */
    private static final String ALPHABET = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";

    private static final int LENGTH = 8;

    private final Sql sql;
    private final DirectoryCache cache;
    private final Clock clock;

    /** Issues a code such as K7FM-9Q2T and invalidates the staff member's previous code. */
    public Mono<String> issue(StaffId staff) {
        String code = randomCode();
        return sql.update(
                        "update staff set invitation = $1, invited_until = $2 where id = $3 and left_at is null",
                        hash(code),
                        clock.instant().plus(VALIDITY),
                        staff)
                .filter(rows -> rows == 1)
                .map(rows -> code.substring(0, LENGTH / 2) + "-" + code.substring(LENGTH / 2));
    }

    /**
     * Links a resident's WeChat to the staff member for whom the code was issued. A resident without a name gets theirs.
     *
     * @return the staff member; empty if the code is invalid or the WeChat is linked to another member
     */
    public Mono<StaffMember> redeem(ResidentId resident, String code) {
        return sql.queryFirst(StaffMember.class, """
                        update staff set resident_id = $1, invitation = null, invited_until = null,
                            link_version = link_version + case when resident_id <> $1 then 1 else 0 end
                        where invitation = $2 and invited_until > $3 and left_at is null
                          and not exists (select 1 from staff other where other.resident_id = $1 and other.id <> staff.id)
                        returning""" + StaffRepository.COLUMNS, resident, hash(code), clock.instant())
                .delayUntil(bound -> sql.execute(
                        "update resident set name = $2 where id = $1 and name = ''", resident, bound.name()))
                .delayUntil(bound -> cache.changed(Part.STAFF));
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
