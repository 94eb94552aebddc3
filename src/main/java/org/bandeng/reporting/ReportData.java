package org.bandeng.reporting;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Scope;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.issue.TicketSubjects.Subject;
import org.bandeng.topic.TopicStatistics;
import org.bandeng.visit.VisitCounts;

/**
 * All that a work report is made of.
 *
 * @param invented whether the figures include the sample month
 * @param comparable whether the office was at work during the whole period before
 * @param scope the places that it covers
 * @param marks the ratings of each mark
 */
record ReportData(
        ReportSubject subject,
        boolean invented,
        boolean comparable,
        ReportPeriod period,
        ZonedDateTime madeAt,
        Scope scope,
        ReportTickets tickets,
        Map<TicketNumber, Subject> subjects,
        Figures figures,
        List<Comparison> comparisons,
        Map<String, Group> marks,
        List<TopicStatistics.Digest> topics,
        NeighbourlyWork neighbours,
        VisitCounts visits,
        List<CaseFinder.Case> cases) {}
