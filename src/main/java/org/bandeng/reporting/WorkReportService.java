package org.bandeng.reporting;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.activity.ActivityStatistics;
import org.bandeng.community.Scope;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.inbox.AccessService;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.issue.TicketSubjects;
import org.bandeng.ticket.search.Dimension;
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

    private static final int QUARTERS = 4;

    private final AccessService access;
    private final TicketStatistics statistics;
    private final FiguresService figures;
    private final ComparisonService comparisons;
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
     * @param only the community, company and estate that it is narrowed to, which the reader has checked
     * @param without tickets that must not become cases
     */
    public Mono<WorkReport> make(
            StaffUser user,
            Jurisdiction reader,
            ReportPeriod period,
            Map<Dimension, List<String>> only,
            Set<TicketNumber> without,
            Locale locale) {
        ReportSubject subject = new ReportSubject(
                reader, FigureQuery.ofReport(period.days()).withOnly(only), user.id(), community.name());
        return reportTickets(reader.scope(), subject.query())
                .zipWith(hadBegun(reader.scope(), subject.query(), period.comparedWith(LocalDate.now(clock))))
                .flatMap(found -> data(user, subject, period, found.getT1(), without, found.getT2()))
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
            ReportSubject subject,
            ReportPeriod period,
            ReportTickets tickets,
            Set<TicketNumber> without,
            boolean comparable) {
        ZoneId zone = clock.getZone();
        Scope scope = subject.reader().scope();
        FigureQuery query = subject.query();
        Scope covered = subject.reader().scopeIn(query);
        Instant from = period.days().from(zone);
        Instant until = period.days().until(zone);
        return Mono.zip(
                        figures.figures(
                                scope,
                                query,
                                period.comparedWith(LocalDate.now(clock)),
                                !subject.reader().hasManyGrids(query)),
                        figures.marks(scope, query),
                        topics.underWay(from, until, covered).collectList(),
                        // A recipient's address is encrypted, so no area can be matched with it.
                        visits.count(period.first(), period.last(), scope.isUnrestricted() ? null : user.id()),
                        cases.among(tickets.possibleCases(), without, user),
                        activities
                                .heldIn(from, until, covered)
                                .collectList()
                                .zipWith(volunteers.count(from, until, covered), NeighbourlyWork::new),
                        subjects.between(from, until),
                        comparisons
                                .all(subject.reader(), query, ComparisonService.WORK)
                                .collectList())
                .map(parts -> new ReportData(
                        subject,
                        community.hasSampleMonth(),
                        comparable,
                        period,
                        ZonedDateTime.now(clock),
                        covered,
                        tickets,
                        parts.getT7(),
                        parts.getT1(),
                        parts.getT8(),
                        parts.getT2(),
                        parts.getT3(),
                        parts.getT6(),
                        parts.getT4(),
                        parts.getT5()));
    }

    /** Returns whether there were tickets by the end of the first quarter of these days. If not, the office's work has not grown since: it has begun. */
    private Mono<Boolean> hadBegun(Scope scope, FigureQuery query, DateRange days) {
        LocalDate early = days.first().plusDays(ChronoUnit.DAYS.between(days.first(), days.last()) / QUARTERS);
        return figures.select(scope, query.withDays(new DateRange(days.first().minusMonths(1), early)))
                .flatMap(selection -> statistics.totals(selection, Set.of(Figure.OPENED)))
                .map(totals -> totals.count(Figure.OPENED) > 0);
    }

    private Mono<ReportTickets> reportTickets(Scope scope, FigureQuery query) {
        return figures.select(scope, query)
                .flatMap(selection -> statistics
                        .tickets(selection, Figure.OPENED)
                        .collectList()
                        .zipWith(
                                statistics.tickets(selection, Figure.FINISHED).collectList(),
                                (opened, finished) -> new ReportTickets(
                                        opened, finished, selection.withheld(), selection.directory())));
    }
}
