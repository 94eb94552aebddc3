package org.bandeng.inbox;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scopes;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.web.StaffUser;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** What somebody of the staff may see of tickets and residents: those of their part of the community. */
@Component
public class AccessService {

    private final Scopes scopes;
    private final TicketRepository tickets;
    private final Sql sql;

    AccessService(Scopes scopes, TicketRepository tickets, Sql sql) {
        this.scopes = scopes;
        this.tickets = tickets;
        this.sql = sql;
    }

    /** The tickets that somebody sees. */
    public Mono<TicketVisibility> visibilityOf(StaffUser user) {
        return scopes.of(user.id()).map(scope -> new TicketVisibility(user.id(), scope));
    }

    /** Whether there is such a ticket, and they see it. */
    public Mono<Boolean> seesTicket(StaffUser user, String number) {
        return visibilityOf(user)
                .flatMap(ticketVisibility -> Mono.justOrEmpty(TicketNumber.parse(number))
                        .flatMap(tickets::byNumber)
                        .map(ticketVisibility::covers))
                .defaultIfEmpty(false);
    }

    /** Whether they see a resident: one who lives in their part, or reported or follows something that they see. */
    public Mono<Boolean> seesResident(StaffUser user, ResidentId resident) {
        return visibilityOf(user).flatMap(ticketVisibility -> sees(ticketVisibility, resident));
    }

    /** Whether they see whoever sent a picture, voice or video. What was sent in confidence is shown by its feature alone. */
    public Mono<Boolean> seesMedium(StaffUser user, long medium) {
        return sql.queryFirst(Long.class, """
                select resident_id from media e where id = $1
                and resident_id not in (select id from resident where id = e.resident_id and starts_with(open_id, 'caller-office-') and name = '')
                and not exists (
                    select 1 from message m where m.resident_id = e.resident_id and m.media_id = e.id and m.kind = 'sealed')""", medium)
                .flatMap(resident -> seesResident(user, new ResidentId(resident)))
                .defaultIfEmpty(false);
    }

    /** Those of them that they see, looked up at once. */
    public Mono<Set<ResidentId>> seen(TicketVisibility ticketVisibility, List<ResidentId> residents) {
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

    /** The same for a sight that is known already. */
    public Mono<Boolean> sees(TicketVisibility ticketVisibility, ResidentId resident) {
        return seen(ticketVisibility, List.of(resident)).map(seen -> !seen.isEmpty());
    }

    public Mono<QueueRepository.Reader> reader(StaffUser user) {
        return visibilityOf(user).map(visibility -> new QueueRepository.Reader(visibility, user.isHandler()));
    }

    /** Whether they may see and change a telephone number: dispatchers, and whoever has one of the resident's latest tickets. */
    public Mono<Boolean> mayCall(StaffUser user, ResidentId resident) {
        return user.isDispatcher()
                ? Mono.just(true)
                : tickets.of(resident, 20).any(ticket -> user.id().equals(ticket.assignee()));
    }
}
