package org.bandeng.ticket.volunteer;

import java.time.Clock;
import java.time.Instant;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParticipationSource;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Scope;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores volunteers and their assignments. */
@Repository
@RequiredArgsConstructor
public class VolunteerRepository implements PersonalDataStore, ParticipationSource {

    private static final String ASSIGNMENTS =
            "select a.*, coalesce(v.name, '') as name from volunteer_assignment a left join volunteer v using (resident_id) ";

    private final Sql sql;
    private final ResidentRepository residents;
    private final NotificationService notifications;
    private final Clock clock;

    /** Returns the volunteers who live in a scope: new ones first, then those who were asked least. */
    public Flux<Volunteer> all(Scope scope) {
        return sql.query(Volunteer.class, """
                        select * from volunteer v
                        order by confirmed, (select count(*) from volunteer_assignment a where a.resident_id = v.resident_id), resident_id""")
                .collectList()
                .flatMapMany(all -> residents
                        .followersAmong(all.stream().map(Volunteer::residentId).toList(), scope)
                        .collect(Collectors.toSet())
                        .flatMapMany(
                                inScope -> Flux.fromIterable(all).filter(each -> inScope.contains(each.residentId()))));
    }

    public Flux<Volunteer> confirmed(Scope scope) {
        return all(scope).filter(Volunteer::confirmed);
    }

    /** Counts the work for which the volunteers who live in a scope were asked in a period. Those who have left since count too. */
    public Mono<VolunteerCounts> count(Instant from, Instant until, Scope scope) {
        return sql.query(
                        VolunteerAssignment.class,
                        ASSIGNMENTS + "where at >= $1 and at < $2 and status in ('taken', 'done', 'advised')",
                        from,
                        until)
                .collectList()
                .flatMap(all -> scope.isEverywhere()
                        ? Mono.just(all)
                        : residents
                                .followersAmong(
                                        all.stream()
                                                .map(VolunteerAssignment::residentId)
                                                .toList(),
                                        scope)
                                .collect(Collectors.toSet())
                                .map(inScope -> all.stream()
                                        .filter(each -> inScope.contains(each.residentId()))
                                        .toList()))
                .zipWhen(
                        done -> confirmed(scope).count(),
                        (done, listed) -> new VolunteerCounts(
                                listed,
                                done.stream()
                                        .map(VolunteerAssignment::residentId)
                                        .distinct()
                                        .count(),
                                done.size(),
                                done.stream()
                                        .mapToLong(VolunteerAssignment::minutes)
                                        .sum()));
    }

    /** Adds a volunteer, or one more skill. Staff must confirm it. */
    public Mono<Void> offer(ResidentId resident, String name, String skills) {
        return sql.execute("""
                insert into volunteer values ($1, $2, $3, false)
                on conflict (resident_id) do update set skills = right(volunteer.skills || '；' || excluded.skills, 200), confirmed = false""", resident, name, skills);
    }

    public Mono<Void> confirm(ResidentId resident, String name, String skills) {
        return sql.execute(
                "update volunteer set name = $2, skills = $3, confirmed = true where resident_id = $1",
                resident,
                name,
                skills);
    }
    /** Returns whether a resident has offered a skill, confirmed or not. */
    public Mono<Boolean> isOffered(ResidentId resident) {
        return sql.queryFirst(Boolean.class, "select exists (select from volunteer where resident_id = $1)", resident);
    }

    /** Removes a volunteer; empty if the resident was none. */
    public Mono<Volunteer> remove(ResidentId resident) {
        return sql.queryFirst(Volunteer.class, "delete from volunteer where resident_id = $1 returning *", resident);
    }
    /** Returns a volunteer's assignments, latest first. */
    public Flux<VolunteerAssignment> assignmentsOf(ResidentId resident) {
        return sql.query(VolunteerAssignment.class, ASSIGNMENTS + "where resident_id = $1 order by id desc", resident);
    }
    /** Returns who was asked for a ticket. A transaction keeps them locked, so only one can take it. */
    public Flux<VolunteerAssignment> assignmentsOf(TicketNumber ticket) {
        return sql.query(
                VolunteerAssignment.class,
                ASSIGNMENTS + "where ticket_number = $1 order by id for update of a",
                ticket);
    }
    /** Empty if the volunteer was asked for that ticket before. */
    Mono<Long> assign(
            ResidentId resident,
            @Nullable TicketNumber ticket,
            String title,
            VolunteerAssignment.Status status,
            boolean needsPhoto) {
        return sql.queryFirst(Long.class, """
                insert into volunteer_assignment (resident_id, ticket_number, title, status, needs_photo, at)
                values ($1, $2, $3, $4, $5, $6) on conflict do nothing returning id""", resident, ticket, title, status, needsPhoto, clock.instant());
    }

    Mono<Void> update(VolunteerAssignment assignment, VolunteerAssignment.Status status, int minutes) {
        return sql.execute(
                "update volunteer_assignment set status = $2, minutes = greatest(minutes, $3) where id = $1",
                assignment.id(),
                status,
                minutes);
    }

    @Override
    public Flux<Participation> participationOf(ResidentId resident) {
        return sql.query(
                Participation.class,
                "select 'helped' as action, title, '' as path, at from volunteer_assignment where resident_id = $1 and status in ('taken', 'done', 'advised')",
                resident);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return assignmentsOf(new ResidentId(resident))
                .filter(each -> !each.name().isEmpty())
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(each -> Mono.justOrEmpty(each.ticketNumber())
                        .flatMap(ticket -> notifications.eraseName("volunteer-", ticket.value(), each.name())))
                .then(sql.execute(
                        "with gone as (delete from volunteer where resident_id = $1) delete from volunteer_assignment where resident_id = $1",
                        resident));
    }
}
