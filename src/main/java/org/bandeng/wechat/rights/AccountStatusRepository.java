package org.bandeng.wechat.rights;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.wechat.rights.AccountStatus.SubscriptionTemplate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Stores what is known about each account, by its app id. */
@Repository
@RequiredArgsConstructor
class AccountStatusRepository {

    private static final TypeReference<List<SubscriptionTemplate>> TEMPLATES = new TypeReference<>() {};

    /** The sandbox has a new app id at each start, and these must not pile up. */
    private static final Duration KEPT_FOR = Duration.ofDays(90);

    private final Sql sql;
    private final JsonMapper json;
    private final Clock clock;

    /**
     * An account's status as it is stored.
     *
     * @param version grows with each change
     */
    record Stored(String appId, long version, AccountStatus status) {}

    private record Row(
            String appId,
            long version,
            List<String> denied,
            String subscriptions,
            @Nullable Instant checkedAt) {}

    Mono<Stored> find(String appId) {
        return sql.queryFirst(Row.class, """
                        select app_id, version, denied, subscriptions::text as subscriptions, checked_at
                        from account_rights where app_id = $1""", appId)
                .map(row -> new Stored(
                        row.appId,
                        row.version,
                        new AccountStatus(
                                Stream.of(AccountRight.values())
                                        .filter(right -> row.denied.contains(right.code()))
                                        .collect(Collectors.toSet()),
                                json.readValue(row.subscriptions, TEMPLATES),
                                row.checkedAt)));
    }

    Mono<Boolean> hasRealAccount() {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from account_rights where not starts_with(app_id, 'wxsandbox'))");
    }

    Mono<String> lastAcceptedAppId() {
        return sql.queryFirst(String.class, """
                select app_id from account_rights where checked_at is not null and not starts_with(app_id, 'wxsandbox')
                order by checked_at desc limit 1""");
    }

    Mono<Void> save(String appId, AccountStatus status) {
        return sql.execute(
                """
                with forgotten as (delete from account_rights where app_id <> $1 and checked_at < $5)
                insert into account_rights as r (app_id, denied, subscriptions, checked_at) values ($1, $2::text[], $3::jsonb, $4)
                on conflict (app_id) do update set version = r.version + 1, denied = excluded.denied,
                    subscriptions = excluded.subscriptions, checked_at = excluded.checked_at""",
                appId,
                status.denied().stream().map(AccountRight::code).toArray(String[]::new),
                json.writeValueAsString(status.subscriptions()),
                status.checkedAt(),
                clock.instant().minus(KEPT_FOR));
    }

    Mono<Void> deny(String appId, AccountRight right) {
        return sql.execute("""
                insert into account_rights as r (app_id, denied) values ($1, array[$2::text])
                on conflict (app_id) do update
                    set version = r.version + 1, denied = array_append(array_remove(r.denied, $2::text), $2::text)""", appId, right.code());
    }
}
