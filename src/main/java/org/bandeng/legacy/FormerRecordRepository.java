package org.bandeng.legacy;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The archive of what the first release stored and today's tables have no column for. See docs/reference/update-from-0.1.0.md. */
@Repository
@RequiredArgsConstructor
class FormerRecordRepository implements PersonalDataStore {

    private final Sql sql;
    private final Clock clock;

    /**
     * Something that the watchers of works were asked to look at.
     *
     * @param category the category of the ticket that a problem becomes
     */
    record Check(String what, String category) {}

    /** Returns the check; empty unless the resident watches these works. */
    Mono<Check> checkFor(ResidentId watcher, long activity, int position) {
        return sql.queryFirst(Check.class, """
                select data ->> 'what' as what, data ->> 'category' as category from former_record
                where kind = 'works-check' and subject_id = $2 and (data ->> 'position')::int = $3
                    and exists (select from former_record where kind = 'works-watcher' and subject_id = $2 and resident_id = $1)""", watcher, activity, position);
    }

    /** A check that the watchers have not been asked about. */
    record DueCheck(int position, String what) {}

    Flux<ResidentId> watchers(long activity) {
        return sql.query(
                ResidentId.class,
                "select resident_id from former_record where kind = 'works-watcher' and subject_id = $1",
                activity);
    }

    /** Adds a check, with the category of the earlier ones. */
    Mono<Void> addCheck(long activity, LocalDate day, String what) {
        return sql.execute("""
                insert into former_record (kind, subject_id, at, data)
                select 'works-check', $1, $4, jsonb_build_object('position', coalesce(max((data ->> 'position')::int), 0) + 1,
                    'what', $3::text, 'category', coalesce(max(data ->> 'category'), ''), 'due', $2::date)
                from former_record where kind = 'works-check' and subject_id = $1""", activity, day, what, clock.instant());
    }

    /** Returns the checks that are due on that day or earlier, each only once. */
    Flux<DueCheck> takeChecks(long activity, LocalDate day) {
        return sql.query(DueCheck.class, """
                update former_record set data = data - 'due' where kind = 'works-check' and subject_id = $1 and (data ->> 'due')::date <= $2
                returning (data ->> 'position')::int as position, data ->> 'what' as what""", activity, day);
    }

    Mono<LocalDate> nextCheckDay(long activity) {
        return sql.queryFirst(String.class, """
                select data ->> 'due' from former_record
                where kind = 'works-check' and subject_id = $1 and data ->> 'due' is not null order by 1""", activity).map(LocalDate::parse);
    }

    /** Stores a finding; returns false if the watcher has said the same before. */
    Mono<Boolean> addFinding(ResidentId watcher, long activity, int position, boolean good) {
        return sql.update("""
                insert into former_record (kind, subject_id, resident_id, at, data)
                select 'works-finding', $2, $1, $5, finding from jsonb_build_object('position', $3::int, 'good', $4::boolean) finding
                where not exists (select from former_record
                    where kind = 'works-finding' and subject_id = $2 and resident_id = $1 and data @> finding)""", watcher, activity, position, good, clock.instant())
                .map(rows -> rows > 0);
    }

    /** Returns whether the resident was a watcher. The activity 0 stands for all works. */
    Mono<Boolean> removeWatcher(ResidentId watcher, long activity) {
        return sql.update(
                        "delete from former_record where kind = 'works-watcher' and resident_id = $1 and $2::bigint in (0, subject_id)",
                        watcher,
                        activity)
                .map(rows -> rows > 0);
    }

    @Override
    public Mono<Void> erase(long residentId) {
        return sql.execute("delete from former_record where resident_id = $1", residentId);
    }

    /** A paper vote names a home, but no resident. */
    @Override
    public Mono<Void> expire(Instant before) {
        return sql.execute(
                "delete from former_record where at < $1 and (resident_id is not null or data ->> 'voter' is not null)",
                before);
    }
}
