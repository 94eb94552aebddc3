package org.bandeng.community;

import io.r2dbc.spi.Readable;
import java.time.Clock;
import java.time.Instant;
import org.bandeng.data.Sql;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** All residents who ever wrote or followed. */
@Repository
public class ResidentRepository {

    /** What {@link #resident(Readable)} reads. */
    public static final String COLUMNS =
            " id, open_id, account, followed, home_id, home_room, with_staff_since, erased_at is not null as erased ";

    /** Which residents can be written to at all: those who have WeChat and are not forgotten. */
    public static final String IN_WECHAT = "erased_at is null and open_id not like 'caller-%'";

    /** For who cannot know the last token: always the next one. */
    public static final long NEXT_FENCE = 0;

    /**
     * Finds or adds the resident and locks the row until the transaction ends; no row if a later turn has already been here. Whoever
     * does something that only a follower can is kept, whatever was to be erased.
     */
    public static final String TAKE_TURN = """
            insert into resident (open_id, account, followed, turn_fence, last_message_at)
            values (:openId, :account, :follows, :fence, :now)
            on conflict (open_id) do update
                set turn_fence = greatest(excluded.turn_fence, resident.turn_fence + 1), last_message_at = excluded.last_message_at,
                    account = coalesce(nullif(excluded.account, ''), resident.account),
                    followed = resident.followed or excluded.followed,
                    erase_at = case when excluded.followed then null else resident.erase_at end
                where excluded.turn_fence = 0 or resident.turn_fence < excluded.turn_fence""";

    private final DatabaseClient database;
    private final Clock clock;
    private final Sql sql;

    ResidentRepository(DatabaseClient database, Clock clock, Sql sql) {
        this.database = database;
        this.clock = clock;
        this.sql = sql;
    }

    /**
     * The resident, known or new, with the row locked until the transaction ends.
     *
     * @param fence the turn's fencing token; empty if a later turn has already been here, so that this one must not act
     */
    public Mono<Resident> takeTurn(OpenId openId, String account, long fence) {
        return database.sql(TAKE_TURN + " returning" + COLUMNS)
                .bind("openId", openId.value())
                .bind("account", account)
                .bind("fence", fence)
                .bind("follows", false)
                .bind("now", Instant.now(clock))
                .map(ResidentRepository::resident)
                .one();
    }

    public Mono<Resident> find(ResidentId id) {
        return database.sql("select" + COLUMNS + "from resident where id = :id")
                .bind("id", id.value())
                .map(ResidentRepository::resident)
                .one();
    }

    /** The resident with that openid, if they ever wrote or followed. */
    public Mono<Resident> named(OpenId openId) {
        return database.sql("select" + COLUMNS + "from resident where open_id = :openId")
                .bind("openId", openId.value())
                .map(ResidentRepository::resident)
                .one();
    }

    /**
     * Locks the resident's row until the transaction ends. Whatever changes something of a resident's begins with it, as turns
     * do, so that two never wait for each other.
     */
    public Mono<Void> lock(ResidentId id) {
        return database.sql("select 1 from resident where id = :id for no key update")
                .bind("id", id.value())
                .then();
    }

    /** Locks the row if nobody else has; empty if somebody has, who is at work for this resident now. */
    public Mono<ResidentId> tryLock(ResidentId id) {
        return database.sql("select id from resident where id = :id for no key update skip locked")
                .bind("id", id.value())
                .mapValue(Long.class)
                .one()
                .map(ResidentId::new);
    }

    /** From now on a person answers. */
    public Mono<Void> handOver(ResidentId id) {
        return database.sql("update resident set with_staff_since = coalesce(with_staff_since, :now) where id = :id")
                .bind("now", Instant.now(clock))
                .bind("id", id.value())
                .then();
    }

    /** From now on the bot answers; false if it did already. */
    public Mono<Boolean> handBack(ResidentId id) {
        return database.sql(
                        "update resident set with_staff_since = null where id = :id and with_staff_since is not null")
                .bind("id", id.value())
                .fetch()
                .rowsUpdated()
                .map(rows -> rows > 0);
    }

    /** Notes where the resident lives. */
    public Mono<Void> livesAt(ResidentId id, PlaceId home, String room) {
        return database.sql("update resident set home_id = :home, home_room = :room where id = :id")
                .bind("home", home.value())
                .bind("room", room)
                .bind("id", id.value())
                .then();
    }

    /** From that moment on what is held about the resident is to be deleted, unless they come back before. */
    public Mono<Void> eraseFrom(ResidentId id, Instant when) {
        return database.sql("update resident set erase_at = :when where id = :id and erased_at is null")
                .bind("when", when)
                .bind("id", id.value())
                .then();
    }

    /** Notes that the resident no longer follows the account and cannot be written to. */
    public Mono<Void> unfollowed(ResidentId id) {
        return database.sql("update resident set followed = false where id = :id")
                .bind("id", id.value())
                .then();
    }

    /** The resident of a row with the {@link #COLUMNS}. */
    public static Resident resident(Readable row) {
        Long home = row.get("home_id", Long.class);
        return new Resident(
                new ResidentId(row.get("id", Long.class)),
                new OpenId(row.get("open_id", String.class)),
                row.get("account", String.class),
                row.get("followed", Boolean.class),
                home == null ? null : new PlaceId(home),
                row.get("home_room", String.class),
                row.get("with_staff_since", Instant.class),
                Boolean.TRUE.equals(row.get("erased", Boolean.class)));
    }

    /** Returns up to 20 residents whose time of erasure has come. */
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

    /** Leaves a row without a person, to which tickets still refer. */
    public Mono<Void> anonymize(ResidentId id) {
        return sql.execute("""
                with unlinked as (update staff set resident_id = null where resident_id = $1)
                update resident set open_id = 'erased-' || id, account = '', followed = false, with_staff_since = null, last_message_at = null,
                    home_id = null, home_room = '', name = '', phone = null, phone_hash = null, erase_at = null, erased_at = $2 where id = $1""", id, clock.instant());
    }
}
