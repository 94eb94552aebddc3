package org.bandeng.inbox;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.web.StaffUser;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Limits the tickets and residents that a staff member may see to their area of the community. */
@Component
@RequiredArgsConstructor
public class AccessService {

    private final ScopeRepository scopes;
    private final TicketRepository tickets;
    private final Sql sql;

    /** Returns which tickets the user may see. */
    public Mono<TicketVisibility> visibilityOf(StaffUser user) {
        return scopes.of(user.id()).map(scope -> new TicketVisibility(user.id(), scope));
    }

    /** Returns whether the ticket exists and the user may see it. */
    public Mono<Boolean> canSeeTicket(StaffUser user, String number) {
        return visibilityOf(user)
                .flatMap(ticketVisibility -> Mono.justOrEmpty(TicketNumber.parse(number))
                        .flatMap(tickets::byNumber)
                        .map(ticketVisibility::covers))
                .defaultIfEmpty(false);
    }

    /**
     * Returns whether the user may see a resident. The resident must live in the user's area, or have reported or follow a
     * ticket that the user may see.
     */
    public Mono<Boolean> canSeeResident(StaffUser user, ResidentId resident) {
        return visibilityOf(user).flatMap(ticketVisibility -> isResidentVisible(ticketVisibility, resident));
    }

    /**
     * Returns whether the user may see the sender of a picture, voice message or video. Returns false for confidential media,
     * which only their own feature shows.
     */
    public Mono<Boolean> canSeeMedia(StaffUser user, long medium) {
        return sql.queryFirst(Long.class, """
                select resident_id from media e where id = $1
                and resident_id not in (select id from resident where id = e.resident_id and starts_with(open_id, 'caller-office-') and name = '')
                and not exists (
                    select 1 from message m where m.resident_id = e.resident_id and m.media_id = e.id and m.kind = 'sealed')""", medium)
                .flatMap(resident -> canSeeResident(user, new ResidentId(resident)))
                .defaultIfEmpty(false);
    }

    /** Returns those of the residents who are visible, using one query. */
    public Mono<Set<ResidentId>> visibleResidents(TicketVisibility ticketVisibility, List<ResidentId> residents) {
        if (ticketVisibility.scope().isEverywhere() || residents.isEmpty()) {
            return Mono.just(Set.copyOf(residents));
        }
        return sql.query(
                        ResidentId.class,
                        """
                        select r.id from resident r where r.id = any($1) and (r.home_id = any($2)
                            or exists (select 1 from ticket t where t.resident_id = r.id
                                and (t.place_id = any($2) or t.assignee_id = $3))
                            or exists (select 1 from ticket_follower f join ticket t on t.id = f.ticket_id
                                where f.resident_id = r.id and (t.place_id = any($2) or t.assignee_id = $3)))""",
                        residents.stream().map(ResidentId::value).toArray(Long[]::new),
                        ticketVisibility.scope().ids(),
                        ticketVisibility.staff() == null
                                ? 0L
                                : ticketVisibility.staff().value())
                .collect(Collectors.toSet());
    }

    /** Returns whether a resident is visible under an already loaded visibility. */
    public Mono<Boolean> isResidentVisible(TicketVisibility ticketVisibility, ResidentId resident) {
        return visibleResidents(ticketVisibility, List.of(resident)).map(seen -> !seen.isEmpty());
    }

    public Mono<QueueRepository.Reader> reader(StaffUser user) {
        return visibilityOf(user).map(visibility -> new QueueRepository.Reader(visibility, user.isHandler()));
    }

    /**
     * Returns whether the user may see and change a resident's phone number. Dispatchers may, and so may the assignees of the
     * resident's latest tickets.
     */
    public Mono<Boolean> mayCall(StaffUser user, ResidentId resident) {
        return user.isDispatcher()
                ? Mono.just(true)
                : tickets.reportedBy(resident, 20).any(ticket -> user.id().equals(ticket.assignee()));
    }
}
