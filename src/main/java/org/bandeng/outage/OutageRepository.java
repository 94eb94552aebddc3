package org.bandeng.outage;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.OpenActivities;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.Utility;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores outages as activities. Whoever the bot has told of one is stored as a sign-up, and is erased like one. */
@Repository
@RequiredArgsConstructor
public class OutageRepository implements OutageSource, PlaceListener {

    private static final String ALL = "select * from activity where kind = 'outage' ";

    private final Sql sql;
    private final OrganisationRepository organisations;
    private final Clock clock;
    private final OpenActivities<Outage> open =
            new OpenActivities<>(() -> query(ALL + "and status = 'open' order by starts_at, id"));

    /** A resident whom the bot has told of an outage, with the latest time. */
    public record Enquirer(ResidentId resident, Instant at) {}

    private record Row(
            long id,
            Activity.Status status,
            Utility utility,
            List<Long> placeIds,
            String venue,
            Instant startsAt,
            Instant endsAt,
            String description,
            String progress,
            @Nullable StaffId organizerId) {

        Outage toOutage(String sender) {
            List<PlaceId> places = placeIds.stream().map(PlaceId::new).toList();
            return new Outage(
                    id,
                    status,
                    venue,
                    progress,
                    new Outage.Terms(utility, places, startsAt, endsAt, description),
                    sender);
        }
    }

    public Mono<Outage> find(long id) {
        return query(ALL + "and id = $1", id).singleOrEmpty();
    }

    Mono<Outage> lock(long id) {
        return query(ALL + "and id = $1 for no key update", id).singleOrEmpty();
    }

    /** Makes changes wait for each other until the transaction ends, because what is said of one outage depends on the others. */
    Mono<Void> lockAll() {
        return sql.execute("select pg_advisory_xact_lock(hashtext('outage'))");
    }

    Flux<Outage> endingAfter(Utility utility, Instant time) {
        return query(ALL + "and utility = $1 and ends_at > $2 order by starts_at, id", utility, time);
    }

    @Override
    public Flux<Outage> current() {
        return open.get().filter(outage -> outage.terms().endsAt().isAfter(clock.instant()));
    }

    /** Returns the latest outages, open ones first. */
    public Flux<Outage> latest() {
        return query(ALL + "order by status <> 'open', starts_at desc, id desc limit 100");
    }

    Mono<Outage> insert(Outage.Terms terms, String title, String venue, @Nullable StaffId organizer) {
        return query(
                        """
                        insert into activity (kind, utility, title, place_ids, place_id, venue, starts_at, ends_at, description, organizer_id)
                        values ('outage', $1, $2, $3::bigint[], ($3::bigint[])[1], $4, $5, $6, $7, $8) returning *""",
                        terms.utility(),
                        title,
                        terms.places(),
                        venue,
                        terms.startsAt(),
                        terms.endsAt(),
                        terms.description(),
                        organizer)
                .single();
    }

    /** @param note a line for the progress */
    Mono<Outage> update(long id, Activity.Status status, Outage.Terms terms, String venue, String note) {
        return query(
                        """
                        update activity set status = $2, place_ids = $3::bigint[], place_id = ($3::bigint[])[1], venue = $4, starts_at = $5,
                            ends_at = $6, description = $7, progress = btrim(progress || chr(10) || $8, chr(10))
                        where id = $1 returning *""",
                        id,
                        status,
                        terms.places(),
                        venue,
                        terms.startsAt(),
                        terms.endsAt(),
                        terms.description(),
                        note)
                .single();
    }

    private Flux<Outage> query(String statement, @Nullable Object... parameters) {
        return sql.query(Row.class, statement, parameters)
                .concatMap(row -> organisations.senderOf(row.organizerId).map(row::toOutage));
    }

    @Override
    public Mono<Void> addEnquirer(long id, ResidentId resident) {
        return sql.execute("""
                insert into activity_sign_up (activity_id, resident_id, name, at) values ($1, $2, '', $3)
                on conflict (resident_id, activity_id, slot, seat) do update set at = $3""", id, resident, clock.instant());
    }

    public Flux<Enquirer> enquirers(long id) {
        return sql.query(Enquirer.class, "select resident_id, at from activity_sign_up where activity_id = $1", id);
    }

    @Override
    public Mono<Boolean> hasEnquiredDuring(Outage outage, ResidentId resident) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from activity_sign_up where activity_id = $1 and resident_id = $2 and at >= $3)",
                outage.id(),
                resident,
                outage.terms().startsAt());
    }

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return sql.execute(
                "update activity set" + Moves.ofArray("place_ids"),
                moves.merges().parameters());
    }
}
