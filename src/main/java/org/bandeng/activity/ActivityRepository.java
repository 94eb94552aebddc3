package org.bandeng.activity;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParticipationSource;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores activities with their sign-ups, shifts and complaints. */
@Repository
@RequiredArgsConstructor
public class ActivityRepository implements PersonalDataStore, ParticipationSource, PlaceListener {

    /** Nobody signs up for an outage, so {@code OutageRepository} reads those. */
    private static final String ALL = "select * from activity where kind <> 'outage' ";

    private final Sql sql;
    private final Clock clock;
    private final OpenActivities<Activity> open = new OpenActivities<>(this::loadOpen);

    public Mono<Activity> find(long id) {
        return sql.queryFirst(Activity.class, ALL + "and id = $1", id);
    }
    /** Locks an activity; empty if it is over. */
    Mono<Activity> lock(long id) {
        return sql.queryFirst(Activity.class, ALL + "and id = $1 and status = 'open' for no key update", id);
    }
    /** Returns the activities of a scope and of the whole community, open ones first. */
    public Flux<Activity> visibleTo(Scope scope) {
        return sql.query(
                Activity.class,
                ALL
                        + "and ($1 or place_id is null or place_id = any($2)) order by status <> 'open', starts_at desc limit 300",
                scope.isEverywhere(),
                scope.ids());
    }
    /** Returns what is not over, the earliest first. */
    public Flux<Activity> open() {
        return open.get();
    }

    private Flux<Activity> loadOpen() {
        return sql.query(Activity.class, ALL + "and status = 'open' order by starts_at, id");
    }

    Mono<Activity> insert(Activity draft, Instant startsAt, Instant endsAt) {
        return sql.queryFirst(
                Activity.class,
                """
                insert into activity (kind, title, description, place_id, venue, starts_at, ends_at, organizer_id, slots, capacities, monthly,
                    topic_id, noise_hours, contractor_id, supervisor_id)
                values (:kind, :title, :description, :place_id, :venue, :starts_at, :ends_at, :organizer_id, :slots, :capacities::int[], :monthly,
                    :topic_id, :noise_hours, :contractor_id, :supervisor_id) returning *""",
                SqlParameters.of(draft).with("starts_at", startsAt).with("ends_at", endsAt));
    }

    Mono<Activity> update(long id, Activity.Status status, Instant endsAt, String note) {
        return sql.queryFirst(
                Activity.class,
                "update activity set status = $2, ends_at = $3, progress = btrim(progress || chr(10) || $4, chr(10)) where id = $1 returning *",
                id,
                status,
                endsAt,
                note);
    }

    Mono<Activity> move(long id, String venue, Instant startsAt, Instant endsAt) {
        return sql.queryFirst(
                Activity.class,
                "update activity set venue = $2, starts_at = $3, ends_at = $4 where id = $1 returning *",
                id,
                venue,
                startsAt,
                endsAt);
    }

    /** Adds a line to the progress without telling anybody. */
    public Mono<Void> addProgress(long id, String note) {
        return sql.execute(
                "update activity set progress = btrim(progress || chr(10) || $2, chr(10)) where id = $1", id, note);
    }

    public Mono<Void> countItems(long id, int in, int out) {
        return sql.execute("update activity set items_in = $2, items_out = $3 where id = $1", id, in, out);
    }
    /** Ends a volunteer's inspections of these works, or of all if the id is 0. Returns whether they had any. */
    public Mono<Boolean> removeSupervisor(ResidentId resident, long id) {
        return sql.update(
                        "update activity set supervisor_id = null where supervisor_id = $1 and $2::bigint in (0, id)",
                        resident,
                        id)
                .map(rows -> rows > 0);
    }

    /** Returns the sign-ups by slot, in the order in which they came. Those beyond the capacity wait. */
    public Flux<SignUp> signUps(long activity) {
        return sql.query(SignUp.class, """
                select s.*, greatest(0, row_number() over (partition by slot order by s.id) - nullif(capacities[slot], 0)) as waiting
                from activity_sign_up s join activity a on a.id = activity_id where a.id = $1 order by slot, s.id""", activity);
    }

    public Flux<SignUp> signUps(long activity, ResidentId resident) {
        return signUps(activity).filter(each -> resident.equals(each.residentId()));
    }

    /** A second note is added to the first, because 再加两件大衣 replaces nothing. */
    Mono<Long> addSignUp(long activity, @Nullable ResidentId resident, String name, int slot, String note) {
        return sql.queryFirst(Long.class, """
                insert into activity_sign_up (activity_id, resident_id, name, slot, note, at)
                values ($1, $2, coalesce((select max(name) from activity_sign_up where activity_id = $1 and resident_id = $2), $3), $4, $5, $6)
                on conflict (resident_id, activity_id, slot, seat) do update
                    set note = concat_ws('；', nullif(activity_sign_up.note, ''), nullif(nullif($5, ''), activity_sign_up.note)) returning id""", activity, resident, name, slot, note, clock.instant());
    }

    /** Adds the missing seats of those whom a resident brings along. They queue behind all earlier sign-ups. */
    Mono<Void> addSeats(SignUp own, int people) {
        return sql.execute("""
                with own as (select seat from activity_sign_up join (select activity_id, resident_id, slot from activity_sign_up where id = $1) given
                             using (activity_id, resident_id, slot))
                insert into activity_sign_up (activity_id, resident_id, name, slot, seat, at)
                select activity_id, resident_id, name, slot, (select max(seat) from own) + more, $3
                from activity_sign_up, generate_series(1, $2::int - (select count(*) from own)::int) more
                where id = $1""", own.id(), people, clock.instant());
    }

    Mono<Void> deleteSignUp(SignUp signUp) {
        return sql.execute("delete from activity_sign_up where id = $1", signUp.id());
    }

    public Mono<Void> rename(long activity, ResidentId resident, String name) {
        return sql.execute("""
                with shifts as (update activity_shift set name = $3 where activity_id = $1 and resident_id = $2)
                update activity_sign_up set name = $3 where activity_id = $1 and resident_id = $2""", activity, resident, name);
    }
    /** Notes that somebody came, and their mark unless it is 0. */
    public Mono<Void> attend(SignUp signUp, int score) {
        return sql.execute(
                "update activity_sign_up set attended = true, score = coalesce(nullif($2, 0), score) where id = $1",
                signUp.id(),
                score);
    }

    Flux<Shift> shifts(long activity, LocalDate from) {
        return sql.query(
                Shift.class, "select * from activity_shift where activity_id = $1 and day >= $2", activity, from);
    }

    public Mono<Shift> lockShift(long id) {
        return sql.queryFirst(Shift.class, "select * from activity_shift where id = $1 for update", id);
    }
    /** Stores who has the day of a shift. */
    public Mono<Shift> save(Shift shift, @Nullable ResidentId resident, String name, Shift.Status status) {
        return sql.queryFirst(Shift.class, """
                insert into activity_shift (activity_id, day, resident_id, name, status) values ($1, $2, $3, $4, $5)
                on conflict (activity_id, day) do update set resident_id = $3, name = $4, status = $5 returning *""", shift.activityId(), shift.day(), resident, name, status);
    }
    /** Links a ticket to works; empty if it was linked to them before. */
    Mono<TicketNumber> link(long activity, TicketNumber ticket) {
        return sql.queryFirst(
                TicketNumber.class,
                "insert into activity_ticket values ($1, $2) on conflict do nothing returning ticket_number",
                activity,
                ticket);
    }

    public Mono<Void> unlink(long activity, long ticketNumber) {
        return sql.execute(
                "delete from activity_ticket where activity_id = $1 and ticket_number = $2", activity, ticketNumber);
    }

    public Flux<TicketNumber> tickets(long activity) {
        return sql.query(
                TicketNumber.class,
                "select ticket_number from activity_ticket where activity_id = $1 order by 1",
                activity);
    }

    public Flux<Activity> ofTicket(TicketNumber ticket) {
        return sql.query(
                Activity.class,
                "select a.* from activity a join activity_ticket on id = activity_id where ticket_number = $1",
                ticket);
    }

    @Override
    public Flux<Participation> participationOf(ResidentId resident) {
        return sql.query(Participation.class, """
                select case when attended then 'attendee' else 'signed-up' end as action, btrim(title || ' ' || slots[slot]) as title, '' as path, at
                from activity_sign_up join activity a on a.id = activity_id where resident_id = $1 and seat = 1 and kind <> 'outage'""", resident);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return sql.execute("""
                with shifts as (update activity_shift set resident_id = null, name = '', status = 'vacant' where resident_id = $1),
                works as (update activity set supervisor_id = null where supervisor_id = $1)
                delete from activity_sign_up where resident_id = $1""", resident);
    }

    @Override
    public Mono<Void> expire(Instant before) {
        return sql.execute("""
                with shifts as (delete from activity_shift where day < $1)
                update activity_sign_up set name = '', note = '' where name <> '' and at < $1
                    and activity_id in (select id from activity where status <> 'open')""", before);
    }

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return sql.execute(
                "update activity set place_id = new_id from" + Moves.TABLE + "where place_id = old_id",
                moves.merges().parameters());
    }
}
