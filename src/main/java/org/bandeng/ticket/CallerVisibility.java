package org.bandeng.ticket;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Decides whose contact card staff with an area may not read. Anybody can report under a stranger's telephone number, so a ticket
 * opens a caller's card only if it is their first, or if a colleague without an area has entered it.
 */
@Repository
@RequiredArgsConstructor
public class CallerVisibility {

    private final Sql sql;
    private final ScopeRepository scopes;
    private final PhoneContacts contacts;

    /** A visible ticket, with the staff member who entered it. */
    private record Report(
            ResidentId residentId,
            boolean earliest,
            @Nullable StaffId staffId) {}

    /** Returns whether the member may know no more of a resident than their first number. */
    public Mono<Boolean> isHidden(ResidentId resident, TicketVisibility visibility) {
        return hiddenAmong(List.of(resident), visibility).map(hidden -> !hidden.isEmpty());
    }

    /** Returns as much of a resident's card as the member may read. */
    public Mono<ContactDetails> limit(ContactDetails card, ResidentId resident, TicketVisibility visibility) {
        return isHidden(resident, visibility).map(hidden -> hidden ? card.firstNumberOnly() : card);
    }

    /** Like {@link #isHidden}, for several residents. */
    public Mono<Set<ResidentId>> hiddenAmong(List<ResidentId> residents, TicketVisibility visibility) {
        if (visibility.scope().isUnrestricted()) {
            return Mono.just(Set.of());
        }
        return sql.query(
                        Report.class,
                        """
                select distinct t.resident_id, t.id = (select min(id) from ticket where resident_id = t.resident_id) as earliest, e.staff_id
                from ticket t join ticket_event e on e.ticket_id = t.id and e.type = 'open'
                where t.resident_id = any($1::bigint[]) and ($4 or t.place_id = any($2) or t.assignee_id = $3::bigint) and %s""".formatted(visibility.firmCondition("t")),
                        residents,
                        visibility.scope().ids(),
                        visibility.staff(),
                        visibility.scope().isEverywhere())
                .collectList()
                .flatMapMany(this::withoutOpenCard)
                .concatMap(resident -> contacts.find(resident).map(caller -> resident))
                .collect(Collectors.toSet());
    }

    private Flux<ResidentId> withoutOpenCard(List<Report> reports) {
        return Flux.fromIterable(reports)
                .filterWhen(this::opensCard, 1)
                .map(Report::residentId)
                .collect(Collectors.toSet())
                .flatMapIterable(open -> reports.stream()
                        .map(Report::residentId)
                        .distinct()
                        .filter(resident -> !open.contains(resident))
                        .toList());
    }

    private Mono<Boolean> opensCard(Report report) {
        return report.earliest || report.staffId == null
                ? Mono.just(report.earliest)
                : scopes.of(report.staffId).map(Scope::isUnrestricted);
    }
}
