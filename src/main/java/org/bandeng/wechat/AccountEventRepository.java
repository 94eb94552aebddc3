package org.bandeng.wechat;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores WeChat's events about the account itself, such as its verification and mass messages. */
@Repository
@RequiredArgsConstructor
public class AccountEventRepository {

    private final Sql sql;

    /**
     * An event about the account.
     *
     * @param kind WeChat's name for the event
     */
    public record AccountEvent(String kind, String detail, Instant at) {}

    /** Returns the most recent events, latest first. */
    public Flux<AccountEvent> latest(int limit) {
        return sql.query(
                AccountEvent.class, "select kind, detail, at from account_event order by id desc limit $1", limit);
    }

    public Mono<Void> store(String key, AccountEvent event) {
        return sql.execute("""
                        insert into account_event (dedup_key, kind, detail, at) values ($1, $2, $3, $4)
                        on conflict (dedup_key) do nothing""", key, event.kind(), event.detail(), event.at());
    }
}
