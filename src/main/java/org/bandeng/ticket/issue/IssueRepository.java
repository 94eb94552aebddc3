package org.bandeng.ticket.issue;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Queries issues: problems that several people reported. */
@Repository
@RequiredArgsConstructor
public class IssueRepository {

    private static final Duration MAX_AGE = Duration.ofDays(60);
    private static final int MAX_TICKETS = 50;

    private final Sql sql;
    private final TicketRepository tickets;
    private final Clock clock;

    private record Row(long id, long count, long people, long open, Instant from, Instant to, double heat) {}

    /** Returns the issues of the last two months that more than one resident reported or follows, highest heat first. An issue counts only if all its tickets are visible. */
    public Flux<Issue> hottest(TicketVisibility visibility, int limit) {
        return sql.query(
                        Row.class,
                        """
                        with recent as (
                            select t.id, t.issue_id, t.resident_id, t.open, t.opened_at,
                                (($4 or t.place_id = any($5) or t.assignee_id = $6) and %s) is true as visible from ticket t
                            where t.opened_at > $1 and t.issue_id is not null and t.status <> 'withdrawn'),
                        several as (
                            select issue_id, count(*) as reports, min(opened_at) as first, max(opened_at) as latest,
                                count(*) filter (where recent.open) as open
                            from recent group by issue_id
                            having bool_and(visible)
                                and (count(distinct resident_id) > 1 or bool_or(exists (select 1 from ticket_follower f where f.ticket_id = recent.id)))),
                        concerned as (
                            select r.issue_id, r.resident_id, r.opened_at as since from recent r join several s using (issue_id)
                            union all
                            select r.issue_id, f.resident_id, f.joined_at from recent r join several s using (issue_id)
                                join ticket_follower f on f.ticket_id = r.id),
                        heat as (
                            select issue_id, count(distinct resident_id) as people,
                                sum(power(0.5, extract(epoch from ($2 - since)) / 604800)) as heat
                            from concerned group by issue_id)
                        select issue_id as id, reports as count, open, first as from, latest as to, h.people, h.heat::float8 as heat from several s join heat h using (issue_id)
                        order by h.heat desc, s.issue_id desc limit $3""".formatted(visibility.firmCondition("t")),
                        clock.instant().minus(MAX_AGE),
                        clock.instant(),
                        limit,
                        visibility.scope().isEverywhere(),
                        visibility.scope().ids(),
                        visibility.staff())
                .concatMap(this::issue);
    }

    private Mono<Issue> issue(Row row) {
        return tickets.ofIssue(row.id(), Instant.now(clock).minus(MAX_AGE), MAX_TICKETS)
                .collectList()
                .filter(reports -> !reports.isEmpty() && reports.stream().allMatch(PersonalAlarms::maySuggest))
                .map(reports -> new Issue(
                        row.id(), reports, row.count(), row.people(), row.open(), row.from(), row.to(), row.heat()));
    }

    /** Returns the other tickets of the same issue, oldest first. */
    public Flux<Ticket> othersInSameIssue(Ticket ticket) {
        return sql.queryFirst(Long.class, "select coalesce(issue_id, 0) from ticket where id = $1", ticket.id())
                .filter(issue -> issue > 0 && PersonalAlarms.maySuggest(ticket))
                .flatMapMany(issue -> tickets.ofIssue(issue, Instant.now(clock).minus(MAX_AGE), MAX_TICKETS))
                .filter(other -> !other.id().equals(ticket.id()) && PersonalAlarms.maySuggest(other));
    }
}
