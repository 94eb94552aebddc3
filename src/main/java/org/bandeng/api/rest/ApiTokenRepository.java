package org.bandeng.api.rest;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.AccountVisibility;
import org.bandeng.community.StaffId;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the API tokens. A token has 256 random bits, so a fast hash is enough to protect it. */
@Repository
@RequiredArgsConstructor
public class ApiTokenRepository {

    /** Lets a secret scanner recognize a token. */
    private static final String PREFIX = "bandeng_";

    private final Sql sql;
    private final AccountVisibility accounts;
    private final Clock clock;

    /**
     * A token without its secret.
     *
     * @param usedAt to the minute; null if it was never used
     */
    public record ApiToken(
            long id,
            StaffId staff,
            String name,
            Instant createdAt,
            @Nullable Instant usedAt) {}

    /** Makes a token and returns it. It cannot be read again. */
    public Mono<String> create(StaffId account, String name) {
        return Mono.fromSupplier(() -> PREFIX + RandomCodes.hex(32))
                .delayUntil(token -> sql.execute(
                        "insert into api_token (staff_id, name, hash, created_at) values ($1, $2, $3, $4)",
                        account,
                        name,
                        sha256(token),
                        clock.instant()));
    }

    /** Revokes a token and returns it; empty if there is none. */
    public Mono<ApiToken> revoke(long id) {
        return sql.queryFirst(ApiToken.class, "delete from api_token where id = $1 returning *", id);
    }

    public Flux<ApiToken> all() {
        return sql.query(ApiToken.class, "select * from api_token order by id");
    }

    /** Returns who has this token; empty if it is unknown or revoked, or its account is closed. */
    public Mono<Caller> authenticate(String token) {
        return sql.queryFirst(ApiToken.class, """
                with used as (update api_token set used_at = $2
                              where hash = $1 and (used_at is null or used_at < $2::timestamptz - interval '1 minute'))
                select * from api_token where hash = $1""", sha256(token), clock.instant())
                .flatMap(found -> accounts.of(found.staff)
                        .map(visibility -> new Caller(found.id, found.name, found.staff, visibility)));
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
