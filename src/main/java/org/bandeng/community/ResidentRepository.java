package org.bandeng.community;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.data.Write;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores all residents who ever sent a message or followed the account. */
@Repository
@RequiredArgsConstructor
public class ResidentRepository {

    /** The columns of a {@link Resident}. */
    public static final String COLUMNS =
            " id, open_id, account, followed, home_id, home_room, with_staff_since, erased_at is not null as is_erased, writes_english, moved_away ";

    /** SQL condition for residents who can receive messages: they have WeChat or 企业微信, and are not erased. */
    public static final String IN_WECHAT =
            "erased_at is null and (open_id not like 'caller-%' or starts_with(open_id, '" + OpenId.STAND_IN + "'))";

    /** Requests the next fencing token, for callers that cannot know the last one. */
    public static final long NEXT_FENCE = 0;

    /**
     * How a turn updates a known resident, for an upsert. Messages can overtake each other, so the latest by WeChat's time decides
     * whether the resident follows. Within one second, the last to arrive does.
     */
    public static final String AFTER_TURN = """
            turn_fence = greatest(excluded.turn_fence, resident.turn_fence + (excluded.turn_fence = 0)::int),
            last_message_at = excluded.last_message_at, account = coalesce(nullif(excluded.account, ''), resident.account),
            followed = case when excluded.followed_as_of >= coalesce(resident.followed_as_of, '-infinity')
                            then excluded.followed else resident.followed end,
            erase_at = case when excluded.followed and excluded.followed_as_of >= coalesce(resident.followed_as_of, '-infinity')
                            then null else resident.erase_at end,
            followed_as_of = greatest(excluded.followed_as_of, resident.followed_as_of)""";

    private static final Write<Handover> HAND_OVER = Write.change(
            Handover.class,
            "update resident set with_staff_since = coalesce(with_staff_since, at), passed_on = false from given where id = given.resident");

    private static final Write<Handover> PASS_ON = Write.change(Handover.class, """
            update resident r set with_staff_since = at, passed_on = not exists (select 1 from staff where resident_id = r.id)
            from given where id = given.resident and with_staff_since is null""");

    private final Clock clock;
    private final Sql sql;

    /**
     * Finds or adds the resident and locks the row until the transaction ends.
     *
     * @param fence the turn's fencing token
     * @return empty if a later turn has already run; this turn must then do nothing
     */
    public Mono<Resident> lockForTurn(OpenId openId, String account, long fence) {
        return sql.queryFirst(
                Resident.class, """
                insert into resident (open_id, account, followed, turn_fence, last_message_at) values ($1, $2, false, $3, $4)
                on conflict (open_id) do update set %s
                where excluded.turn_fence = 0 or resident.turn_fence <= excluded.turn_fence
                returning %s""".formatted(AFTER_TURN, COLUMNS), openId, account, fence, clock.instant());
    }

    public Mono<Resident> find(ResidentId id) {
        return sql.queryFirst(Resident.class, "select" + COLUMNS + "from resident where id = $1", id);
    }

    /** Finds a resident by openid; empty if they never sent a message or followed. */
    public Mono<Resident> findByOpenId(OpenId openId) {
        return sql.queryFirst(Resident.class, "select" + COLUMNS + "from resident where open_id = $1", openId);
    }

    /**
     * Locks the resident's row until the transaction ends. To prevent deadlocks, every change to a resident's data takes this
     * lock first, as turns do.
     */
    public Mono<Void> lock(ResidentId id) {
        return sql.execute("select 1 from resident where id = $1 for no key update", id);
    }

    /** Locks the resident's row without waiting; empty if another transaction holds the lock. */
    public Mono<ResidentId> tryLock(ResidentId id) {
        return sql.queryFirst(
                ResidentId.class, "select id from resident where id = $1 for no key update skip locked", id);
    }

    /** Returns the followers who live within a place; null is the whole community. */
    public Flux<ResidentId> followersWithin(Area area) {
        return sql.query(ResidentId.class, """
                select id from resident
                where followed and not moved_away and erased_at is null
                    and ($1 or home_id in (select places_within(one) from unnest($2::bigint[]) one))""", area.isEverywhere(), area.places());
    }

    /** Returns those of the given residents who follow the account and live in a scope. */
    public Flux<ResidentId> followersAmong(List<ResidentId> residents, Scope scope) {
        return sql.query(
                ResidentId.class,
                "select id from resident where id = any($1::bigint[]) and followed and not moved_away and ($2 or home_id = any($3))",
                residents,
                scope.isEverywhere(),
                scope.ids());
    }

    /** Returns those of the given residents who have left the community. */
    public Flux<ResidentId> movedAwayAmong(List<ResidentId> residents) {
        return sql.query(
                ResidentId.class, "select id from resident where id = any($1::bigint[]) and moved_away", residents);
    }

    /** Returns the residents whose conversation has been handed over to staff. */
    public Flux<ResidentId> findWithStaff() {
        return sql.query(ResidentId.class, "select id from resident where with_staff_since is not null");
    }

    /** Returns those of the given residents whose data has not been erased. */
    public Flux<ResidentId> withoutErased(List<ResidentId> residents) {
        return sql.query(
                ResidentId.class,
                "select id from resident where id = any($1::bigint[]) and erased_at is null",
                residents);
    }

    /** Hands the conversation over to staff. */
    public Mono<Void> handOver(ResidentId id) {
        return handOver(id, clock.instant());
    }

    /** Hands over a conversation that has been waiting since an earlier time. */
    public Mono<Void> handOver(ResidentId id, Instant since) {
        return sql.write(HAND_OVER, new Handover(id, since));
    }

    /** Leaves words to staff that the bot could not place, unless staff have the conversation anyway. A colleague's words count as a handover. */
    public Mono<Void> passOn(ResidentId id) {
        return sql.write(PASS_ON, new Handover(id, clock.instant()));
    }

    /** Records that staff are done with the conversation up to a message. */
    public Mono<Void> markDone(ResidentId id, long message) {
        return sql.execute("update resident set done_until = $2 where id = $1", id, message);
    }

    private record Handover(ResidentId resident, Instant at) {}

    /** Hands the conversation back to the bot. Returns false if the bot already had it. */
    public Mono<Boolean> handBack(ResidentId id) {
        return sql.update(
                        "update resident set with_staff_since = null where id = $1 and with_staff_since is not null",
                        id)
                .map(rows -> rows > 0);
    }

    /** Hands the conversation back to the bot, unless staff already had it before the given time. */
    public Mono<Void> handBackIfHandedOverSince(ResidentId id, Instant since) {
        return sql.execute(
                "update resident set with_staff_since = null where id = $1 and with_staff_since >= $2", id, since);
    }

    public Mono<Void> updateLanguage(ResidentId id, boolean writesEnglish) {
        return sql.execute("update resident set writes_english = $2 where id = $1", id, writesEnglish);
    }

    /** Stores the resident's home address. Whoever had moved away is back. */
    public Mono<Void> updateHome(ResidentId id, PlaceId home, String room) {
        return sql.execute(
                "update resident set home_id = $1, home_room = $2, moved_away = false where id = $3", home, room, id);
    }

    Mono<Void> markMovedAway(ResidentId id) {
        return sql.execute("update resident set home_id = null, home_room = '', moved_away = true where id = $1", id);
    }

    /** Schedules the erasure of the resident's data. It is cancelled if the resident returns earlier. */
    public Mono<Void> scheduleErasure(ResidentId id, Instant when) {
        return sql.execute("update resident set erase_at = $1 where id = $2 and erased_at is null", when, id);
    }

    /** Schedules the erasure only for a resident who does not follow the account. Returns false for one who does. */
    public Mono<Boolean> scheduleErasureUnlessFollowing(ResidentId id, Instant when) {
        return sql.update(
                        "update resident set erase_at = $1 where id = $2 and erased_at is null and not followed",
                        when,
                        id)
                .map(rows -> rows > 0);
    }

    /** Records that the resident has unfollowed the account and cannot receive messages. */
    public Mono<Void> markUnfollowed(ResidentId id) {
        return sql.execute("update resident set followed = false where id = $1", id);
    }

    /** Returns up to 20 residents who are due for erasure. */
    public Flux<ResidentId> dueForErasure() {
        return sql.query(
                ResidentId.class,
                "select id from resident where erase_at <= $1 order by erase_at limit 20",
                clock.instant());
    }

    /** Locks a resident for erasure; empty if they came back at the last moment. */
    public Mono<ResidentId> lockIfDue(ResidentId id) {
        return sql.queryFirst(
                ResidentId.class,
                "select id from resident where id = $1 and erase_at <= $2 for update",
                id,
                clock.instant());
    }

    /** Removes the personal data but keeps the row, because tickets refer to it. */
    public Mono<Void> anonymize(ResidentId id) {
        return sql.execute("""
                with unlinked as (update staff set resident_id = null where resident_id = $1)
                update resident set open_id = 'erased-' || id, account = '', followed = false, with_staff_since = null, last_message_at = null, followed_as_of = null,
                    home_id = null, home_room = '', writes_english = false, moved_away = false, name = '', phone = null, phone_hash = null, erase_at = null, erased_at = $2 where id = $1""", id, clock.instant());
    }
}
