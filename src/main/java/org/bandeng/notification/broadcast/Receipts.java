package org.bandeng.notification.broadcast;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Scope;
import org.bandeng.data.Sql;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Follows the notices about one numbered subject. Their names are written into the statements, because only then does PostgreSQL
 * use a partial index. So they must be constants.
 */
@Repository
@RequiredArgsConstructor
public class Receipts {

    private final Sql sql;

    /** Returns the followers who live in an area. The whole community includes those whose address is unknown. */
    public Flux<ResidentId> followersIn(Scope area) {
        return sql.query(
                ResidentId.class,
                "select id from resident where followed and not moved_away and ($1 or home_id = any($2)) and "
                        + ResidentRepository.IN_WECHAT,
                area.isEverywhere(),
                area.ids());
    }

    /** Returns those of some followers who live in an area. */
    public Flux<ResidentId> followersIn(Scope area, List<ResidentId> among) {
        return followers("home_id = any($2)", among, area);
    }

    /** Returns those of some followers who have no address in an area. */
    public Flux<ResidentId> followersOutside(Scope area, List<ResidentId> among) {
        return followers("(home_id = any($2)) is not true", among, area);
    }

    private Flux<ResidentId> followers(String home, List<ResidentId> among, Scope area) {
        return sql.query(
                ResidentId.class,
                "select id from resident where id = any($1::bigint[]) and followed and not moved_away and %s and %s"
                        .formatted(home, ResidentRepository.IN_WECHAT),
                among,
                area.ids());
    }

    /** Returns the notices about some subjects, the oldest first. */
    public Flux<Receipt> of(List<String> notices, List<Long> numbers) {
        return sql.query(
                Receipt.class,
                """
                select m.resident_id, m.notice, (m.facts ->> 'number')::bigint as number,
                    string_to_array(coalesce(m.facts ->> '%s', ''), ',')::bigint[] as mentions, %s as at,
                    case when d.status in ('pending', 'held') then 'waiting' else coalesce(d.status, 'dropped') end as state
                from message m left join delivery d on d.message_id = m.id
                where m.notice in ('%s') and m.facts ->> 'number' = any($1) order by m.id""".formatted(Receipt.MENTIONS, Outbox.ARRIVED_AT, String.join("', '", notices)),
                numbers);
    }

    /**
     * Drops the notices that have not gone out, because they are no longer true.
     *
     * @param residents whose; null for everybody's
     */
    public Mono<Void> withdraw(List<String> notices, long number, @Nullable List<ResidentId> residents) {
        return sql.execute(
                """
                with dropped as (delete from delivery d using message m
                    where d.status in ('pending', 'held') and m.id = d.message_id and ($2 or m.resident_id = any($3::bigint[]))
                        and m.notice in ('%s') and m.facts ->> 'number' = $1 returning m.id)
                update message set kind = 'sealed', question = null, question_until = null
                where id in (select id from dropped)""".formatted(String.join("', '", notices)),
                String.valueOf(number),
                residents == null,
                residents == null ? List.of() : residents);
    }
}
