package org.bandeng.reporting;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.activity.ActivityStatistics;
import org.bandeng.community.Scope;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.issue.TicketSubjects;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.TicketStatistics;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.topic.TopicStatistics;
import org.bandeng.visit.VisitRepository;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Makes the work report of a period from what one staff member may see. */
@Service
@RequiredArgsConstructor
public class WorkReportService {

    /** After this day, most of a newly loaded sample month lies in the running month. */
    private static final int MID_MONTH = 15;

    private final AccessService access;
    private final TicketStatistics statistics;
    private final FiguresService figures;
    private final TicketSubjects subjects;
    private final TopicStatistics topics;
    private final ActivityStatistics activities;
    private final VolunteerRepository volunteers;
    private final VisitRepository visits;
    private final CaseFinder cases;
    private final OfficeSettings community;
    private final MessageSource messages;
    private final Clock clock;

    /**
     * Returns the report.
     *
     * @param without tickets that must not become cases
     */
    public Mono<WorkReport> make(StaffUser user, ReportPeriod period, Set<TicketNumber> without, Locale locale) {
        return access.visibilityOf(user)
                .flatMap(visibility -> reportTickets(period, visibility.scope())
                        .flatMap(tickets -> data(user, visibility, period, tickets, without, locale)))
                // Aggregating a district's month is too slow for the event loop.
                .publishOn(Schedulers.boundedElastic())
                .map(data -> new ReportComposer(data, new ReportWording(messages, locale)).compose());
    }

    /** Returns the last complete period, or the running one if the user sees no ticket in that. */
    public Mono<ReportPeriod> usualPeriod(StaffUser user, ReportPeriod running) {
        if (community.hasSampleMonth()
                && running.unit() == ReportPeriod.Unit.MONTH
                && LocalDate.now(clock).getDayOfMonth() > MID_MONTH) {
            return Mono.just(running);
        }
        // An office writes its summary of the year before the year has ended.
        if (running.unit() == ReportPeriod.Unit.YEAR && LocalDate.now(clock).getMonth() == Month.DECEMBER) {
            return Mono.just(running);
        }
        ReportPeriod last = running.previous();
        return access.visibilityOf(user)
                .flatMap(visibility -> figures.select(visibility.scope(), FigureQuery.ofReport(last.days())))
                .flatMap(selection -> statistics.totals(selection, Set.of(Figure.OPENED, Figure.FINISHED)))
                .map(totals -> totals.count(Figure.OPENED, Figure.FINISHED) > 0 ? last : running);
    }

    private Mono<ReportData> data(
            StaffUser user,
            TicketVisibility visibility,
            ReportPeriod period,
            ReportTickets tickets,
            Set<TicketNumber> without,
            Locale locale) {
        ZoneId zone = clock.getZone();
        Scope scope = visibility.scope();
        FigureQuery query = FigureQuery.ofReport(period.days());
        Instant from = period.days().from(zone);
        Instant until = period.days().until(zone);
        return Mono.zip(
                        figures.figures(scope, query, period.comparedWith(LocalDate.now(clock))),
                        figures.marks(scope, query),
                        topics.underWay(from, until, scope).collectList(),
                        // A recipient's address is encrypted, so no area can be matched with it.
                        visits.count(period.first(), period.last(), scope.isUnrestricted() ? null : user.id()),
                        cases.among(tickets.possibleCases(), without, user),
                        activities
                                .heldIn(from, until, scope)
                                .collectList()
                                .zipWith(volunteers.count(from, until, scope), NeighbourlyWork::new),
                        subjects.between(from, until))
                .map(parts -> new ReportData(
                        name(locale),
                        period,
                        ZonedDateTime.now(clock),
                        scope,
                        tickets,
                        parts.getT7(),
                        parts.getT1(),
                        parts.getT2(),
                        parts.getT3(),
                        parts.getT6(),
                        parts.getT4(),
                        parts.getT5()));
    }

    /** The name stands in the title and under the report, so no copy of an invented one passes as real. */
    private String name(Locale locale) {
        return community.hasSampleMonth()
                ? messages.getMessage("sample.community", new Object[] {community.name()}, locale)
                : community.name();
    }

    private Mono<ReportTickets> reportTickets(ReportPeriod period, Scope scope) {
        return figures.select(scope, FigureQuery.ofReport(period.days()))
                .flatMap(selection -> statistics
                        .tickets(selection, Figure.OPENED)
                        .collectList()
                        .zipWith(
                                statistics.tickets(selection, Figure.FINISHED).collectList(),
                                (opened, finished) -> new ReportTickets(
                                        opened, finished, selection.withheld(), selection.directory())));
    }
}
